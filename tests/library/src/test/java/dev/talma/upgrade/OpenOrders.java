package dev.talma.upgrade;

import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.durable.Store;
import dev.talma.testkit.Await;
import dev.talma.upgrade.Jobs.Attempt;
import dev.talma.upgrade.Orders.Plan;
import dev.talma.workflow.Limit;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/// Leaves [Orders] in the middle of their work, for [ReleasedDataWriter]. Their system is cut off,
/// as by a crash.
final class OpenOrders {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Set<String> BLOCKED =
      Set.of("parallel risk", "importing page-3", "holder pay");
  private static final Set<String> FAILING =
      Set.of("parallel tax", "helpless ship", "pivot-stuck ship");

  private final List<Attempt> attempts = new CopyOnWriteArrayList<>();
  final Orders orders = new Orders(this::call);
  private volatile boolean isRefusing = true;

  private String call(Attempt attempt) throws IOException, InterruptedException {
    attempts.add(attempt);
    String call = attempt.workflow() + " " + attempt.step();
    if (BLOCKED.contains(call)) {
      new CountDownLatch(1).await();
    }
    if (FAILING.contains(call) || (isRefusing && call.equals("origin ship"))) {
      throw new IOException("the service is down");
    }
    if (isRefusing && call.equals("declined ship")) {
      throw new WorkflowFailedException("no such address");
    }
    return "old";
  }

  /// {@return all attempts, in their order}
  List<Attempt> attempts() {
    return List.copyOf(attempts);
  }

  /// Fills a system whose clock stands still.
  void write(ActorSystem system) {
    writeParallelSteps(system);
    writeMendedOrders(system);
    start(system, "pivoted", Plan.PIVOT, Phase.WAITING);
    start(system, "pivot-stuck", Plan.PIVOT, Phase.STUCK);
    orders.type.on(system, "importing").start(Plan.IMPORT);
    awaitAttempt("importing", "page-3");
    writeBacklogs(system);
  }

  private void writeParallelSteps(ActorSystem system) {
    orders.type.on(system, "parallel").start(Plan.PARALLEL);
    awaitAttempt("parallel", "risk");
    Store store = system.settings().store().orElseThrow();
    ActorId parallel = new ActorId(orders.type.name(), "parallel");
    Await.until(
        "the result of stock is stored",
        PATIENCE,
        () -> store.entries(parallel, 0, 100).toString().contains("stock by old"));
    Await.until(
        "the failure of tax is stored",
        PATIENCE,
        () -> store.read(parallel).toString().contains("the service is down"));

    start(system, "offered", Plan.OFFER, Phase.WAITING);
    start(system, "family", Plan.PARENT, Phase.WAITING);
    await(orders.type.on(system, Jobs.childOf("family")), Phase.WAITING);
  }

  private void writeMendedOrders(ActorSystem system) {
    start(system, "helpless", Plan.SHIP, Phase.STUCK);
    start(system, "origin", Plan.SHIP, Phase.STUCK);
    start(system, "declined", Plan.SHIP, Phase.FAILED);

    isRefusing = false;
    await(orders.type.on(system, "origin").withOverride().fork("fork", "ship"), Phase.WAITING);
    await(orders.type.on(system, "origin"), Phase.ABANDONED);
  }

  private void writeBacklogs(ActorSystem system) {
    orders.type.on(system, "holder").start(Plan.PAY);
    awaitAttempt("holder", "pay");
    int waiting = 0;
    for (String name : List.of("waiter-b", "waiter-a", "urgent")) {
      start(system, name, name.equals("urgent") ? Plan.PAY_FIRST : Plan.PAY, Phase.WAITING);
      awaitBacklog(system, orders.bank, ++waiting);
    }

    orders.limited.on(system, "served").start(Plan.SHIP);
    awaitAttempt("served", "ship");
    await(orders.limited.on(system, "served"), Phase.WAITING);
    orders.limited.on(system, "next").start(Plan.SHIP);
    awaitBacklog(system, orders.desk, 1);
  }

  private void start(ActorSystem system, String name, Plan plan, Phase reaches) {
    await(orders.type.on(system, name).start(plan), reaches);
  }

  private static void await(WorkflowHandle<?, ?> order, Phase phase) {
    Await.until(order + " is " + phase, PATIENCE, () -> order.status().phase() == phase);
  }

  private static void awaitBacklog(ActorSystem system, Limit limit, int length) {
    Await.until(
        length + " wait for " + limit, PATIENCE, () -> limit.status(system).waiting() == length);
  }

  private void awaitAttempt(String workflow, String step) {
    Await.until(
        workflow + " has begun " + step,
        PATIENCE,
        () ->
            attempts.stream()
                .anyMatch(each -> each.workflow().equals(workflow) && each.step().equals(step)));
  }
}
