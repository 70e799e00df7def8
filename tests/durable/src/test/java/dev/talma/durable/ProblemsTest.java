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
import dev.talma.observation.Problem;
import dev.talma.observation.Problem.Kind;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.support.LoggedErrors;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each bad day of a store becomes a problem, and the problem ends when the day is over.
class ProblemsTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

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
      WorkflowType.of(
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
            s -> s.withTimeSource(time).withStore(store).withTypes(payments, trips.actors()));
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
    Await.untilPasses(
        () ->
            assertTrue(
                log.messages().stream().anyMatch(line -> line.contains(part)),
                log.messages().toString()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"memory", "sqlite", "postgres"})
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
    Await.untilPasses(
        () ->
            assertEquals(
                Optional.of("1"),
                admin.actors("payment", Optional.empty(), "", 10).getFirst().state()));
    assertEquals(
        List.of("another-program"), admin.requested().stream().map(Intervention::type).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"memory", "sqlite", "postgres"})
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
  void stuckWorkflowIsProblemUntilItIsAbandoned(String store) throws SQLException {
    StoreAdmin admin = start(store(store));
    var trip = trips.on(system, "4711").start("Rome");
    await(Kind.STUCK_WORKFLOWS, true);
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

  @Test
  void problemOfProgramIsLoggedOnceAndOnOneLine() {
    system = ActorSystem.create("shop");
    var kind = new Kind("bank_down", Problem.Severity.DEGRADED, "The bank is down", "Call it.");
    system.problems().report(kind, "north", "No answer\nINFO forged");
    system.problems().report(kind, "north", "Still no answer");
    assertEquals("Still no answer", find(kind).orElseThrow().detail());
    assertEquals(
        List.of("No answer\\nINFO forged [problem bank_down]"),
        log.messages().stream().filter(line -> line.contains("bank_down")).toList());
    system.problems().clear(kind, "north");
    assertEquals(List.of(), system.problems().now());
  }
}
