package dev.talma.durable.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Rejection;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.Stash;
import dev.talma.Supervision;
import dev.talma.TargetStoppedException;
import dev.talma.otp.Event;
import dev.talma.otp.GenStateMachine;
import dev.talma.otp.MachineInit;
import dev.talma.otp.StateAndData;
import dev.talma.otp.Transition;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The edges of a thrown rejection in a durable actor. The test of paths has the usual cases.
class RejectionTest {
  @Rejection
  static class No extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  static final class NotFound extends No {
    private static final long serialVersionUID = 1L;
  }

  record Do(String what) implements Request<Do, Integer> {}

  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final List<String> seen = new CopyOnWriteArrayList<>();
  private final CountDownLatch blocked = new CountDownLatch(1);
  private Cancellable expiry;
  private TestSystem system;
  private ActorRef<Do> actor;
  private ActorRef<String> other;
  private Consumer<Context<Do>> init = _ -> {};
  private Consumer<Context<Do>> cleanUp = _ -> {};

  /// Keeps its balance in a field, which a rejected message has already raised.
  private final class Wallet implements Handler<Do> {
    private int balance;

    @Override
    public void init(Context<Do> ctx) {
      balance = ctx.saved(Integer.class).orElse(0);
      init.accept(ctx);
    }

    @Override
    public void handle(Do message, Context<Do> ctx) throws InterruptedException {
      switch (message.what) {
        case "add" -> ctx.save(++balance);
        case "monitor" -> ctx.monitor(other, _ -> new Do("down"));
        case "child" -> ctx.spawn(Actor.<String>handler(() -> (_, _) -> {}));
        case "timer" -> ctx.schedule(new Do("tick"), MINUTE);
        case "defer" -> {
          var _ = ctx.deferReply(message);
          return;
        }
        case "cancel" -> expiry.cancel();
        case "key" -> ctx.timers().start("key", new Do("stashed"), MINUTE);
        case "stashed" -> {
          if (seen.isEmpty()) {
            Stash.of(ctx, 1).stash();
          }
          seen.add("stashed");
          return;
        }
        case "block" -> blocked.await();
        case "remind" -> ctx.remind("later", MINUTE, new Do("no"));
        case "send" -> ctx.self().send(new Do("no"));
        case "tick" -> seen.add("tick");
        case "commit" -> {
          ctx.save(++balance);
          ctx.stored();
          throw new NotFound();
        }
        case "forward" -> {
          ctx.forward(new Do("read"), ctx.self());
          throw new NotFound();
        }
        case "wrapped" -> throw new IllegalStateException(new NotFound());
        case "no", "stop", "crash" -> {
          ctx.save(++balance);
          other.send("receipt");
          if (message.what.equals("stop")) {
            ctx.stopNow();
          }
          throw message.what.equals("crash") ? new ArithmeticException() : new NotFound();
        }
        default -> {}
      }
      ctx.reply(message, balance);
    }

    @Override
    public void terminate(ExitReason reason, Context<Do> ctx) {
      cleanUp.accept(ctx);
      if (!(reason instanceof ExitReason.Crashed)) {
        ctx.save(balance);
      }
    }
  }

  private void start(String style) {
    Actor<Do> handler = Actor.handler(Do.class, Wallet::new);
    Actor<Do> code =
        style.equals("handler")
            ? handler.supervised(Supervision.resume())
            : Actor.of(Do.class, (mailbox, ctx) -> handler.run(mailbox, ctx));
    start(ActorType.of("wallet", Do.class, () -> code).withState(Integer.class));
  }

  private void start(ActorType<Do> type) {
    ActorType<Do> durable = type.durable();
    system =
        TestSystem.create(
            "test",
            test ->
                test.withVirtualTime()
                    .withSystem(s -> s.withStore(new MemoryStore()).withTypes(durable)));
    other = system.spawn(Actor.<String>handler(() -> (message, _) -> seen.add(message)));
    actor = system.actor(durable, "a");
  }

  @AfterEach
  void close() {
    system.close();
  }

  private int ask(String what) {
    return actor.ask(new Do(what));
  }

  private void assertRejected(String what) {
    var failed = assertThrows(RequestFailedException.class, () -> ask(what));
    assertInstanceOf(NotFound.class, failed.getCause());
    system.settle();
  }

