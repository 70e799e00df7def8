package dev.talma.docs.pages;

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
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Limit;
import dev.talma.workflow.NotDeliveredException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The recipe for payments.
@Tag("gate")
class PaymentsPageTest {
  enum State {
    NEW,
    PENDING,
    PAID,
    DECLINED,
    CANCELLED,
    REFUNDED
  }

  interface Provider {
    String create(String key, String order, long cents) throws IOException;

    void confirm(String key, String payment) throws IOException;

    State state(String payment) throws IOException;

    void cancel(String payment) throws IOException;

    void refund(String key, String payment) throws IOException;
  }

  static final class BusyException extends IOException {
    private static final long serialVersionUID = 1L;
    final Duration pause = Duration.ofMinutes(10);
  }

  record Changed() {}

  static final Limit PROVIDER =
      Limit.of("provider").withMaxRunning(10).withRate(50, Duration.ofSeconds(1));

  static final StepOptions<Object> CALL =
      StepOptions.limit(PROVIDER)
          .withRetryAfter(
              e -> e instanceof BusyException busy ? Optional.of(busy.pause) : Optional.empty());

  static WorkflowType<Long, String> payments(Provider provider) {
    return WorkflowType.resilient(
            "payment", Long.class, String.class, (cents, flow) -> pay(provider, cents, flow))
        .withMessages(Changed.class)
        .withExpendableMessages(Changed.class);
  }

  static String pay(Provider provider, long cents, Workflow flow) {
    String payment =
        flow.step(
            "create",
            String.class,
            key -> provider.create(key, flow.name(), cents),
            CALL.withKeyLife(Duration.ofHours(24))
                .<String>withUndo((key, created) -> {
                  if (created.isPresent()) {
                    takeBack(provider, key + "-" + flow.attempt().number(), created.get());
                  }
                }));
    flow.run(
        "confirm",
        key -> {
          if (provider.state(payment) == State.NEW) {
            provider.confirm(key + "-" + flow.attempt().number(), payment);
          }
        },
        CALL.withUndoneBy("create"));

    Instant end = flow.now().plus(Duration.ofDays(7));
    while (true) {
      State state =
          flow.step("look up", State.class, _ -> provider.state(payment), CALL.withUndoneBy());
      if (state == State.PAID) {
        return payment;
      }
      if (state != State.PENDING || flow.now().isAfter(end)) {
        throw new WorkflowFailedException("the payment is " + state); // runs the undo
      }
      flow.receive(Changed.class, Duration.ofHours(6)); // the webhook, or a time without one
    }
  }

  static void takeBack(Provider provider, String key, String payment) throws IOException {
    switch (provider.state(payment)) {
      case NEW, PENDING, DECLINED -> provider.cancel(payment);
      case PAID -> provider.refund(key, payment);
      case CANCELLED, REFUNDED -> {}
    }
  }

  static WorkflowType<Long, String> subscriptions(WorkflowType<Long, String> payments) {
    return WorkflowType.resilient(
            "subscription",
            Long.class,
            String.class,
            (cents, flow) -> {
              for (int month = 1; month <= 12; month++) {
                String name = flow.name() + "/" + flow.id() + "/" + month;
                flow.child(payments, name, cents, StepOptions.undo((_, _) -> {})).get();
                flow.sleep("month " + month, Duration.ofDays(30));
              }
              return "over";
            })
        .withKeepTrying(Duration.ZERO);
  }

  static void onWebhook(WorkflowHandle<Long, String> order, String eventId) {
    try {
      order.deliver(eventId, new Changed());
    } catch (NotDeliveredException e) {
      if (e.reason() != NotDeliveredException.Reason.TOO_LATE) {
        throw e;
      }
    }
  }

  @Test
  @Timeout(300)
  void customerPaysOnceOrNotAtAll() {
    Simulation.defaults().withSeeds(20).check(this::payUnderFaults);
  }

  void payUnderFaults(Trial trial) {
    var fake =
        new FakeProvider(trial.clock(), trial.random().nextBoolean() ? State.PAID : State.DECLINED);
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

  private final VirtualTime time = new VirtualTime();
  private final FakeProvider provider = new FakeProvider(time::now, State.PENDING);
  private final WorkflowType<Long, String> payments = payments(provider);

  private TestSystem system() {
    return TestSystem.create(
        "shop",
        test ->
            test.withTime(time)
                .withSystem(s ->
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

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void storedErrorOfConfirmChargesOnce(boolean hasEffect) {
    try (var system = system()) {
      provider.accept();
      provider.failOnce("confirm", hasEffect);
      assertEquals(State.PAID, provider.state(TestWorkflows.finish(system, start(system))));
      assertEquals(8_000, provider.total());
    }
  }

  @Test
  void storedErrorOfCreateChargesNothingUntilItIsCancelledAndStartsOver() {
    try (var system = system()) {
      provider.accept();
      provider.failOnce("create", true);
      var order = start(system);
      system.advanceThrough(Duration.ofMinutes(1));
      assertEquals(Phase.STUCK, order.status().phase());
      assertEquals(0, provider.total());
      order.cancel();
      system.await("it is cancelled", () -> order.status().phase() == Phase.CANCELLED);
      var again = order.startOver("again", false);
      assertEquals(State.PAID, provider.state(TestWorkflows.finish(system, again)));
      assertEquals(8_000, provider.total());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void storedErrorOfRefundRefundsOnce(boolean hasEffect) {
    try (var system = system()) {
      var order = start(system);
      TestWorkflows.settle(system, order);
      provider.accept();
      provider.failOnce("refund", hasEffect);
      order.cancel();
      assertThrows(WorkflowFailedException.class, () -> TestWorkflows.finish(system, order));
      assertEquals(0, provider.total());
    }
  }

  @Test
  void cancelledSubscriptionKeepsThePaidMonths() {
    var subscriptions = subscriptions(payments);
    try (var system = system()) {
      provider.accept();
      var subscription = subscriptions.on(system, "17").start(900L);
      system.await("one month is paid", () -> subscription.status().detail().contains("month 1"));
      system.advance(Duration.ofDays(30));
      system.await("two months are paid", () -> subscription.status().detail().contains("month 2"));
      subscription.cancel();
      system.await("it is cancelled", () -> subscription.status().phase() == Phase.CANCELLED);
      assertEquals(1_800, provider.total());
    }
  }

  @Test
  void paymentThatStaysPendingIsCancelledAndANewStartMakesANewOne() {
    try (var system = system()) {
      var order = start(system);
      assertThrows(WorkflowFailedException.class, () -> TestWorkflows.finish(system, order));
      provider.accept();
      assertEquals(0, provider.total());

      var again = order.startOver("again", true);
      assertNotEquals(State.CANCELLED, provider.state(TestWorkflows.finish(system, again)));
      assertEquals(8_000, provider.total());
    }
  }
}
