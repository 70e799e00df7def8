package dev.talma.upgrade;

import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// One version of a service with [generated orders][GeneratedOrder], on release 12 or on this release. As
/// a process, it stops each order at a random *event*: before or after a call of the bank or the depot, or
/// in a sleep. It then ends as if it was killed.
final class OrderService implements AutoCloseable {
  static final boolean IS_RELEASE_12 =
      Stream.of(WorkflowType.class.getMethods()).map(Method::getName).anyMatch("of"::equals);
  static final int ORDERS = 150;

  /// The stage in which no order stops.
  static final int LAST = 9;

  private final long seed;
  private final int stage;
  private final boolean isConverted;
  private final OrderLedger ledger;
  private final WorkflowType<String, String> old;
  private final WorkflowType<String, String> resilient;
  private final ActorSystem system;

  /// The event at which each order has stopped.
  private final Map<String, String> stops = new ConcurrentHashMap<>();

  private final Set<String> retrying = ConcurrentHashMap.newKeySet();

  /// @param stage counts the versions of the service, from 0
  /// @param isConverted whether the program has taken the upgrade steps
  OrderService(Path folder, long seed, int stage, boolean isConverted)
      throws IOException, ReflectiveOperationException {
    this.seed = seed;
    this.stage = stage;
    this.isConverted = isConverted;
    this.ledger = new OrderLedger(folder.resolve("ledger"));
    this.old = type("old", isConverted ? "resilient" : "of");
    this.resilient = type("resilient", "resilient");
    var time = new SkippingTime();
    time.skip(Duration.ofHours(2L * stage));
    this.system =
        ActorSystem.create(
            "shop",
            it ->
                it.withStore(Stores.sqlite(folder.resolve("shop.db")))
                    .withTimeSource(time)
                    .withAskTimeout(Duration.ofMinutes(1))
                    .withTypes(old.actors(), resilient.actors()));
  }

  /// Takes the arguments of the constructor.
  static void main(String[] args) throws IOException, ReflectiveOperationException {
    var service =
        new OrderService(
            Path.of(args[0]),
            Long.parseLong(args[1]),
            Integer.parseInt(args[2]),
            Boolean.parseBoolean(args[3]));
    service.resume();
    while (!service.orders().stream().allMatch(service::hasStopped)) {
      LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
    }
    Runtime.getRuntime().halt(0);
  }

  @SuppressWarnings("unchecked") // both factories return this type
  private WorkflowType<String, String> type(String name, String factory)
      throws ReflectiveOperationException {
    Workflow.Body<String, String> body =
        (_, flow) -> {
          ledger.add("workflow " + flow.name());
          ledger.add("ran " + stage + " " + flow.name());
          return new OrderFunctions(this, GeneratedOrder.of(flow.name()), flow).run();
        };
    var type =
        (WorkflowType<String, String>)
            WorkflowType.class
                .getMethod(factory, String.class, Class.class, Class.class, Workflow.Body.class)
                .invoke(null, name, String.class, String.class, body);
    return type.withMaxRunning(10 * ORDERS);
  }

  /// Starts the orders, or wakes the stuck ones, as the next minute would.
  void resume() {
    if (stage == 0) {
      orders().forEach(it -> handle(it.name()).start(""));
    }
    Stream.of(old, resilient)
        .flatMap(type -> type.list(system, Phase.STUCK, "", 1_000).stream())
        .forEach(this::retry);
  }

  private void retry(String workflow) {
    try {
      handle(workflow).retry();
    } catch (IllegalStateException _) {
      // it has continued by itself
    }
  }

  private boolean hasStopped(GeneratedOrder order) {
    return stops.containsKey(order.name())
        || retrying.contains(order.name())
        || handle(order.name()).status().phase().isEnded()
        || workflowsOf(order).stream().anyMatch(it -> handle(it).status().phase() == Phase.STUCK);
  }

  List<GeneratedOrder> orders() {
    return LongStream.range(0, ORDERS).mapToObj(i -> GeneratedOrder.of(seed * 1_000 + i)).toList();
  }

  /// {@return the order itself, and those of its descendants whose functions have begun}
  List<String> workflowsOf(GeneratedOrder order) {
    String prefix = "workflow ";
    return Stream.concat(
            Stream.of(order.name()),
            ledger.beginningWith(prefix + order.name() + ".").stream()
                .map(it -> it.substring(prefix.length())))
        .toList();
  }

  WorkflowHandle<String, String> handle(String workflow) {
    return typeOf(GeneratedOrder.of(workflow)).on(system, workflow);
  }

  WorkflowType<String, String> typeOf(GeneratedOrder order) {
    return order.isOld() ? old : resilient;
  }

  OrderLedger ledger() {
    return ledger;
  }

  boolean isConverted() {
    return isConverted;
  }

  boolean isBankDown(GeneratedOrder order) {
    boolean isDown = stage == 0;
    if (isDown) {
      retrying.add(order.name());
    }
    return isDown;
  }

  /// Makes a call of the bank or the depot, which may hang before or after its effect.
  void call(Workflow flow, String name, Runnable effect) {
    hangIf(reach(flow, "before " + name));
    effect.run();
    hangIf(reach(flow, "after " + name));
  }

  private static void hangIf(boolean stops) {
    if (stops) {
      new Semaphore(0).acquireUninterruptibly();
    }
  }

  /// Counts an event, unless it is a repeat. {@return whether the order stops there}
  boolean reach(Workflow flow, String event) {
    GeneratedOrder order = GeneratedOrder.of(flow.name());
    int number;
    synchronized (ledger) {
      if (!ledger.add("event " + order.name() + " " + event)) {
        return event.equals(stops.get(order.name()));
      }
      number = ledger.beginningWith("event " + order.name() + " ").size();
      ledger.add("stage " + stage + " " + order.name() + " " + event);
      int inStage = ledger.beginningWith("stage " + stage + " " + order.name() + " ").size();
      var random = new SplittableRandom(Objects.hash(order.name(), stage));
      if (stage != LAST && inStage == random.nextInt(1, stage == 0 ? 20 : 8)) {
        stops.put(order.name(), event);
      }
    }
    if (number == order.cancelledAt()) {
      var _ = typeOf(order).on(flow.system(), order.name()).cancel(Duration.ZERO);
    }
    return event.equals(stops.get(order.name()));
  }

  @Override
  public void close() {
    system.close();
  }
}
