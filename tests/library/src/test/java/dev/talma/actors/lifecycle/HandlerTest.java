package dev.talma.actors.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.AskTimeoutException;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.TargetStoppedException;
import dev.talma.actors.contract.Contract;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.Puppet;
import dev.talma.actors.contract.Style;
import dev.talma.observation.SystemEvent;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests rules that hold only for event-driven actors.
class HandlerTest extends Contract {

  @Override
  public Style style() {
    return Style.HANDLER;
  }

  /// A handler that records its exit reason in the journal.
  private final class Frank implements Handler<Cue> {
    @Override
    public void init(Context<Cue> ctx) {
      journal.add("init");
    }

    @Override
    public void handle(Cue cue, Context<Cue> ctx) throws Exception {
      if (cue instanceof Cue.Act(_, Cue.Deed deed)) {
        deed.in(ctx);
      } else if (cue instanceof Cue.Question question) {
        question.treatment().of(question, ctx);
      }
    }

    @Override
    public void terminate(ExitReason reason, Context<Cue> ctx) {
      journal.add("terminate " + reason);
    }
  }

  private ActorRef<Cue> frank() {
    return start("frank", Actor.handler(Frank::new));
  }

  @Test
  @Tag("ES-2")
  void cleanUpGetsExitReason() {
    ActorRef<Cue> stopped = frank();
    stopped.stop(ExitReason.shutdown("tired"));
    awaitEnd(stopped);
    ActorRef<Cue> itself = frank();
    itself.send(Cue.act(Context::stopNow));
    awaitEnd(itself);
    ActorRef<Cue> crashed = frank();
    IllegalStateException cause = new IllegalStateException("on purpose");
    crashed.send(
        Cue.act(ctx -> {
          throw cause;
        }));
    awaitEnd(crashed);
    journal.expect(
        "init",
        "terminate " + ExitReason.shutdown("tired"),
        "init",
        "terminate " + ExitReason.shutdown(),
        "init",
        "terminate " + ExitReason.crashed(cause));
  }

  @Test
  @Tag("ES-2")
  void killRunsNoCleanUp() {
    ActorRef<Cue> actor = frank();
    actor.kill();
    awaitEnd(actor);
    journal.expect("init");
  }

  @Test
  @Tag("ES-2")
  void failedStartRunsNoCleanUp() {
    ActorRef<Cue> actor =
        system.spawn(
            Actor.handler(() ->
                new Handler<>() {
                  @Override
                  public void init(Context<Cue> ctx) {
                    throw new IllegalStateException("at the start");
                  }

                  @Override
                  public void handle(Cue cue, Context<Cue> ctx) {}

                  @Override
                  public void terminate(ExitReason reason, Context<Cue> ctx) {
                    journal.add("terminate");
                  }
                }));
    awaitEnd(actor);
    journal.expect();
  }

  @Test
  @Tag("ES-3")
  void restartCleansUpOldHandlerAndCreatesNewHandler() {
    List<Handler<Cue>> made = new ArrayList<>();
    ActorRef<Cue> actor =
        start(
            "frank",
            Actor.handler(
                    () -> {
                      Frank handler = new Frank();
                      made.add(handler);
                      return handler;
                    })
                .supervised(Restart.always()));
    IllegalStateException cause = new IllegalStateException("on purpose");
    actor.send(
        Cue.act(ctx -> {
          throw cause;
        }));
    settled(actor);
    journal.expect("init", "terminate " + ExitReason.crashed(cause), "init");
    assertEquals(2, made.size());
  }

  @Test
  @Tag("ES-2")
  void exceptionInCleanUpIsLoggedAndKeepsExitReason() {
    var stopped = system.record(SystemEvent.Stopped.class);
    ActorRef<Cue> actor =
        cleaningUp(_ -> {
          throw new IllegalStateException("in the clean-up");
        });
    try (LoggedErrors log = new LoggedErrors(Level.INFO)) {
      actor.stop();
      assertEquals(
          ExitReason.shutdown(), stopped.expect("it", e -> e.ref().equals(actor)).reason());
      log.awaitLine("ERROR contract:/actor failed in its clean-up");
    }
    assertEquals(0, system.counters().crashes());
  }

