package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Actors.RESTART;
import static dev.talma.schedules.scenarios.Actors.actor;
import static dev.talma.schedules.scenarios.Checks.await;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.log;
import static dev.talma.schedules.scenarios.Choices.maybe;

import dev.talma.plumbing.ActorInspection.Handled;
import dev.talma.plumbing.LiveActor;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.scenarios.Msg.Num;
import java.util.Queue;

/// An operator's interrupt races with the end of its message. The observer is no part of these scenarios, so
/// they call what it calls.
public final class InterruptScenarios {
  private InterruptScenarios() {}

  /// Neither a later message of the actor nor another actor on the same worker gets the interrupt.
  @Scenario(promises = "V-24", seeds = 1_500)
  public static void interruptDuringNextMessage() throws Exception {
    try (var race = new Race()) {
      Queue<Object> chosen = log();
      Queue<Object> hit = log();
      Queue<Msg> seen = log();
      boolean crashes = maybe("an interrupt crashes");
      Actors.Body body =
          (message, _) -> {
            seen.add(message);
            Thread.yield();
            if (Thread.currentThread().isInterrupted()) {
              hit.add(message);
              if (crashes) {
                throw new PlannedCrash();
              }
            }
          };
      var target = race.system.spawn("target", actor(body).supervised(RESTART));
      var other = race.system.spawn(actor(body).supervised(RESTART));
      LiveActor live = LiveActor.find(race.system, "/target").orElseThrow();
      race.fork(() -> {
        for (int n = 0; n < 3; n++) {
          target.send(new Num(0, n));
          other.send(new Num(1, n));
        }
      });
      race.fork(() -> {
        for (int look = 0; look < 20 && chosen.isEmpty(); look++) {
          Handled handled = live.handling().orElse(null);
          if (handled == null) {
            Thread.yield();
          } else if (live.interrupt(handled.delivery())) {
            chosen.add(handled.message());
          }
        }
      });
      race.join();
      await(() -> seen.size() == 6);
      Checks.settle();
      check(chosen.containsAll(hit), "another message was interrupted", chosen, hit);
    }
  }
}
