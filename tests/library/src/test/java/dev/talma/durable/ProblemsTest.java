package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.durable.Intervention.Action;
import dev.talma.observation.Gauge;
import dev.talma.observation.Problem;
import dev.talma.observation.Problem.Kind;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.support.LoggedErrors;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each bad day of a store becomes a problem, and the problem ends when the day is over.
@Tag("gate")
class ProblemsTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  /// The tests move the clock quickly, and the ask of a retry must not time out meanwhile.
  private static final Duration AGES = Duration.ofDays(1);

  sealed interface Payment {
    record Place() implements Payment {}

    record Charge() implements Payment {}
  }

  private final VirtualTime time = new VirtualTime();
  private final AtomicBoolean isBroken = new AtomicBoolean();
  private final LoggedErrors log = new LoggedErrors(Level.INFO);
  private volatile CountDownLatch bank = new CountDownLatch(0);
  private ActorSystem system;
  @TempDir Path folder;

  private final ActorType<Payment> payments =
      ActorType.of("payment", Payment.class, this::payment)
          .withState(Integer.class)
          .durable()
          .withRetries(new Retries(1, Backoff.between(SECOND, SECOND)));

  private final WorkflowType<String, String> trips =
      WorkflowType.resilient(
          "trip",
          String.class,
          String.class,
          (_, _) -> {
            throw new IllegalStateException("a bug");
          });

  private Actor<Payment> payment() {
    return Actor.stateful(
        () -> 0,
        (charges, message, ctx) -> {
          if (message instanceof Payment.Place) {
            ctx.remind("charge", SECOND, new Payment.Charge());
            return charges;
          }
          bank.await();
          if (isBroken.get()) {
            throw new IllegalStateException("card declined");
          }
          return charges + 1;
        });
  }

  private StoreAdmin start(Store store) {
    system =
        ActorSystem.create(
            "shop",
            s ->
                s.withTimeSource(time)
                    .withAskTimeout(AGES)
                    .withStore(store)
                    .withTypes(payments, trips.actors()));
    return store.admin().orElseThrow();
  }

  private Store store(String kind) throws SQLException {
    return switch (kind) {
      case "memory" -> new MemoryStore();
      case "sqlite" -> Stores.sqlite(folder.resolve("shop.db"));
      default -> Stores.postgres(TestPostgres.newSchema());
    };
  }

  @AfterEach
  void close() {
    bank.countDown();
    system.close();
    log.close();
  }

  /// Lets time pass until the system has a problem of a kind, or has none.
  private void await(Kind kind, boolean isPresent) {
    Await.until(
        kind.name() + (isPresent ? " begins" : " ends"),
        () -> {
          time.advance(SECOND);
          return find(kind).isPresent() == isPresent;
        });
  }

  private Optional<Problem> find(Kind kind) {
    return system.problems().now().stream().filter(it -> it.kind().equals(kind)).findAny();
  }

  private void awaitLine(String part) {
    Await.untilPasses(() ->
        assertTrue(
            log.messages().stream().anyMatch(line -> line.contains(part)),
            log.messages().toString()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"memory", "sqlite", "postgres"})
  @Tag("V-17")
  void parkedWorkIsProblemUntilOperatorRetriesIt(String store) throws SQLException {
    StoreAdmin admin = start(store(store));
    isBroken.set(true);
    system.actor(payments, "4711").send(new Payment.Place());
    await(Kind.PARKED_WORK, true);
    assertEquals("payment", find(Kind.PARKED_WORK).orElseThrow().subject());
    awaitLine("are parked: 1 [problem parked_work]");

    isBroken.set(false);
    StoredFailure work = admin.parkedAfter("", 10).getFirst();
    assertEquals(List.of(), admin.parkedAfter(work.id(), 10));
    admin.request(new Intervention(Action.RETRY, "another-program", work.id(), "a test"));
    admin.request(new Intervention(Action.RETRY, "payment", work.id(), "a test"));
    await(Kind.PARKED_WORK, false);
    awaitLine("An operator (a test) has asked to retry the parked work " + work.id());
    awaitLine("The problem parked_work of payment is over");
    Await.untilPasses(() ->
        assertEquals(
            Optional.of("1"),
            admin.actors("payment", Optional.empty(), "", 10).getFirst().state()));
    assertEquals(
        List.of("another-program"), admin.requested().stream().map(Intervention::type).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"memory", "sqlite", "postgres"})
  @Tag("V-17")
  void reminderOfBlockedActorIsOverdueUntilItIsHandled(String store) throws SQLException {
    StoreAdmin admin = start(store(store));
    bank = new CountDownLatch(1);
    system.actor(payments, "4711").send(new Payment.Place());
    await(Kind.OVERDUE_REMINDERS, true);
    assertEquals("charge", admin.reminders(10).getFirst().timer().key());
    bank.countDown();
    await(Kind.OVERDUE_REMINDERS, false);
    assertEquals(List.of(), admin.reminders(10));
  }

  @ParameterizedTest
  @ValueSource(strings = {"memory", "sqlite", "postgres"})
  @Tag("V-17")
  void stuckWorkflowIsProblemUntilItIsAbandoned(String store) throws SQLException {
    StoreAdmin admin = start(store(store));
    var trip = trips.on(system, "4711").start("Rome");
    await(Kind.STUCK_WORKFLOWS, true);
    assertEquals(
        List.of(
            "Workflows of the type trip are stuck: 1. The cause for \"4711\": "
                + trip.status().detail()),
        system.problems().now().stream()
            .filter(problem -> problem.kind() == Kind.STUCK_WORKFLOWS)
            .map(problem -> problem.detail())
            .toList());
    assertEquals(List.of(new StoreAdmin.Group("trip", Optional.of("STUCK"), 1)), admin.groups(10));
    assertThrows(
        IllegalArgumentException.class,
        () -> new Intervention(Action.ABANDON, "payment", "4711", "a test").carryOut(system));
    assertFalse(new Intervention(Action.ABANDON, "trip", "none", "a test").carryOut(system));
    assertTrue(new Intervention(Action.ABANDON, "trip", "4711", "a test").carryOut(system));
    assertEquals(Phase.ABANDONED, trip.status().phase());
    await(Kind.STUCK_WORKFLOWS, false);
  }

  @Test
  @Tag("V-17")
  void storeThatFailsIsDownAlsoWithoutAnyMessage() {
    var store = new MemoryStore();
    StoreAdmin _ = start(store);
    store.disconnect();
    await(Kind.STORE_DOWN, true);
    awaitLine("[problem store_down]");
    store.reconnect();
    await(Kind.STORE_DOWN, false);
    awaitLine("The problem store_down is over");
  }

  @Test
  @Tag("V-17")
  void storeThatIsDownShowsItsPresentCause() {
    var store = new MemoryStore();
    var cause = new AtomicReference<>("the connection has ended");
    InvocationHandler failing =
        (_, method, arguments) -> {
          if (method.getName().equals("load") && !cause.get().isEmpty()) {
            throw new StoreException(cause.get());
          }
          return method.invoke(store, arguments);
        };
    var proxy =
        (Store)
            Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, failing);
    StoreAdmin _ = start(proxy);
    system.actor(payments, "4711").send(new Payment.Charge());
    try {
      for (String each : List.of(cause.get(), "the database is read-only")) {
        cause.set(each);
        Await.until(
            "the problem says that " + each,
            () -> find(Kind.STORE_DOWN).filter(it -> it.detail().endsWith(each)).isPresent());
      }
    } finally {
      cause.set("");
    }
    await(Kind.STORE_DOWN, false);
  }

  @Test
  @Tag("V-17")
  void storeThatDoesNotAnswerIsSlowAndThenDown() {
    var store = new MemoryStore();
    StoreAdmin _ = start(store);
    store.hold();
    await(Kind.STORE_SLOW, true);
    await(Kind.STORE_DOWN, true);
    store.release();
    await(Kind.STORE_DOWN, false);
    await(Kind.STORE_SLOW, false);
  }

  static final Problem.Kind LATE_ORDERS =
      new Problem.Kind(
          "late_orders", Problem.Severity.DEGRADED, "Orders are late", "Call the warehouse.");
  static final Gauge LATE = new Gauge("shop.orders.late", "warehouse", "Orders that are late");

  static void check(ActorSystem system, String warehouse, int late) {
    system.problems().publish(LATE, warehouse, late);
    if (late > 0) {
      system.problems().report(LATE_ORDERS, warehouse, late + " orders are late in " + warehouse);
    } else {
      system.problems().clear(LATE_ORDERS, warehouse);
    }
  }

  @Test
  @Tag("V-17")
  void problemOfProgramIsLoggedOnceAndOnOneLine() {
    system = ActorSystem.create("shop");
    check(system, "north\nINFO", 2);
    check(system, "north\nINFO", 3);
    assertEquals("3 orders are late in north\\nINFO", find(LATE_ORDERS).orElseThrow().detail());
    assertEquals(
        List.of("2 orders are late in north\\nINFO [problem late_orders]"),
        log.messages().stream().filter(line -> line.contains("late_orders")).toList());
    check(system, "north\nINFO", 0);
    assertEquals(List.of(), system.problems().now());
  }

  @Test
  @Tag("V-18")
  void namesAndReasonsStayTextInExceptionsAndInTheLog() {
    String name = "47\n11\u001b[2J";
    system =
        ActorSystem.create("shop", s -> s.withStore(new MemoryStore()).withTypes(trips.actors()));
    var trip = trips.on(system, name);
    List<Executable> refused =
        List.of(
            trip::cancel,
            () -> trip.start("Rome").start("Oslo"),
            () -> system.find(name),
            () -> ActorSystem.create(name),
            () -> new Intervention(Action.CANCEL, name, name, name).carryOut(system),
            () -> {
              throw new WorkflowFailedException(name);
            });
    List<String> texts = new ArrayList<>();
    refused.forEach(call -> texts.add(assertThrows(RuntimeException.class, call).getMessage()));
    texts.forEach(text -> assertTrue(text.contains("47\\n11"), text));
    awaitLine("is stuck: ");
    texts.addAll(log.messages());
    texts.forEach(text -> assertTrue(text.chars().noneMatch(Character::isISOControl), text));
  }
}