  /// Starts an actor that runs the given action as its clean-up.
  private ActorRef<Cue> cleaningUp(Cue.Deed cleanUp) {
    return start(
        "actor",
        Actor.handler(() ->
            new Handler<>() {
              @Override
              public void handle(Cue cue, Context<Cue> ctx) throws Exception {
                new Puppet("actor", journal).handle(cue, ctx);
              }

              @Override
              public void terminate(ExitReason reason, Context<Cue> ctx) throws Exception {
                cleanUp.in(ctx);
              }
            }));
  }

  @Test
  @Tag("F-4")
  void failedAskDoesNotWaitForCleanUpOfTarget() {
    Gate gate = system.gate("clean-up");
    ActorRef<Cue> actor = cleaningUp(_ -> gate.pass());
    Throwable cause = new IllegalStateException("on purpose");
    var asked =
        actor.askAsync(
            Cue.question((_, _) -> {
              throw new IllegalStateException("on purpose");
            }),
            AGES);
    gate.awaitArrival();
    assertEquals(
        cause.toString(), String.valueOf(failure(TargetStoppedException.class, asked).getCause()));
    gate.open();
    awaitEnd(actor);
  }

  @Test
  @Tag("N-4")
  void nameOfCrashedHandlerWithoutCleanUpIsFreeWhenAskFails() {
    ActorRef<Cue> actor =
        start(
            "actor",
            Actor.handler(() -> (cue, ctx) -> new Puppet("actor", journal).handle(cue, ctx)));
    assertSuccessorOf(actor);
  }

  @Test
  @Tag("ES-2")
  void askInCleanUpIsNotLimitedByExpiredRequest() {
    ActorRef<Cue> other = start("other");
    CompletableFuture<String> answer = new CompletableFuture<>();
    ActorRef<Cue> actor =
        cleaningUp(_ -> {
          try {
            answer.complete(other.ask(Cue.echo("saved"), AGES));
          } catch (RuntimeException e) {
            answer.completeExceptionally(e);
          }
        });
    Duration timeout = Duration.ofSeconds(1);
    var asked =
        actor.askAsync(
            Cue.question((_, ctx) -> {
              system.advance(timeout.multipliedBy(2), ctx.self());
              throw new IllegalStateException("too late");
            }),
            timeout);
    assertEquals("saved", value(answer));
    AskTimeoutException _ = failure(AskTimeoutException.class, asked);
    awaitEnd(actor);
  }

  @Test
  @Tag("L-3")
  void factoryThatReturnsNullCrashesActor() {
    @SuppressWarnings("NullAway") // on purpose
    Actor<Cue> broken = Actor.handler(() -> null);
    ActorRef<Cue> actor = system.spawn(broken);
    Throwable cause = system.crashes().expect(actor).cause();
    assertInstanceOf(NullPointerException.class, cause);
    assertSays(cause, "factory");
    awaitEnd(actor);
  }

  private sealed interface Count {
    record Add(int amount) implements Count {}

    record Crash() implements Count {}

    record Get() implements Count, Request<Count, Integer> {}
  }

  /// A loop actor can run an event-driven actor inside its function. The methods `init` and
  /// `terminate` of the inner actor run as usual.
  @Test
  @Tag("ES-2")
  void handlerInsideAnotherActorHasSameLifeCycle() {
    Actor<Cue> inner = Actor.handler(Frank::new);
    ActorRef<Cue> stops = system.spawn("stops", (mailbox, ctx) -> inner.run(mailbox, ctx));
    stops.stop(ExitReason.shutdown("enough"));
    awaitEnd(stops);
    ActorRef<Cue> crashes = system.spawn("crashes", (mailbox, ctx) -> inner.run(mailbox, ctx));
    crashes.send(Cue.crash("on purpose"));
    awaitEnd(crashes);
    ActorRef<Cue> killed = system.spawn("killed", (mailbox, ctx) -> inner.run(mailbox, ctx));
    settled(killed);
    killed.kill();
    awaitEnd(killed);
    List<String> lines = journal.lines();
    assertEquals(
        5, lines.size(), () -> "one clean-up for each actor except the killed actor: " + lines);
    assertTrue(lines.get(1).contains("enough"), lines::toString);
    assertTrue(lines.get(3).contains("on purpose"), lines::toString);
  }

