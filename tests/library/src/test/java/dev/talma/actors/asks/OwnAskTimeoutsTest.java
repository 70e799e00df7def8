package dev.talma.actors.asks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.talma.ActorRef;
import dev.talma.AskException;
import dev.talma.AskTimeoutException;
import dev.talma.Context;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that the asks of an actor do not depend on its caller, unless it passes the caller's time on.
@BothStyles
class OwnAskTimeoutsTest extends StyledContract {
  private static final Duration SHORT = Duration.ofSeconds(1);
  private static final Duration LONG = Duration.ofSeconds(30);

  private final CompletableFuture<Object> blocking = new CompletableFuture<>();
  private final CompletableFuture<Object> async = new CompletableFuture<>();
  private final CompletableFuture<Object> inContext = new CompletableFuture<>();

  private void askInAllWays(ActorRef<Cue> target, Duration timeout, Context<Cue> ctx) {
    var request = Cue.echo("done");
    var _ =
        target
            .askAsync(request, timeout)
            .handle((reply, e) -> async.complete(e == null ? reply : e));
    ctx.ask(
        target,
        request,
        timeout,
        reply -> Cue.act(_ -> inContext.complete(reply)),
        e -> Cue.act(_ -> inContext.complete(e)));
    try {
      blocking.complete(target.ask(request, timeout));
    } catch (AskException e) {
      blocking.complete(e);
    }
  }

  private List<Object> outcomes() {
    return List.of(value(blocking), value(async), value(inContext));
  }

  private void assertTimeoutsSay(Object... parts) {
    outcomes().forEach(it -> assertSays(assertInstanceOf(AskTimeoutException.class, it), parts));
  }

  private void askAfterCallerHasLeft(Function<Context<Cue>, Duration> timeout) {
    ActorRef<Cue> account = start("account");
    Gate gate = system.gate("work");
    var reply =
        start("teller")
            .askAsync(
                Cue.question((_, ctx) -> {
                  gate.pass();
                  askInAllWays(account, timeout.apply(ctx), ctx);
                }));
    gate.awaitArrival();
    reply.cancel(true);
    gate.open();
  }

  private void askBusyAccount(Duration ofCaller, Duration ofTeller) {
    ActorRef<Cue> account = start("account");
    Gate _ = hold(account);
    var _ =
        start("teller")
            .askAsync(Cue.question((_, ctx) -> askInAllWays(account, ofTeller, ctx)), ofCaller);
    system.await("all asks wait", () -> account.waiting() == 3);
  }

  @Test
  @Tag("D-4")
  void asksAreSentAfterTheCallerHasLeft() {
    askAfterCallerHasLeft(_ -> LONG);
    assertEquals(List.of("done", "done", "done"), outcomes());
  }

  @Test
  @Tag("D-2")
  void asksTimeOutAtTheirOwnTimeouts() {
    askBusyAccount(SHORT, LONG);
    system.time().advance(LONG);
    assertTimeoutsSay("within 30 s", "a longer timeout");
  }

  @Test
  @Tag("D-5")
  void asksWithTheTimeOfACallerThatHasLeftAreNotSent() {
    askAfterCallerHasLeft(ctx -> ctx.timeLeft().orElseThrow());
    assertTimeoutsSay("was not sent to contract:/account", "has given up");
  }
}