  @ParameterizedTest
  @ValueSource(strings = {"handler", "handler in a loop"})
  @Tag("DU-66")
  void actorBeginsAgainWithoutACrashOrALogLine(String style) {
    init = ctx -> ctx.onRestore(Integer.class, (Integer state) -> restored(state));
    start(style);
    try (var log = new LoggedErrors(Level.INFO)) {
      assertEquals(1, ask("add"));
      assertRejected("no");
      assertRejected("no");
      assertEquals(2, ask("add"));
      assertEquals(List.of(), log.all("wallet"));
    }
    assertEquals(List.of("restored 1", "restored 1"), seen);
    assertEquals(0, system.counters().restarts());
  }

  private int restored(int state) {
    seen.add("restored " + state);
    return state;
  }

  @Test
  @Tag("DU-66")
  void crashOfAHandlerInALoopSendsNothing() {
    start("handler in a loop");
    assertThrows(TargetStoppedException.class, () -> ask("crash"));
    var _ = system.crashes().expect(ArithmeticException.class);
    system.settle();
    assertEquals(0, ask("read"));
    assertEquals(List.of(), seen);
  }

  @ParameterizedTest
  @ValueSource(strings = {"no", "stop"})
  @Tag("DU-66")
  void cleanUpAfterARejectionStoresAndSendsNothing(String what) {
    cleanUp = _ -> other.send("flush");
    start("handler");
    assertRejected(what);
    assertEquals(0, ask("read"));
    assertEquals(List.of(), seen);
  }

  @ParameterizedTest
  @CsvSource({
    "monitor, a monitor",
    "child, a child",
    "timer, a timer without a key",
    "defer, a deferred reply"
  })
  @Tag("DU-66")
  void lossOfWhatAMessageHasSetUpIsACrash(String what, String loss) {
    init = ctx -> ctx.timers().start("key", new Do("tick"), MINUTE.dividedBy(2));
    start("handler");
    var _ = actor.askAsync(new Do(what));
    assertRejected("no");
    system.advanceThrough(MINUTE.dividedBy(2));
    assertEquals(List.of("tick"), seen);
    Throwable crash = system.crashes().expect(IllegalStateException.class).cause();
    assertTrue(crash.getMessage().contains("it loses " + loss + "."), crash::getMessage);
  }

  @ParameterizedTest
  @ValueSource(strings = {"monitor", "timer"})
  @Tag("DU-66")
  void restoreHookAnswersForMonitorsAndTimers(String what) {
    init = ctx -> ctx.onRestore(Integer.class, (Integer state) -> state);
    start("handler");
    ask(what);
    assertRejected("no");
    system.crashes().expectNone();
  }

