package dev.talma.durable.reminders;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.durable.MarkedStores;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests years of virtual time beside a durable actor that always runs. If the clock stopped for
/// each poll of the runtime, this test would not end.
class YearlyReminderTest {
  private static final Duration YEAR = Duration.ofDays(365);

  enum Plan {
    BEGIN,
    RENEW
  }

  @Test
  @Tag("N-12")
  void reminderComesEachYear() {
    try (var system =
        TestSystem.create(
            "plans",
            test ->
                test.withVirtualTime()
                    .withPatience(Duration.ofSeconds(20))
                    .withSystem(s -> s.withStore(MarkedStores.knowing("plan"))))) {
      Probe<Integer> renewals = system.probe();
      Actor<Plan> plan =
          Actor.stateful(
              () -> 0,
              (count, message, ctx) -> {
                if (message == Plan.BEGIN) {
                  ctx.remindEvery("renew", YEAR, Plan.RENEW);
                  return count;
                }
                renewals.ref().send(count + 1);
                return count + 1;
              });
      ActorType<Plan> type =
          ActorType.of("plan", Plan.class, () -> plan)
              .withState(Integer.class)
              .durable()
              .withAlwaysRunning("ada");
      system.actor(type, "ada").send(Plan.BEGIN);
      for (int year = 1; year <= 10; year++) {
        system.advance(YEAR);
        renewals.expect(year);
      }
    }
  }
}
