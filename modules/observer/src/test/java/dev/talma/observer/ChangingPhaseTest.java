package dev.talma.observer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.durable.ActorId;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.store.Stores;
import dev.talma.workflow.inspect.NewestFirst;
import dev.talma.workflow.inspect.WorkflowFilter;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A workflow that changes its phase while the observer reads a page is listed exactly once.
class ChangingPhaseTest {
  private static final Instant NOW = Instant.parse("2026-01-31T12:00:00.000001Z");
  private static final WorkflowFilter ALL =
      new WorkflowFilter(
          Optional.empty(),
          Optional.empty(),
          "",
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  private Store store;
  private StoreAdmin admin;
  private Connection connection;

  @BeforeEach
  void storeTwoOrders(@TempDir Path folder) throws SQLException {
    Path file = folder.resolve("shop.db");
    store = Stores.sqlite(file);
    var _ = store.load(List.of(new ActorId("order", "lamp"), new ActorId("order", "sofa")), NOW, 1);
    admin = store.admin().orElseThrow();
    connection = DriverManager.getConnection("jdbc:sqlite:" + file);
    setPhase("sofa", "RUNNING");
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
    store.close();
  }

  @ParameterizedTest
  @CsvSource({"RUNNING,WAITING", "WAITING,RUNNING", "WAITING,STUCK", "RUNNING,DONE"})
  void openWorkflowChangesItsPhase(String from, String to) throws SQLException {
    assertBothAreListed(from, to);
  }

  @Test
  void workflowRestartsInATypeWithoutOpenWorkflows() throws SQLException {
    setPhase("sofa", "DONE");
    assertBothAreListed("FAILED", "RUNNING");
  }

  /// Changes the lamp's phase after each of the calls that precede the search: the count, and the check for times.
  private void assertBothAreListed(String from, String to) throws SQLException {
    for (int calls = 1; calls <= 2; calls++) {
      setPhase("lamp", from);
      StoreAdmin changing = changingAfter(calls, to);
      NewestFirst page =
          NewestFirst.read(changing, changing.groups(1), ALL, Optional.empty(), 9).orElseThrow();
      assertEquals(
          List.of("lamp", "sofa"),
          page.rows().stream().map(it -> it.actor().name()).sorted().toList(),
          "change after call " + calls);
    }
  }

  @Test
  void workflowThatIsReadInTwoPhasesHasTheLaterOne() {
    StoreAdmin.Row done = lamp("DONE", NOW.plusSeconds(1));
    NewestFirst.Source source = (_, _) -> Optional.of(List.of(lamp("RUNNING", NOW), done));
    assertEquals(
        Optional.of(new NewestFirst(List.of(done), Optional.empty())),
        NewestFirst.byChange(admin, source, admin.groups(1), ALL, Optional.empty(), 9));
  }

  private static StoreAdmin.Row lamp(String phase, Instant changed) {
    return new StoreAdmin.Row(
        new ActorId("order", "lamp"), Optional.of(phase), Optional.empty(), Optional.of(changed));
  }

  /// {@return the store, in which the lamp's order changes its phase after a number of reads}
  private StoreAdmin changingAfter(int calls, String phase) {
    var left = new AtomicInteger(calls);
    return (StoreAdmin)
        Proxy.newProxyInstance(
            admin.getClass().getClassLoader(),
            admin.getClass().getInterfaces(),
            (_, method, arguments) -> {
              Object result = method.invoke(admin, arguments);
              if (method.getDeclaringClass() == StoreAdmin.class && left.decrementAndGet() == 0) {
                setPhase("lamp", phase);
              }
              return result;
            });
  }

  private void setPhase(String name, String phase) throws SQLException {
    try (Statement sql = connection.createStatement()) {
      String update =
          "update talma_state set label = '%s', changed = '%s' where name = '%s'"
              .formatted(phase, NOW, name);
      assertEquals(1, sql.executeUpdate(update));
    }
  }
}
