package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// On PostgreSQL, the first change of a workflow adds its row, and not its load.
@Tag("long")
class FirstChangeTest {
  private final List<String> charged = new CopyOnWriteArrayList<>();
  private final WorkflowType<String, Boolean> type =
      WorkflowType.resilient(
          "pay",
          String.class,
          Boolean.class,
          (input, flow) -> flow.step("charge", Boolean.class, _ -> charged.add(input)));

  /// The clock stands still, so no actor ends for being idle.
  private ActorSystem open(DataSource source) {
    return ActorSystem.create(
        "shop",
        s ->
            s.withStore(Stores.postgres(source))
                .withTimeSource(new VirtualTime())
                .withAskTimeout(WorkflowTestBase.LONG)
                .withTypes(type.actors()));
  }

  @Test
  void ownerThatHasLoadedNoRowIsFencedByFirstChangeOfAnother() throws SQLException {
    DataSource source = TestPostgres.newSchema();
    try (var first = open(source);
        var second = open(source)) {
      for (String name : List.of("read", "written")) {
        assertEquals(Phase.NOT_STARTED, type.on(first, name).status().phase());
        assertEquals(
            Optional.empty(),
            first.settings().store().orElseThrow().read(new ActorId("pay", name)));
        assertEquals(true, type.on(second, name).start("tea").result(WorkflowTestBase.LONG));
      }
      assertEquals(Phase.DONE, type.on(first, "read").status().phase());
      assertThrows(IllegalStateException.class, () -> type.on(first, "written").start("coffee"));
      assertEquals(List.of("tea", "tea"), charged);
    }
  }
}