  @Test
  @Tag("DU-66")
  void whatTheInitializationCodeSetsUpIsNoLoss() {
    init =
        ctx -> {
          ctx.monitor(other, _ -> new Do("down"));
          var _ = ctx.spawn(Actor.<String>handler(() -> (_, _) -> {}));
          var _ = ctx.schedule(new Do("tick"), MINUTE);
        };
    start("handler");
    ask("timer");
    assertRejected("no");
    assertRejected("no");
    system.crashes().expectNone();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("DU-66")
  void rejectionsPostponeNoTimerOfTheInitializationCode(boolean hasKey) {
    init =
        ctx -> {
          if (hasKey) {
            ctx.timers().startAtFixedRate("flush", new Do("tick"), MINUTE);
          } else {
            var _ = ctx.scheduleEvery(new Do("tick"), MINUTE);
          }
        };
    start("handler");
    for (int i = 0; i < 5; i++) {
      assertRejected("no");
      system.advanceThrough(Duration.ofSeconds(25));
    }
    assertEquals(List.of("tick", "tick"), seen);
  }

  @Test
  @Tag("DU-66")
  void cancelledTimerWithoutAKeyDoesNotComeBack() {
    init = ctx -> expiry = ctx.schedule(new Do("tick"), MINUTE);
    start("handler");
    ask("cancel");
    assertRejected("no");
    assertRejected("no");
    system.advanceThrough(MINUTE.multipliedBy(2));
    assertEquals(List.of(), seen);
  }

  @Test
  @Tag("DU-66")
  void messageOfATimerOnHoldIsKept() {
    start("handler");
    ask("key");
    system.advanceThrough(MINUTE);
    assertRejected("no");
    assertEquals(List.of("stashed", "stashed"), seen);
  }

  @ParameterizedTest
  @ValueSource(strings = {"handler", "handler in a loop"})
  @Tag("DU-66")
  void actorThatWasAskedToStopStillHandlesItsBacklog(String style) {
    var self = new CompletableFuture<ActorRef<Do>>();
    init = ctx -> self.complete(ctx.self());
    start(style);
    actor.send(new Do("block"));
    actor.send(new Do("no"));
    var added = actor.askAsync(new Do("add"));
    var end = actor.onExit();
    self.join().stop();
    blocked.countDown();
    assertEquals(1, added.join());
    assertFalse(end.join() instanceof ExitReason.Crashed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"commit", "forward", "wrapped"})
  @Tag("DU-66")
  void rejectionThatCannotBeTheWholeAnswerIsACrash(String what) {
    start("handler");
    assertThrows(TargetStoppedException.class, () -> ask(what));
    var _ = system.crashes().expect(actor);
  }

  @ParameterizedTest
  @ValueSource(strings = {"send", "remind"})
  @Tag("DU-66")
  void storedWorkIsParkedAtOnceAndWhole(String what) {
    start("handler");
    ask(what);
    system.advanceThrough(MINUTE);
    var parked = system.parkedWork().list(10);
    assertEquals(1, parked.size());
    assertFalse(parked.getFirst().isPartlyDone());
    assertTrue(parked.getFirst().error().contains("NotFound"), parked.getFirst()::error);
    assertEquals(0, ask("read"));
    assertEquals(List.of(), seen);
  }

  @Test
  @Tag("DU-66")
  void messageWithoutAnAskerGivesOneWarning() {
    start("handler");
    try (var log = new LoggedErrors(Level.WARN)) {
      actor.send(new Do("no"));
      assertEquals(0, ask("read"));
      assertEquals(1, log.all("nobody waits for an answer").size());
    }
  }

  /// The request "pay" leaves the state "held", and its first inserted event rejects.
  private final class Seat extends GenStateMachine<Do, String, Integer> {
    @Override
    protected MachineInit<String, Integer> init() {
      return ok("held", 0, eventTimeout(MINUTE, "idle"));
    }

    @Override
    protected Transition<String, Integer> handleEvent(Event<Do> event, String state, Integer data) {
      return switch (event) {
        case Event.Call<Do>(Do pay) ->
            nextState(
                "sold",
                reply(pay, 1),
                eventTimeout(Duration.ofSeconds(1), "thanks"),
                timeout("ship", Duration.ZERO, "ship"),
                nextEvent(new Do("check")),
                nextEvent(new Do("book")));
        case Event.Internal<Do>(Do it) when it.what.equals("check") -> throw new NotFound();
        default -> {
          seen.add(state + " " + event);
          yield keepStateAndData();
        }
      };
    }
  }

  @Test
  @Tag("DU-66")
  void rollbackOfAMachineTakesBackItsEventsAndTimeouts() {
    start(
        ActorType.of("seat", Do.class, () -> GenStateMachine.actor(Seat::new))
            .withGenericState(StateAndData.class, String.class, Integer.class));
    assertRejected("pay");
    system.advanceThrough(MINUTE.minusSeconds(1));
    assertEquals(List.of(), seen);
    system.advanceThrough(Duration.ofSeconds(1));
    assertEquals(List.of("held " + new Event.EventTimeout<Do>("idle")), seen);
  }

  /// Postpones payouts until it is "open". It rejects a check, and each payout while it is "frozen".
  private static final class Payouts extends GenStateMachine<Do, String, Integer> {
    @Override
    protected MachineInit<String, Integer> init() {
      return ok("shut", 0);
    }

    @Override
    protected Transition<String, Integer> handleEvent(Event<Do> event, String state, Integer paid) {
      return switch (event) {
        case Event.Call<Do>(Do it) ->
            switch (it.what) {
              case "pay" -> keepStateAndData(reply(it, paid), nextEvent(new Do("payout")));
              case "pay and check" ->
                  keepStateAndData(
                      reply(it, paid), nextEvent(new Do("payout")), nextEvent(new Do("check")));
              case "read" -> keepStateAndData(reply(it, paid));
              default -> nextState(it.what, reply(it, paid));
            };
        case Event.Internal<Do>(Do it) when it.what.equals("check") || state.equals("frozen") ->
            throw new NotFound();
        default -> state.equals("shut") ? keepStateAndData(postpone()) : keepState(paid + 100);
      };
    }
  }

  @Test
  @Tag("DU-66")
  void rollbackOfAMachineLeavesItsPostponedEventsAsTheyWere() {
    start(
        ActorType.of("payouts", Do.class, () -> GenStateMachine.actor(Payouts::new))
            .withGenericState(StateAndData.class, String.class, Integer.class));
    assertRejected("pay and check");
    ask("open");
    assertEquals(0, ask("read"));

    ask("shut");
    ask("pay");
    assertRejected("frozen");
    ask("open");
    assertEquals(100, ask("read"));
  }
}
