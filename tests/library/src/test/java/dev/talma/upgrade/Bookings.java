package dev.talma.upgrade;

import static dev.talma.upgrade.ReleasedDatabase.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.durable.Store;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.upgrade.Jobs.Attempt;
import dev.talma.workflow.NothingToUndoException;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/// The workflows that are stored from `version-8` on, all of a resilient type: an undo that waits after
/// a [NothingToUndoException], an undo whose attempt has timed out, a step that keeps trying, and ended
/// workflows with uncompensated side effects. The stored data have the names of this type and its steps,
/// so do not rename them.
final class Bookings {
  private static final Duration UNDO_TIMEOUT = Duration.ofSeconds(2);

  /// The calls that have reached the external services.
  final List<Attempt> attempts = new CopyOnWriteArrayList<>();

  /// Whether the services have the faults of [#call].
  volatile boolean hasFaults;

  final WorkflowType<String, String> booking =
      WorkflowType.resilient("booking", String.class, String.class, (_, flow) -> book(flow));

  /// {@return the file with the attempts of these workflows in a database}
  static Path attemptsOf(Path database) {
    return ReleasedDatabase.beside(database, "-booking-attempts.txt");
  }

  private String book(Workflow flow) {
    flow.run(
        "charge",
        key -> call(flow, "charge", key),
        Retry.upTo(1)
            .thenFail()
            .withUndo((key, _) -> call(flow, "undo-charge", key))
            .withUndoTimeout(UNDO_TIMEOUT));
    flow.run(
        "seat", key -> call(flow, "seat", key), Retry.upTo(1).thenFail().withUndoneBy("release"));
    if (flow.name().equals("hanging")) {
      throw new WorkflowFailedException("sold out");
    }
    flow.pivot("paid");
    try {
      flow.run("ticket", key -> call(flow, "ticket", key), StepOptions.retry(Retry.upTo(1)));
    } catch (StepFailedException _) {
      throw new WorkflowFailedException("no ticket");
    }
    return "booked";
  }

  private void call(Workflow flow, String step, String key)
      throws IOException, InterruptedException {
    attempts.add(new Attempt(flow.name(), step, key));
    switch (hasFaults ? flow.name() + " " + step : "") {
      case "late charge", "unreleased seat" -> throw new IOException("the answer is lost");
      case "late undo-charge" -> throw new NothingToUndoException("no such payment");
      case "hanging undo-charge" -> new CountDownLatch(1).await();
      case "offline ticket" -> throw new IOException("the printer is down");
      case "paid ticket" -> throw new StepRejectedException("no such address");
      default -> {}
    }
  }

  List<Attempt> attempts(String workflow) {
    return attempts.stream().filter(it -> it.workflow().equals(workflow)).toList();
  }

  /// Runs a system until the instant of the last write, and closes it.
  void write(Store store) {
    hasFaults = true;
    var time = new VirtualTime(new VirtualTime().now().minus(UNDO_TIMEOUT));
    try (ActorSystem system = Wallet.system(store, time, booking.actors())) {
      var hanging = booking.on(system, "hanging").start("ada");
      Await.until("the undo hangs", PATIENCE, () -> attempts("hanging").size() == 3);
      time.advance(UNDO_TIMEOUT);
      await(hanging, "WAITING");

      await(booking.on(system, "late").start("ada"), "no such payment");
      await(booking.on(system, "offline").start("ada"), "the printer is down");
      await(booking.on(system, "unreleased").start("ada"), "FAILED");
      await(booking.on(system, "paid").start("ada"), "FAILED");
    }
  }

  private static void await(WorkflowHandle<?, ?> workflow, String text) {
    Await.untilPasses(
        PATIENCE,
        () -> {
          String status = workflow.status().toString();
          assertTrue(status.contains(text), workflow + " is " + status);
        });
  }
}
