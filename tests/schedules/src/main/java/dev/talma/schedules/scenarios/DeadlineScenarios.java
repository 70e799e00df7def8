package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Actors.ECHO;
import static dev.talma.schedules.scenarios.Actors.actor;
import static dev.talma.schedules.scenarios.Actors.maybeBounded;
import static dev.talma.schedules.scenarios.AskScenarios.outcomeOf;
import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.log;
import static dev.talma.schedules.scenarios.Choices.LONG;
import static dev.talma.schedules.scenarios.Choices.maybe;
import static dev.talma.schedules.scenarios.Choices.maybeAwaitQuiet;
import static dev.talma.schedules.scenarios.Choices.moment;

import dev.talma.AskTimeoutException;
import dev.talma.ReplyTo;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.scenarios.Actors.Body;
import dev.talma.schedules.scenarios.Msg.Do;
import dev.talma.schedules.scenarios.Msg.Get;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/// Askers give up, while their requests wait or pass through a chain of actors.
public final class DeadlineScenarios {
  private DeadlineScenarios() {}

  /// The deadline of a request runs out, while its receiver asks an actor that never replies.
  @Scenario(
      promises = {"D-3", "D-5", "F-1"},
      seeds = 900)
  public static void askWithTheTimeThatIsLeft() throws Exception {
    try (var race = new Race()) {
      Queue<ReplyTo<Integer>> open = log();
      var last = race.system.spawn(actor((get, ctx) -> open.add(ctx.deferReply((Get) get))));
      Body askLast =
          (message, ctx) -> {
            if (((Get) message).id() == 0) {
              Object outcome = outcomeOf(last, 0, ctx.timeLeft().orElseThrow());
              check(outcome instanceof AskTimeoutException, "a wrong outcome", outcome);
            }
            ECHO.handle(message, ctx);
          };
      var middle = race.system.spawn(actor(askLast));
      maybeAwaitQuiet();
      race.forkAnywhere(() -> outcomeOf(middle, 0, moment()));
      race.join();
      check(middle.ask(new Get(1), LONG) == 1, "a wrong reply");
      check(open.stream().noneMatch(ReplyTo::isOpen), "an ask is open after its deadline");
    }
  }

  /// An asker gives up, just when its request gets its turn. The request has exactly one fate.
  @Scenario(
      promises = {"D-5", "D-6", "M-9"},
      seeds = 900)
  public static void giveUpAtHeadOfMailbox() throws Exception {
    try (var race = new Race()) {
      var handled = new AtomicInteger();
      var gate = new Semaphore(0);
      Body count =
          (message, ctx) -> {
            handled.incrementAndGet();
            ECHO.handle(message, ctx);
          };
      var target = race.system.spawn(maybeBounded(actor(count), 2));
      boolean isTooLate = maybe("gives up first");
      target.send(new Do(_ -> gate.acquire()));
      var future = target.askAsync(new Get(0), LONG);
      if (isTooLate) {
        future.cancel(true);
      } else {
        race.fork(() -> future.cancel(true));
      }
      race.fork(gate::release);
      race.join();
      check(target.ask(new Get(1)) == 1, "a wrong reply");
      check(handled.get() + race.deadLetterCount() == 2, "a request is lost or doubled", handled);
      check(!isTooLate || handled.get() == 1, "an abandoned request was handled");
    }
  }
}
