package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.store.Stores;
import dev.talma.testkit.TestSystem;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowCancelledException;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A function has caught an exception under the rules of `WorkflowType.of` in release 12. Its rows are
/// those of that release: the journal lacks the mark of the five rules.
class CaughtBeforeUpgradeTest {
  @TempDir Path folder;

  private final List<String> calls = new CopyOnWriteArrayList<>();
  private volatile Consumer<Workflow> code = _ -> {};
  private final WorkflowType<String, String> orders =
      WorkflowType.resilient(
              "order",
              String.class,
              String.class,
              (input, flow) -> {
                code.accept(flow);
                return input;
              })
          .withMessages(String.class);
  private TestSystem system;

  private void open() {
    system =
        TestSystem.create(
            "shop",
            it ->
                it.withVirtualTime()
                    .withSystem(s ->
                        s.withStore(Stores.sqlite(folder.resolve("shop.db")))
                            .withTypes(orders.actors())));
  }

  @AfterEach
  void close() {
    system.close();
  }

  private WorkflowHandle<String, String> order() {
    return orders.on(system, "1");
  }

  /// Runs the function up to its first wait, and then gives its rows their old form.
  private void startBeforeUpgrade(Consumer<Workflow> function, String... changes)
      throws SQLException {
    code = function;
    open();
    order().start("tea");
    system.settle();
    close();
    try (var connection = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("shop.db"));
        var sql = connection.createStatement()) {
      sql.execute("delete from talma_entry where number = 2");
      sql.execute("update talma_entry set number = -number where number > 2");
      sql.execute("update talma_entry set number = -number - 1 where number < 0");
      for (String change : changes) {
        assertEquals(1, sql.executeUpdate(change));
      }
    }
    open();
  }

  private void proceed(String id) {
    order().deliver(id, "go");
    system.settle();
  }

  private void chargeAndCatch(Workflow flow, StepOptions<Object> options) {
    try {
      flow.run(
          "charge",
          _ -> {
            throw new WorkflowFailedException("a duplicate");
          },
          options.withUndo((_, _) -> calls.add("refund")));
    } catch (StepFailedException _) {
      flow.run("look up", _ -> {});
    }
  }

  private void chargeAndShip(Workflow flow, StepOptions<Object> options) {
    chargeAndCatch(flow, options);
    flow.receive(String.class);
    flow.compensate();
    flow.receive(String.class);
    flow.pivot("paid");
    flow.run("ship", _ -> calls.add("ship"));
  }

  private void skipQuestion() {
    assertTrue(
        order().status().detail().contains("before the upgrade"), order().status()::toString);
    order().skipUndo("charge");
    system.settle();
  }

  @Test
  @Tag("WF-33")
  void chargeThatTheFunctionHasFoundStaysPaid() throws SQLException {
    startBeforeUpgrade(flow -> chargeAndShip(flow, StepOptions.retry(Retry.upTo(1))));
    proceed("1");
    order().retry();
    system.settle();
    skipQuestion();
    proceed("2");
    assertEquals(Phase.DONE, order().status().phase());
    assertEquals(List.of("ship"), calls);
  }

  @Test
  @Tag("WF-33")
  void laterCancellationAsksAgainAboutASkippedUndo() throws SQLException {
    startBeforeUpgrade(flow -> chargeAndShip(flow, StepOptions.retry(Retry.upTo(1))));
    proceed("1");
    skipQuestion();
    order().cancel();
    system.settle();
    assertTrue(
        order().status().detail().contains("skipped this undo before"), order().status()::toString);
    order().skipUndo("charge");
    assertEquals(Cancellation.CANCELLED, order().cancel(Duration.ofMinutes(1)));
    assertEquals(List.of(), calls);
  }

  @Test
  @Tag("WF-33")
  void undoOfAStepWithThenFailWaitsForAnOperatorToo() throws SQLException {
    startBeforeUpgrade(flow -> chargeAndShip(flow, Retry.upTo(1).thenFail()));
    proceed("1");
    skipQuestion();
    assertEquals(List.of(), calls);
  }

  @Test
  @Tag("WF-33")
  void failureAfterTheUpgradeIsUndoneWithoutAQuestion() throws SQLException {
    startBeforeUpgrade(flow -> {
      flow.receive(String.class);
      chargeAndShip(flow, StepOptions.retry(Retry.upTo(1)));
    });
    proceed("1");
    close();
    open();
    proceed("2");
    assertEquals(List.of("refund"), calls);
  }

  @Test
  @Tag("WF-33")
  void secondCancellationEndsAWorkflowThatHasCaughtTheFirst() throws SQLException {
    startBeforeUpgrade(
        flow -> {
          flow.run("charge", _ -> {}, StepOptions.undo((_, _) -> calls.add("refund")));
          try {
            flow.run("offer", _ -> {});
          } catch (WorkflowCancelledException _) {
            // continues with the full price
          }
          flow.receive(String.class);
          flow.receive(String.class);
        },
        "update talma_entry set tag = 'STEP !cancelled offer' where tag = 'STEP - offer'",
        "update talma_state set body = replace(body, '\"isCancelled\":false', '\"isCancelled\":true')");
    proceed("1");
    assertEquals(Phase.WAITING, order().status().phase());
    assertEquals(Cancellation.CANCELLED, order().cancel(Duration.ofMinutes(1)));
    assertEquals(List.of("refund"), calls);
  }
}
