package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.ActorSystem;
import dev.talma.durable.Index;
import dev.talma.store.Stores;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.WorkflowQuery;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class KeyOptionTest {
  private static final Duration LONG = Duration.ofDays(1_000);
  private static final Index<String> TENANT = Index.of("tenant", String.class, Set::of);
  private static final WorkflowType<String, String> ORDERS =
      WorkflowType.resilient(
              "order",
              String.class,
              String.class,
              (tenant, flow) -> {
                flow.sleep("wait", LONG);
                return tenant;
              })
          .withIndex(TENANT);

  @Test
  @Tag("WQ-2")
  void listAndBulkActionSelectOnlyTheWorkflowsWithAKey(@TempDir Path folder) {
    Path file = folder.resolve("shop.db");
    String store = "--sqlite=" + file;
    var time = new VirtualTime();
    try (var shop =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(Stores.sqlite(file))
                    .withTimeSource(time)
                    .withAskTimeout(LONG)
                    .withTypes(ORDERS.actors()))) {
      var first = ORDERS.on(shop, "first").start("007,a=b");
      var second = ORDERS.on(shop, "second").start("007");
      assertEquals(
          1, ORDERS.find(shop, WorkflowQuery.all().withKey(TENANT, "007")).entries().size());

      assertFalse(
          Run.of("workflows", "list", store, "--key", "tenant=007")
              .prints("second")
              .contains("first"));
      Run.of("workflows", "list", store, "--key", "tenat=007").fails(1, "{order=[tenant]}");
      Run.of("workflows", "list", store, "--key", "007").fails(1, "INDEX=KEY");
      Run.of("workflows", "list", store, "--key", "tenant=").fails(2, "is empty");
      Run.servedBy(
              shop, time, "workflows", "all", "abandon", "order", store, "--key", "tenant=007,a=b")
          .prints();

      assertEquals(Phase.ABANDONED, first.status().phase());
      assertFalse(second.status().phase().isEnded());
    }
  }
}
