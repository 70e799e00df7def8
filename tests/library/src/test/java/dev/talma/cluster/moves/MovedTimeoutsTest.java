package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.otp.CallResult;
import dev.talma.otp.CastResult;
import dev.talma.otp.Event;
import dev.talma.otp.GenServer;
import dev.talma.otp.GenStateMachine;
import dev.talma.otp.InitResult;
import dev.talma.otp.MachineInit;
import dev.talma.otp.StateAndData;
import dev.talma.otp.Transition;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Servers and machines that move while their timeouts run.
class MovedTimeoutsTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration HALF = Duration.ofSeconds(30);

  sealed interface Seat {}

  /// The reply is the state of the machine.
  record Do(String what) implements Seat, Request<Seat, String> {}

  record Note(String text) implements Seat {}

  private enum Name {
    EXPIRY
  }

  private record Stranger(Runnable callback) {}

  private final List<String> seen = new CopyOnWriteArrayList<>();

  final class Machine extends GenStateMachine<Seat, String, Integer> {
    @Override
    protected MachineInit<String, Integer> init() {
      return ok("free", 0, timeout("start", MINUTE, 1));
    }

    @Override
    protected Transition<String, Integer> handleEvent(
        Event<Seat> event, String state, Integer data) {
      return switch (event) {
        case Event.Call<Seat>(Do call) -> handle(call, state);
        case Event.StateTimeout<Seat>(Object content) -> see("state " + content);
        case Event.EventTimeout<Seat>(Object content) -> see("event " + content);
        case Event.Timeout<Seat>(_, ReplyTo<?> asker) -> see("asker " + asker.isOpen());
        case Event.Timeout<Seat> _ when state.equals("busy") -> keepStateAndData(postpone());
        case Event.Timeout<Seat>(Object name, Object content) -> see(name + " " + content);
        default -> unexpected(event);
      };
    }

    private Transition<String, Integer> handle(Do call, String state) {
      var reply = reply(call, state);
      return switch (call.what()) {
        case "hold" ->
            nextState(
                "held",
                stateTimeout(MINUTE, new Note("late")),
                timeout(Name.EXPIRY, MINUTE, "a b:ü"),
                timeout(7L, MINUTE),
                reply);
        case "listen" -> keepStateAndData(eventTimeout(MINUTE.minusSeconds(1), Name.EXPIRY), reply);
        case "wait" -> keepStateAndData(timeout("asker", HALF, ctx().deferReply(call)));
        case "stray" -> nextState("lost", reply, stateTimeout(MINUTE, new Stranger(() -> {})));
        case "read" -> keepStateAndData(reply);
        default -> nextState(call.what(), reply);
      };
    }

    private Transition<String, Integer> see(String line) {
      seen.add(line);
      return keepStateAndData();
    }
  }

  final class Session extends GenServer<Seat, Integer> {
    @Override
    protected InitResult<Integer> init() {
      return ok(0, timeout(Duration.ofDays(1)));
    }

    @Override
    protected CallResult<Integer> handleCall(Request<Seat, ?> request, Integer uses) {
      return reply((Do) request, "used", uses + 1, timeout(MINUTE));
    }

    @Override
    protected CastResult<Integer> handleTimeout(Integer uses) {
      seen.add("idle " + uses);
      return noReply(uses);
    }
  }

  private final ActorType<Seat> seats =
      ActorType.of("seat", Seat.class, () -> GenServer.actor(Machine::new))
          .withGenericState(StateAndData.class, String.class, Integer.class)
          .withRole("worker");
  private final ActorType<Seat> sessions =
      ActorType.of("session", Seat.class, () -> GenServer.actor(Session::new))
          .withState(Integer.class)
          .withRole("worker");

  private static final Set<String> ALL =
      Set.of(
          "state Note[text=late]", "EXPIRY a b:ü", "7 PT1M", "start 1", "event EXPIRY", "idle 1");

  private static TestSystem system() {
    return TestSystem.create(
        "seats", s -> s.withVirtualTime().withSystem(it -> it.withStore(new MemoryStore())));
  }

  private static ActorRef<Seat> moving(ActorSystem system, ActorType<Seat> type) {
    return system.actor(TestActors.moving(type), "1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("C-73")
  void timeoutsKeepTheirTimesNamesAndContentsAtTrialMoves(boolean isSessionDurable) {
    try (var system = system()) {
      ActorRef<Seat> seat = moving(system, seats);
      moving(system, isSessionDurable ? sessions.durable() : sessions).ask(new Do("use"));
      seat.ask(new Do("hold"));
      seat.ask(new Do("listen"));
      system.advance(MINUTE.minusSeconds(2));
      assertEquals(List.of(), seen);
      system.advance(Duration.ofSeconds(2));
      assertEquals(ALL, Set.copyOf(seen));
      assertEquals(ALL.size(), seen.size());
    }
  }

  @Test
  @Tag("C-73")
  void changeOfTheStateCancelsAMovedTimeoutAndAPostponedOneComesAgain() {
    try (var system = system()) {
      ActorRef<Seat> seat = moving(system, seats);
      seat.ask(new Do("hold"));
      system.advance(HALF);
      seat.ask(new Do("busy"));
      system.advance(HALF);
      seat.ask(new Do("read"));
      assertEquals(List.of(), seen);
      seat.ask(new Do("paid"));
      system.settle();
      assertEquals(Set.of("EXPIRY a b:ü", "7 PT1M", "start 1"), Set.copyOf(seen));
    }
  }

  @Test
  @Tag("long")
  @Tag("C-73")
  void timeoutsKeepTheirRemainingTimesBetweenNodes() {
    try (var cluster = new Deploys(1, List.of(seats, sessions))) {
      ActorRef<Seat> seat = cluster.caller().actor(seats, "1");
      ActorRef<Seat> session = cluster.caller().actor(sessions, "1");
      session.ask(new Do("use"));
      seat.ask(new Do("hold"));
      var waiting = seat.askAsync(new Do("wait"), Duration.ofDays(1));
      seat.ask(new Do("listen"));
      cluster.time.advance(Duration.ofSeconds(20));
      cluster.roll();
      Await.until("the move has failed the deferred reply", waiting::isCompletedExceptionally);
      assertEquals("held", seat.ask(new Do("read")));
      assertEquals(List.of(), seen);
      cluster.time.advance(Duration.ofSeconds(10));
      Await.until("the timeout of the asker", () -> seen.equals(List.of("asker false")));
      cluster.time.advance(HALF);
      var expected = List.of("state Note[text=late]", "EXPIRY a b:ü", "7 PT1M", "start 1");
      Await.until("the machine's timeouts", () -> seen.containsAll(expected));
      // No message can show that the session has its timeout again, because it would renew that
      // timeout.
      Await.until(
          "the session's timeout, long before that of its init",
          () -> {
            cluster.time.advance(Duration.ofSeconds(1));
            return seen.contains("idle 1");
          });
    }
  }

  @Test
  @Tag("C-73")
  void transitionWithATimeoutThatCannotMoveFailsAndKeepsTheMachine() {
    try (var _ = new LoggedErrors(Level.ERROR);
        var cluster = new Deploys(1, List.of(seats))) {
      ActorRef<Seat> seat = cluster.caller().actor(seats, "1");
      seat.ask(new Do("hold"));
      var failure = assertThrows(AskException.class, () -> seat.ask(new Do("stray")));
      assertTrue(failure.toString().contains("Stranger as its content"), failure::toString);
      assertEquals("held", seat.ask(new Do("read")));
      cluster.time.advance(MINUTE);
      Await.until("the former timeout", () -> seen.contains("state Note[text=late]"));
    }
  }
}
