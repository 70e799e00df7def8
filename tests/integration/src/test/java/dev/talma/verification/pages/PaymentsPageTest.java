package dev.talma.verification.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Simulation;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.testkit.Trial;
import dev.talma.workflow.Limit;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The recipe for payments.
class PaymentsPageTest {
  enum State {
    PENDING,
    PAID,
    DECLINED,
    CANCELLED
  }

  interface Provider {
    void charge(String key, String payment, String order, long cents) throws IOException;

    State state(String payment) throws IOException;

    void cancel(String key, String payment) throws IOException;
  }

  record Changed() {}

  static final Limit PROVIDER =
      Limit.of("provider").withMaxRunning(10).withRate(50, Duration.ofSeconds(1));

  static WorkflowType<Long, String> payments(Provider provider) {
    return WorkflowType.of(
            "payment", Long.class, String.class, (cents, flow) -> pay(provider, cents, flow))
        .withMessages(Changed.class)
        .withWaitingForHelp();
  }

  static String pay(Provider provider, long cents, Workflow flow) {
    String payment = flow.step("id", String.class, key -> key, StepOptions.undoneBy("charge"));
    flow.run(
        "charge",
        key -> provider.charge(key, payment, flow.name(), cents),
        StepOptions.limit(PROVIDER).withUndo((key, _) -> provider.cancel(key, payment)));

    Instant end = flow.now().plus(Duration.ofDays(1));
    State state = State.PENDING;
    while (state == State.PENDING && flow.now().isBefore(end)) {
      flow.receive(Changed.class, Duration.ofHours(1)); // the webhook, or an hour without one
      state =
          flow.step(
              "look up",
              State.class,
              _ -> provider.state(payment),
              StepOptions.<State>neverUndone().withLimit(PROVIDER));
    }
    if (state != State.PAID) {
      throw new WorkflowFailedException("the payment is " + state); // runs the undo
    }
    return payment;
  }

  static void onWebhook(WorkflowHandle<Long, String> order, String eventId) {
    try {
      order.deliver(eventId, new Changed());
    } catch (IllegalStateException e) {
      if (!order.status().phase().isEnded()) {
        throw e;
      }
    }
  }

  /// A provider that honours keys, and remembers a cancellation that precedes its charge.
  static final class FakeProvider implements Provider {
    private record Charge(String payment, long cents) {}

    private final Map<String, Charge> charges = new HashMap<>();
    private final Map<String, State> states = new HashMap<>();
    private State outcome;
    private int answersToLose;

    FakeProvider(State outcome) {
      this.outcome = outcome;
    }

    @Override
    public synchronized void charge(String key, String payment, String order, long cents)
        throws IOException {
      charges.putIfAbsent(key, new Charge(payment, cents));
      states.putIfAbsent(payment, outcome);
      if (answersToLose > 0) {
        answersToLose--;
        throw new IOException("no answer");
      }
    }

    @Override
    public synchronized State state(String payment) {
      return states.getOrDefault(payment, State.PENDING);
    }

    @Override
    public synchronized void cancel(String key, String payment) {
      states.put(payment, State.CANCELLED);
    }

    synchronized void loseAnswers(int count) {
      answersToLose = count;
    }

    /// Lets the pending payments, and all later ones, succeed.
    synchronized void accept() {
      outcome = State.PAID;
      states.replaceAll((_, state) -> state == State.PENDING ? State.PAID : state);
    }

    synchronized long total() {
      return charges.values().stream()
          .filter(charge -> states.get(charge.payment()) == State.PAID)
          .mapToLong(Charge::cents)
          .sum();
    }
  }

  @Test
  @Timeout(300)
  void customerPaysOnceOrNotAtAll() {
    Simulation.defaults().withSeeds(20).check(this::payUnderFaults);
  }

  void payUnderFaults(Trial trial) {
    var fake = new FakeProvider(trial.random().nextBoolean() ? State.PAID : State.DECLINED);
    var payments = payments(trial.service(Provider.class, fake));
    trial.start(new MemoryStore(), payments.actors(), PROVIDER.actors());

    trial.request(system -> payments.on(system, "order-4711").start(8_000L));
    if (trial.random().nextBoolean()) { // otherwise, the webhook is lost
      trial.submit(system -> onWebhook(payments.on(system, "order-4711"), "event-1"));
    }

    Phase phase = payments.on(trial.settle(), "order-4711").status().phase();
    assertTrue(phase.isEnded(), phase::name);
    assertEquals(phase == Phase.DONE ? 8_000 : 0, fake.total());
  }

  private final FakeProvider provider = new FakeProvider(State.PENDING);
  private final WorkflowType<Long, String> payments = payments(provider);

  private TestSystem system() {
    return TestSystem.create(
        "shop",
        test ->
            test.withVirtualTime()
                .withSystem(
                    s ->
                        s.withStore(new MemoryStore())
                            .withTypes(payments.actors(), PROVIDER.actors())));
  }

  private WorkflowHandle<Long, String> start(ActorSystem system) {
    return payments.on(system, "order-4711").start(8_000L);
  }

  @Test
  void webhookEndsTheWaitAndMayComeAgain() {
    try (var system = system()) {
      var order = start(system);
      TestWorkflows.settle(system, order);
      provider.accept();
      onWebhook(order, "event-1");
      system.await("the payment is done", () -> order.status().phase() == Phase.DONE);
      onWebhook(order, "event-1");
      onWebhook(order, "event-2");
      assertEquals(8_000, provider.total());
    }
  }

  @Test
  void webhookForAnUnknownOrderFails() {
    try (var system = system()) {
      var unknown = payments.on(system, "order-0");
      assertThrows(IllegalStateException.class, () -> onWebhook(unknown, "event-1"));
    }
  }

  @Test
  void lostAnswersAndALostWebhookChargeOnce() {
    try (var system = system()) {
      provider.accept();
      provider.loseAnswers(2);
      assertEquals(State.PAID, provider.state(TestWorkflows.finish(system, start(system))));
      assertEquals(8_000, provider.total());
    }
  }

  @Test
  void chargeWithoutAnyAnswerWaitsForHelpAndKeepsItsKey() {
    try (var system = system()) {
      provider.accept();
      provider.loseAnswers(5);
      var order = start(system);
      system.advanceThrough(Duration.ofMinutes(1));
      assertEquals(Phase.STUCK, order.status().phase());
      assertEquals(8_000, provider.total());
      order.retry();
      system.await("the payment waits", () -> order.status().phase() == Phase.WAITING);
      assertEquals(State.PAID, provider.state(TestWorkflows.finish(system, order)));
      assertEquals(8_000, provider.total());
    }
  }

  @Test
  void paymentThatStaysPendingIsCancelledAndARestartMakesANewOne() {
    try (var system = system()) {
      var order = start(system);
      assertThrows(WorkflowFailedException.class, () -> TestWorkflows.finish(system, order));
      provider.accept();
      assertEquals(0, provider.total());
      order.restart();
      assertNotEquals(State.CANCELLED, provider.state(TestWorkflows.finish(system, order)));
      assertEquals(8_000, provider.total());
    }
  }
}
