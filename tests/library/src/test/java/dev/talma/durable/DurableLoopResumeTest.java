package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.Selection;
import dev.talma.Supervision;
import dev.talma.TargetStoppedException;
import dev.talma.observation.SystemEvent;
import dev.talma.testkit.EventLog;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests `ctx.resume` in durable actors.
class DurableLoopResumeTest {
  record Add(String cents) implements Request<Add, Integer> {}

  private static final Add GOOD = new Add("1");
  private static final Add BAD = new Add("1.5");

  private final TestSystem system =
      TestSystem.create(
          "bank",
          t ->
              t.withVirtualTime()
                  .toleratingCrashes()
                  .withSystem(s ->
                      s.withStore(
                          MarkedStores.knowing(
                              "relay", "wallet", "handler", "loop", "to-handler", "to-loop"))));
  private final EventLog<SystemEvent.Restarting> restarts =
      system.record(SystemEvent.Restarting.class);

  /// A bad message leaves a half change in the field, and in the saved state.
  private static final class Wallet implements Handler<Add> {
    private int balance;

    @Override
    public void init(Context<Add> ctx) {
      balance = ctx.saved(Integer.class).orElse(0);
    }

    @Override
    public void handle(Add add, Context<Add> ctx) {
      try {
        ctx.save(balance += 100);
        ctx.save(balance += Integer.parseInt(add.cents()) - 100);
        ctx.reply(add, balance);
      } catch (Exception e) {
        ctx.resume(e);
      }
    }
  }

  /// What the code around the call of `ctx.resume` does.
  enum Shape {
    FOR,
    TAKE,
    SELECTOR,
    SWALLOWS,
    WRAPS,
    RETURNS,
    HANDLER,
    HANDLER_THAT_SWALLOWS,
    STATEFUL_THAT_RESUMES;

    Actor<Add> wallet() {
      return switch (this) {
        case HANDLER -> Actor.handler(Wallet::new);
        case HANDLER_THAT_SWALLOWS -> Actor.handler(Shape::swallowing);
        case STATEFUL_THAT_RESUMES -> stateful().supervised(Supervision.resume());
        case TAKE, SELECTOR -> receiving();
        default -> looping();
      };
    }

    private static Actor<Add> stateful() {
      return Actor.stateful(
          () -> 0,
          (balance, add, ctx) -> {
            try {
              int next = balance + Integer.parseInt(add.cents());
              ctx.reply(add, next);
              return next;
            } catch (Exception e) {
              ctx.resume(e);
              return -1;
            }
          });
    }

    private static Handler<Add> swallowing() {
      var wallet = new Wallet();
      return new Handler<>() {
        @Override
        public void init(Context<Add> ctx) {
          wallet.init(ctx);
        }

        @Override
        public void handle(Add add, Context<Add> ctx) {
          try {
            wallet.handle(add, ctx);
          } catch (NumberFormatException _) {
            // as a library might do
          }
        }
      };
    }

    private Actor<Add> looping() {
      return (mailbox, ctx) -> {
        var wallet = new Wallet();
        wallet.init(ctx);
        for (Add add : mailbox) {
          try {
            wallet.handle(add, ctx);
          } catch (NumberFormatException rethrown) {
            switch (this) {
              case SWALLOWS -> {}
              case WRAPS -> throw new IllegalStateException(rethrown);
              case RETURNS -> {
                return;
              }
              default -> throw rethrown;
            }
          }
        }
      };
    }

    private Actor<Add> receiving() {
      return (mailbox, ctx) -> {
        var wallet = new Wallet();
        wallet.init(ctx);
        while (true) {
          try {
            wallet.handle(this == TAKE ? mailbox.take() : mailbox.receive(Shape::positive), ctx);
          } catch (Exception e) {
            ctx.resume(e);
          }
        }
      };
    }

    private static Selection<Add> positive(Add add) {
      return Integer.parseInt(add.cents()) > 0 ? Selection.take(add) : Selection.skip();
    }
  }

  @AfterEach
  void close() {
    system.close();
  }

  private ActorRef<Add> durable(String type, Actor<Add> actor) {
    return system.actor(
        ActorType.of(type, Add.class, () -> actor).withState(Integer.class).durable(), "ada");
  }

  private void sendStored(ActorRef<Add> target, Add message) {
    durable("relay", Actor.handler(Add.class, () -> (add, _) -> target.send(add))).send(message);
    system.settle();
  }

  @ParameterizedTest
  @EnumSource(Shape.class)
  @Tag("S-18")
  void actorRestartsWithItsStoredStateAndItsWaitingMessages(Shape shape) {
    ActorRef<Add> ada = durable("wallet", shape.wallet());
    assertEquals(1, ada.ask(GOOD));
    var bad = ada.askAsync(BAD);
    assertEquals(2, ada.ask(GOOD));
    system.await("the bad ask has failed", bad::isCompletedExceptionally);
    var failure = assertInstanceOf(TargetStoppedException.class, bad.exceptionNow());
    assertInstanceOf(NumberFormatException.class, failure.getCause());
    assertEquals(1, system.counters().crashes());
    assertEquals(1, system.counters().restarts());
  }

