package dev.talma.actors.paths;

import static dev.talma.actors.paths.ActorPlace.RESTARTED;
import static dev.talma.actors.paths.ActorStyle.MACHINE;
import static dev.talma.actors.paths.IntendedDifference.NEW_START;
import static dev.talma.actors.paths.IntendedDifference.NOT_STORED;
import static dev.talma.actors.paths.IntendedDifference.ROLLBACK;
import static dev.talma.actors.paths.IntendedDifference.STORED_STATE;
import static dev.talma.actors.paths.IntendedDifference.STORED_TIMEOUT;
import static dev.talma.actors.paths.KnownFault.LOST_AFTER_A_REPORT;
import static dev.talma.actors.paths.PathCase.LATER;
import static dev.talma.actors.paths.PathCase.SOON;
import static dev.talma.actors.paths.PathCase.thenThrows;
import static dev.talma.actors.paths.Word.ask;
import static dev.talma.actors.paths.Word.tell;

import dev.talma.ReplyTo;
import dev.talma.Restart;
import java.util.Currency;
import java.util.List;
import java.util.Optional;

/// The cases about deadlines and idle timeouts. [EffectCases] has each method that sets a timer.
final class TimerCases {
  private TimerCases() {}

  static List<PathCase> all() {
    return List.of(
        new PathCase("a deadline comes at its time")
            .on("hold", actor -> actor.setDeadline("free", LATER))
            .client(client -> client.ask("hold").waitAMinute().read().waitAMinute().read())
            .sees("ok [] [free]")
            .but(NOT_STORED, "ok [] []")
            .but(STORED_TIMEOUT, "ok [] [free]"),
        new PathCase("an enter event sets one deadline")
            .only(path -> path.is(MACHINE) && path.isDurable())
            .on("enter", actor -> actor.setDeadline("letter", SOON))
            .client(client -> client.ask("a").waitAMinute().ask("b").waitAMinute().read())
            .sees("ok ok [a, letter, b]"),
        new PathCase("an enter event sets two deadlines")
            .only(path -> path.is(MACHINE) && path.isDurable())
            .on(
                "enter",
                actor -> {
                  actor.setDeadline("letter", SOON);
                  actor.setDeadline("free", LATER);
                })
            .client(client -> client.ask("a").waitAMinute().ask("b").waitAMinute().read())
            .sees("ok ok [a, letter, b, free]"),
        new PathCase("an actor that always runs gets the idle timeout of its start")
            .only(ExecutionPath::isOtp)
            .alwaysRunning()
            .start(actor -> actor.idleTimeout = SOON)
            .client(client -> client.act(_ -> {}).waitAMinute().read())
            .sees("[idle]"),
        new PathCase("an overdue deadline comes at once")
            .on("hold", actor -> actor.setDeadline("free", SOON.negated()))
            .client(client -> client.ask("hold").waitAMinute().read())
            .sees("ok [free]"),
        new PathCase("an overdue idle timeout comes at once")
            .on("use", actor -> actor.idleTimeout = SOON.negated())
            .only(ExecutionPath::isOtp)
            .client(client -> client.ask("use").waitAMinute().read())
            .sees("ok [idle]"),
        new PathCase("overdue timers without a key come at once")
            .only(path -> !path.canMove())
            .on(
                "hold",
                actor -> {
                  actor.ctx.schedule(tell("free"), SOON.negated());
                  actor.ctx.schedule(ask("free"), SOON.negated(), actor.replies());
                })
            .client(client -> client.ask("hold").waitAMinute().read())
            .sees("ok [free, free] peer:replyok"),
        new PathCase("a deadline is cancelled")
            .on("hold", actor -> actor.setDeadline("free", SOON))
            .on("pay", actor -> actor.cancelDeadline("free"))
            .client(client -> client.ask("hold").ask("pay").waitAMinute().read())
            .sees("ok ok []"),
        new PathCase("a deadline has a record as its name and a date as its content")
            .only(path -> path.is(MACHINE))
            .on("bill", actor -> actor.setDeadline("overdue", LATER))
            .client(client -> client.ask("bill").waitAMinute().read().waitAMinute().read())
            .sees("ok [] [overdue]"),
        new PathCase("a deadline with a record as its name is cancelled")
            .only(path -> path.is(MACHINE))
            .on("bill", actor -> actor.setDeadline("overdue", SOON))
            .on("pay", actor -> actor.cancelDeadline("overdue"))
            .client(client -> client.ask("bill").ask("pay").waitAMinute().read())
            .sees("ok ok []"),
        new PathCase("one of two timers with a currency in their keys is cancelled")
            .on(
                "quote",
                actor -> {
                  actor.ctx.timers().start(quote("EUR"), tell("euro"), SOON);
                  actor.ctx.timers().start(quote("USD"), tell("dollar"), SOON);
                })
            .on("accept", actor -> actor.ctx.timers().cancel(quote("EUR")))
            .client(client -> client.ask("quote").ask("accept").waitAMinute().read())
            .sees("ok ok [dollar]")
            .but(NOT_STORED, "ok ok []"),
        new PathCase("a deadline of the start is cancelled")
            .only(path -> !path.is(RESTARTED) || path.is(MACHINE))
            .start(actor -> actor.setDeadline("expired", SOON))
            .on("pay", actor -> actor.cancelDeadline("expired"))
            .client(client -> client.ask("pay").read().waitAMinute().read())
            .sees("ok [] []")
            .but(NEW_START, path -> !path.is(MACHINE), "ok [] [expired]"),
        new PathCase("a timer without a key follows a change")
            .on(
                "hold",
                actor -> {
                  actor.add("held");
                  actor.ctx.schedule(tell("free"), SOON);
                })
            .client(client -> client.ask("hold").waitAMinute().read())
            .sees("ok [held, free]")
            .orRefused(ExecutionPath::canMove)
            .but(NOT_STORED, "ok [held]"),
        new PathCase("a timer without a key follows the reply")
            .on(
                "hold",
                actor -> {
                  actor.add("held");
                  actor.ctx.reply(actor.request(), Bag.of("ok"));
                  actor.ctx.schedule(tell("free"), SOON);
                })
            .client(client -> client.ask("hold").waitAMinute().read())
            .sees("ok [held, free]")
            .orReported()
            .but(NOT_STORED, "ok [held]")
            .but(LOST_AFTER_A_REPORT, path -> !path.isDurable(), "ok [held]"),
        new PathCase("a timer without a key follows an ask")
            .on(
                "hold",
                actor -> {
                  actor.peer().ask(ask("debit"));
                  actor.add("held");
                  actor.ctx.schedule(tell("free"), SOON);
                })
            .client(client -> client.ask("hold").waitAMinute().read())
            .sees("ok [held, free] peer:debit")
            .orReported()
            .but(NOT_STORED, "ok [held] peer:debit")
            .but(LOST_AFTER_A_REPORT, "ok [held] peer:debit"),
        new PathCase("a timer without a key replaces one with a key")
            .only(path -> !path.startsAgain())
            .on("hold", TimerCases::startTimer)
            .on(
                "extend",
                actor -> {
                  cancelTimer(actor);
                  actor.ctx.schedule(tell("later"), SOON);
                })
            .client(client -> client.ask("hold").ask("extend").waitAMinute().read())
            .sees("ok ok [later]")
            .orReported(),
        new PathCase("a timer without a key follows one with a key")
            .only(path -> !path.startsAgain())
            .on(
                "hold",
                actor -> {
                  startTimer(actor);
                  actor.ctx.schedule(tell("later"), SOON.multipliedBy(2));
                })
            .client(client -> client.ask("hold").waitAMinute().read())
            .sees("ok [free, later]")
            .orReported(),
        new PathCase("a handler catches the exceptions of a timer without a key")
            .on("hold", TimerCases::holdDespiteExceptions)
            .client(client -> client.ask("a").ask("hold").waitAMinute().read())
            .sees("ok ok [a, held, free] peer:held")
            .orRefused(ExecutionPath::canMove)
            .but(NOT_STORED, "ok ok [a, held] peer:held"),
        new PathCase("a timer without a key follows a deferred reply")
            .only(path -> !path.startsAgain())
            .on(
                "hold",
                actor -> {
                  ReplyTo<Bag> asker = actor.ctx.deferReply(actor.request());
                  actor.ctx.schedule(tell("free"), SOON);
                  asker.reply(Bag.of("ok"));
                })
            .client(client -> client.ask("hold").waitAMinute().read())
            .sees("ok [free]")
            .orRefused(ExecutionPath::canMove),
        new PathCase("a poll of the start sets its next timer")
            .only(path -> !path.startsAgain())
            .start(actor -> actor.ctx.schedule(tell("poll"), SOON))
            .on(
                "poll",
                actor -> {
                  actor.add("poll");
                  actor.ctx.schedule(tell("poll"), SOON.multipliedBy(4));
                })
            .client(client -> client.read().waitAMinute().waitAMinute().read())
            .sees("[] [poll, poll]"),
        new PathCase("a later deadline replaces an earlier one")
            .on("hold", actor -> actor.setDeadline("free", SOON))
            .on("extend", actor -> actor.setDeadline("free", LATER))
            .client(client ->
                client.ask("hold").ask("extend").waitAMinute().read().waitAMinute().read())
            .sees("ok ok [] [free]")
            .but(NOT_STORED, "ok ok [] []")
            .but(STORED_TIMEOUT, "ok ok [] [free]"),
        new PathCase("a message cancels a timer")
            .on("hold", TimerCases::startTimer)
            .on("pay", TimerCases::cancelTimer)
            .client(client -> client.ask("hold").ask("pay").waitAMinute().read())
            .sees("ok ok []"),
        new PathCase("a message cancels a timer, and throws")
            .only(path -> !path.is(RESTARTED))
            .on("hold", TimerCases::startTimer)
            .on("pay", thenThrows(TimerCases::cancelTimer))
            .client(client -> client.ask("hold").ask("pay").waitAMinute().read())
            .sees("ok TargetStopped(No) []")
            .but(ROLLBACK, path -> !path.savesItself(), "ok TargetStopped(No) [free]"),
        new PathCase("a message replaces a timer, and throws")
            .only(path -> !path.is(RESTARTED) && !(path.isDurable() && path.savesItself()))
            .on("hold", TimerCases::startTimer)
            .on("pay", thenThrows(actor -> actor.ctx.timers().start("key", tell("new"), LATER)))
            .client(client -> client.ask("hold").ask("pay").waitAMinute().waitAMinute().read())
            .sees("ok TargetStopped(No) [new]")
            .but(ROLLBACK, "ok TargetStopped(No) [free]"),
        new PathCase("an actor is idle")
            .on("use", actor -> actor.idleTimeout = LATER)
            .client(client -> client.ask("use").waitAMinute().waitAMinute().read())
            .sees("ok [idle]")
            .but(NOT_STORED, "ok []"),
        new PathCase("a message cancels the idle timeout of the start")
            .only(ExecutionPath::isOtp)
            .start(actor -> actor.idleTimeout = SOON)
            .client(client -> client.ask("a").waitAMinute().read())
            .sees("ok [a]"),
        new PathCase("a restart follows the idle timeout of a message")
            .only(path -> path.isOtp() && !path.is(RESTARTED))
            .supervised(Restart.always())
            .on("use", actor -> actor.idleTimeout = LATER)
            .on("boom", thenThrows(_ -> {}))
            .client(client -> client.ask("use").waitAMinute().send("boom").waitAMinute().read())
            .sees("ok []")
            .but(STORED_STATE, "ok [idle]"),
        new PathCase("a restart follows the cancellation of the idle timeout of the start")
            .only(path -> path.isOtp() && path.isDurable())
            .supervised(Restart.always())
            .start(actor -> actor.idleTimeout = SOON)
            .on("boom", thenThrows(_ -> {}))
            .client(client -> client.ask("a").send("boom").waitAMinute().waitAMinute().read())
            .sees("ok [a]"),
        new PathCase("an idle timeout throws once, and the actor restarts")
            .only(path -> path.isOtp() && !path.startsAgain())
            .supervised(Restart.always())
            .on("use", actor -> actor.idleTimeout = SOON)
            .on(
                "idle",
                actor -> {
                  actor.failOnce();
                  actor.add("idle");
                })
            .client(client -> client.ask("use").waitAMinute().waitAMinute().read())
            .sees("ok []")
            .but(STORED_STATE, "ok [idle]"),
        new PathCase("a reminder comes")
            .on("hold", actor -> actor.ctx.remind("key", SOON, tell("free")))
            .client(client -> client.ask("hold").waitAMinute().read())
            .sees("ok [free]")
            .orRefused(path -> !path.isDurable()));
  }

  private record Quote(Currency currency, Optional<String> branch) {}

  private static Quote quote(String currency) {
    return new Quote(Currency.getInstance(currency), Optional.empty());
  }

  private static void holdDespiteExceptions(Invocation actor) {
    try {
      actor.ctx.schedule(tell("free"), SOON);
    } catch (IllegalStateException _) {
      // as a fallback that only logs
    }
    actor.add("held");
    actor.peer().send(tell("held"));
  }

  private static void startTimer(Invocation actor) {
    actor.ctx.timers().start("key", tell("free"), SOON);
  }

  private static void cancelTimer(Invocation actor) {
    actor.ctx.timers().cancel("key");
  }
}