  @Test
  @Tag("ES-4")
  void statefulActorComputesNextStateFromEachMessage() {
    Actor<Count> counter =
        Actor.stateful(
            () -> 10,
            (count, message, ctx) ->
                switch (message) {
                  case Count.Add(int amount) -> count + amount;
                  case Count.Crash() -> throw new IllegalStateException("on purpose");
                  case Count.Get get -> {
                    ctx.reply(get, count);
                    yield count;
                  }
                });
    ActorRef<Count> ref = system.spawn(counter.supervised(Restart.always()));
    ref.send(new Count.Add(1));
    ref.send(new Count.Add(2));
    assertEquals(13, ref.ask(new Count.Get(), AGES));
    ref.send(new Count.Crash());
    assertEquals(10, ref.ask(new Count.Get(), AGES), "a restart begins with the initial state");
  }

  /// The argument `Count.class` tells the compiler the type of the messages, so the call of
  /// `supervised` needs no cast.
  @Test
  @Tag("ES-4")
  void statefulActorUsesItsContextBeforeFirstMessage() {
    ActorRef<Count> ref =
        system.spawn(
            Actor.stateful(
                    Count.class,
                    ctx -> {
                      ctx.schedule(new Count.Add(5), Duration.ofSeconds(1));
                      return 10;
                    },
                    (count, message, ctx) ->
                        switch (message) {
                          case Count.Add(int amount) -> count + amount;
                          case Count.Crash() -> throw new IllegalStateException("on purpose");
                          case Count.Get get -> {
                            ctx.reply(get, count);
                            yield count;
                          }
                        })
                .supervised(Restart.always()));
    assertEquals(10, ref.ask(new Count.Get(), AGES));
    system.advance(Duration.ofSeconds(1));
    assertEquals(15, ref.ask(new Count.Get(), AGES));
    ref.send(new Count.Crash());
    system.settle();
    system.advance(Duration.ofSeconds(1));
    assertEquals(15, ref.ask(new Count.Get(), AGES), "the start runs at each restart");
  }

  @Test
  @Tag("ES-4")
  void handlerWrittenInPlaceHasTypeOfItsMessages() {
    ActorRef<Count> ref =
        system.spawn(
            Actor.handler(
                    Count.class,
                    () ->
                        (message, ctx) -> {
                          if (message instanceof Count.Get get) {
                            ctx.reply(get, 7);
                          }
                        })
                .supervised(Restart.always()));
    assertEquals(7, ref.ask(new Count.Get(), AGES));
  }

  @Test
  @Tag("ES-1")
  void handlerHandlesOneMessageAtATime() {
    AtomicInteger inside = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    Gate gate = system.gate("inside");
    ActorRef<Integer> actor =
        system.spawn(
            Actor.handler(() ->
                (number, ctx) -> {
                  most.accumulateAndGet(inside.incrementAndGet(), Math::max);
                  if (number % 100 == 0) {
                    gate.pass(); // blocks, so that another worker takes over
                  }
                  inside.decrementAndGet();
                  journal.add("" + number);
                }));
    gate.open();
    for (int i = 1; i <= 1_000; i++) {
      actor.send(i);
      if (i == 500) {
        gate.shut();
      }
    }
    gate.awaitArrival();
    gate.open();
    journal.awaitLine("1000");
    assertEquals(1, most.get());
    assertEquals(1_000, journal.lines().size());
  }
}
