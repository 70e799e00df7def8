package dev.talma.upgrade;

import static dev.talma.upgrade.ReleasedDatabase.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.durable.RetryLanes;
import dev.talma.durable.Store;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.upgrade.Jobs.Attempt;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/// The workflows that are stored from `version-6` on: workflows with the five rules, one that has started over, a
/// halted step, and a retry that waits for its lane. The stored data have the names of these types,
/// steps and records, so do not rename them.
final class Invoices {
  private static final Duration DELAY = Duration.ofSeconds(1);

  record Approved() {}

  /// The calls that have reached the external services.
  final List<Attempt> attempts = new CopyOnWriteArrayList<>();

  /// Whether the services have the faults of [#call].
  volatile boolean hasFaults;

  final WorkflowType<String, String> invoice =
      WorkflowType.resilient("invoice", String.class, String.class, (_, flow) -> collect(flow))
          .withKeepTrying(Duration.ZERO)
          .withMessages(Approved.class);

  final WorkflowType<String, String> export =
      WorkflowType.resilient("export", String.class, String.class, (_, flow) -> upload(flow))
          .withKeepTrying(Duration.ZERO)
          .withRetryLanes(new RetryLanes(1, Duration.ofMinutes(1)))
          .withStopTimeout(Duration.ofMillis(50));

  ActorType<?>[] types() {
    return new ActorType<?>[] {invoice.actors(), export.actors()};
  }

  /// {@return the file with the attempts of these workflows in a database}
  static Path attemptsOf(Path database) {
    return ReleasedDatabase.beside(database, "-invoice-attempts.txt");
  }

  private String collect(Workflow flow) {
    try {
      flow.run(
          "card",
          key -> call(flow, "card", key),
          Retry.upTo(1).thenFail().withUndo((key, _) -> call(flow, "undo-card", key)));
    } catch (StepFailedException _) {
      flow.run(
          "wallet",
          key -> call(flow, "wallet", key),
          StepOptions.undo((key, _) -> call(flow, "undo-wallet", key)));
    }
    flow.run("book", Retry.upTo(1), key -> call(flow, "book", key));
    Approved _ = flow.receive(Approved.class);
    flow.run("send", Retry.upTo(1), key -> call(flow, "send", key));
    return "sent";
  }

  private String upload(Workflow flow) {
    return flow.step(
        "upload",
        String.class,
        key -> call(flow, "upload", key),
        StepOptions.retry(Retry.upTo(2).withDelays(Backoff.fixed(DELAY))));
  }

  private String call(Workflow flow, String step, String key)
      throws IOException, InterruptedException {
    attempts.add(new Attempt(flow.name(), step, key));
    return switch (hasFaults ? flow.name() + " " + step : "") {
      case "fallback card", "helpless book", "open send", "queued upload" ->
          throw new IOException("the service is down");
      case "rejected book" -> throw new WorkflowFailedException("no such account");
      case "halted upload" -> null;
      case "slow upload" -> {
        if (steps("slow").size() > 1) {
          new CountDownLatch(1).await(); // fills the lane until the system closes
        }
        throw new IOException("the service is down");
      }
      default -> "ok";
    };
  }

  List<String> steps(String workflow) {
    return attempts.stream()
        .filter(it -> it.workflow().equals(workflow))
        .map(Attempt::step)
        .toList();
  }

  /// Runs a system shortly before the instant of the last write, and closes it.
  void write(Store store) {
    hasFaults = true;
    var time = new VirtualTime(new VirtualTime().now().minusSeconds(5));
    ActorSystem system = Wallet.system(store, time, invoice.actors(), export.actors());
    await(invoice.on(system, "open").start("ada"), "Approved");
    await(invoice.on(system, "fallback").start("ada"), "Approved");
    await(invoice.on(system, "helpless").start("ada"), "waits for help");
    await(invoice.on(system, "rejected").start("ada"), "FAILED");
    await(invoice.on(system, "rejected").startOver("successor", true), "Approved");

    await(export.on(system, "halted").start("May"), "STUCK");
    await(export.on(system, "slow").start("June"), "WAITING");
    time.advance(DELAY);
    Await.until("the lane is full", PATIENCE, () -> steps("slow").size() == 2);
    await(export.on(system, "queued").start("July"), "WAITING");
    time.advance(DELAY);
    await(export.on(system, "queued"), "a retry lane");

    var closing = CompletableFuture.runAsync(system::close);
    Await.until(
        "the system has closed",
        PATIENCE,
        () -> {
          time.advance(Duration.ofMillis(5)); // towards the stop timeout of the step
          return closing.isDone();
        });
    closing.join();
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
