package dev.talma.durable.reminders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.ExpectationError;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Subscriptions that renew every 28 days, under a clock that a test moves by months.
class DueTimesTest {
  private static final Duration PERIOD = Duration.ofDays(28);

  private final VirtualTime time = new VirtualTime();
  private final Instant start = time.now();
  private final MemoryStore store = new MemoryStore();
  private final List<Duration> renewals = new CopyOnWriteArrayList<>();

  sealed interface Plan {
    record Begin() implements Plan, Request<Plan, Done> {}

    record Renew() implements Plan {}
  }

  private final ActorType<Plan> plans =
      ActorType.of("plan", Plan.class, () -> Actor.stateful(() -> 0, this::handle))
          .withState(Integer.class)
          .durable();

  /// The state counts the periods that are paid.
  private Integer handle(Integer paid, Plan message, Context<Plan> ctx) {
    switch (message) {
      case Plan.Begin begin -> ctx.reply(begin);
      case Plan.Renew() -> renewals.add(Duration.between(start, ctx.now()));
    }
    Instant next = start.plus(PERIOD.multipliedBy(paid + 1L));
    ctx.remind("renew", Duration.between(ctx.now(), next), new Plan.Renew());
    return paid + 1;
  }

  private TestSystem system(Duration patience, ActorType<?>... types) {
    return TestSystem.create(
        "plans",
        test ->
            test.withTime(time)
                .withPatience(patience)
                .withSystem(s -> s.withStore(store).withTypes(types)));
  }

  private TestSystem system(ActorType<?>... types) {
    return system(Duration.ofSeconds(20), types);
  }

  private static List<Duration> days(int... days) {
    return IntStream.of(days).mapToObj(Duration::ofDays).toList();
  }

  @Test
  @Tag("DU-12")
  void reminderForATimeThatHasPassedIsDueAtOnce() {
    try (var system = system(plans)) {
      system.actor(plans, "ada").ask(new Plan.Begin());
    }
    time.advance(Duration.ofDays(70)); // an outage
    try (var system = system(plans)) {
      system.await(
          "both renewals have run",
          () -> {
            system.settle();
            return renewals.size() == 2;
          });
      assertEquals(days(70, 70), renewals);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("DU-12")
  void clockStopsAtEachReminder(boolean endsWhenIdle) {
    ActorType<Plan> type = endsWhenIdle ? plans.withIdleTimeout(Duration.ofMinutes(1)) : plans;
    try (var system = system(type)) {
      system.actor(type, "eu/ada: 100%").ask(new Plan.Begin());
      system.advanceThrough(Duration.ofDays(70));
      assertEquals(days(28, 56), renewals);
      system.advanceThrough(Duration.ofDays(14));
      assertEquals(days(28, 56, 84), renewals);
      assertEquals(Duration.ofDays(84), time.elapsed());
    }
  }

  @Test
  @Tag("WF-20")
  void clockStopsAtEachSleepOfAWorkflow() {
    var billing =
        WorkflowType.resilient(
            "billing",
            String.class,
            Done.class,
            (_, flow) -> {
              for (int i = 0; i < 3; i++) {
                flow.sleep("period", PERIOD);
                flow.run("renew", _ -> renewals.add(Duration.between(start, time.now())));
              }
              return Done.DONE;
            });
    try (var system = system(billing.actors())) {
      billing.on(system, "ada").start("");
      system.advanceThrough(Duration.ofDays(70));
      assertEquals(days(28, 56), renewals);
    }
  }

  @Test
  @Tag("DU-12")
  void dueReminderOfAnUnknownTypeFailsWithAdvice() {
    try (var system = system(plans)) {
      system.actor(plans, "ada").ask(new Plan.Begin());
    }
    try (var system = system(Duration.ofSeconds(1))) {
      var error = assertThrows(ExpectationError.class, () -> system.advanceThrough(PERIOD));
      assertTrue(error.getMessage().contains("withTypes"), error::getMessage);
    }
  }
}