  @ParameterizedTest
  @CsvSource({"ask", "send", "await"})
  @Tag("S-18")
  void callAfterTheResumeDoesNotStoreAHalfChange(String call) {
    ActorRef<Add> audit =
        system.spawn(Actor.handler(Add.class, () -> (add, ctx) -> ctx.reply(add, 0)));
    Actor<Add> auditing =
        (mailbox, ctx) -> {
          var wallet = new Wallet();
          wallet.init(ctx);
          for (Add add : mailbox) {
            try {
              wallet.handle(add, ctx);
            } catch (NumberFormatException _) {
              switch (call) {
                case "ask" -> assertEquals(0, audit.ask(GOOD));
                case "send" -> audit.send(GOOD);
                default -> {
                  boolean _ = audit.awaitTermination(Duration.ZERO);
                }
              }
            }
          }
        };
    ActorRef<Add> ada = durable("wallet", auditing);
    assertEquals(1, ada.ask(GOOD));
    assertThrows(TargetStoppedException.class, () -> ada.ask(BAD));
    assertEquals(2, ada.ask(GOOD));
  }

  @Test
  @Tag("S-18")
  void supervisionNeitherLimitsNorEscalatesTheRestarts() {
    ActorRef<Add> ada =
        durable("wallet", Shape.FOR.wallet().supervised(Restart.upTo(1).thenEscalate()));
    for (int i = 1; i <= 5; i++) {
      assertThrows(TargetStoppedException.class, () -> ada.ask(BAD));
      assertEquals(i, ada.ask(GOOD));
    }
    assertEquals(5, system.counters().restarts());
  }

  @Test
  @Tag("S-18")
  void crashOutsideOfTheTryBlockStillFollowsTheSupervision() {
    var runs = new AtomicInteger();
    Actor<Add> failsAtItsSecondStart =
        (mailbox, ctx) -> {
          if (runs.incrementAndGet() == 2) {
            throw new IllegalStateException("no database");
          }
          Shape.FOR.wallet().run(mailbox, ctx);
        };
    ActorRef<Add> ada = durable("wallet", failsAtItsSecondStart);
    ada.send(BAD);
    system.awaitStopped(ada);
    assertEquals(2, runs.get());
  }

  @ParameterizedTest
  @EnumSource(names = {"FOR", "TAKE", "SELECTOR"})
  @Tag("S-18")
  void storedMessageThatKeepsFailingIsParked(Shape shape) {
    ActorRef<Add> ada = durable("wallet", shape.wallet());
    sendStored(ada, BAD);
    system.advanceThrough(Duration.ofHours(1));
    assertEquals(1, system.parkedWork().count());
    assertEquals(1, ada.ask(GOOD));
  }

  /// Compares the delays with those of a handler under `Supervision.resume()`.
  @ParameterizedTest(name = "{0}: {1} good asks before each bad {2}")
  @CsvSource({
    "FOR, 0, ask",
    "FOR, 1, ask",
    "FOR, 0, send",
    "FOR, 1, send",
    "FOR, 9, stored",
    "FOR, 10, stored",
    "TAKE, 0, ask",
    "TAKE, 1, send",
    "TAKE, 9, stored",
    "TAKE, 10, stored"
  })
  @Tag("S-18")
  void loopHasTheBackoffOfAHandlerThatResumes(Shape shape, int goodAsks, String how) {
    Actor<Add> handler =
        Actor.<Add>handler(() -> (add, ctx) -> ctx.reply(add, Integer.parseInt(add.cents())))
            .supervised(Supervision.resume());
    assertEquals(
        secondRestartWaits(durable("handler", handler), goodAsks, how),
        secondRestartWaits(durable("loop", shape.wallet()), goodAsks, how));
  }

  private boolean secondRestartWaits(ActorRef<Add> actor, int goodAsks, String how) {
    actor.send(BAD);
    for (int i = 0; i < goodAsks; i++) {
      int _ = actor.ask(GOOD);
    }
    switch (how) {
      case "ask" -> assertThrows(TargetStoppedException.class, () -> actor.ask(BAD));
      case "send" -> actor.send(BAD);
      default ->
          durable(
                  "to-" + (actor.path().contains("loop") ? "loop" : "handler"),
                  Actor.handler(() -> (add, _) -> actor.send(add)))
              .send(BAD);
    }
    system.await("the second restart", () -> delaysOf(actor).size() >= 2);
    return delaysOf(actor).get(1).isPositive();
  }

  private List<Duration> delaysOf(ActorRef<Add> actor) {
    return restarts.all().stream()
        .filter(restart -> restart.ref().equals(actor))
        .map(SystemEvent.Restarting::delay)
        .toList();
  }
}
