package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.ExitReason;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.otp.Event;
import dev.talma.otp.GenStateMachine;
import dev.talma.otp.MachineInit;
import dev.talma.otp.StateAndData;
import dev.talma.otp.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// The timeouts of a durable state machine survive a restart.
@ParameterizedClass
@MethodSource("setups")
class StoredTimeoutsTest extends DataTestBase {
  private static final Duration HOLD = Duration.ofMinutes(10);

  enum Phase {
    FREE,
    HELD,
    PAID
  }

  enum Step implements Request<Step, String> {
    SHOW,
    HOLD,
    HOLD_WITH_NAMES,
    UPDATE,
    PAY,
    STOP,
    AWAIT,
    HOLD_WITH_RECORDS,
    UNSTORABLE
  }

  record Row(int number) {}

  enum Start {
    NOTHING,
    INIT,
    ENTER
  }

  /// The timeouts that have come, each with its minute.
  private final Queue<String> events = new ConcurrentLinkedQueue<>();

  private Start setsAtStart = Start.NOTHING;
  private final AtomicInteger starts = new AtomicInteger();
  private final AtomicInteger postponed = new AtomicInteger();
  private final AtomicInteger runOfLastEvent = new AtomicInteger();
  private boolean postpones;
  private boolean paysInHook;
  private Instant begin;
  private ActorType<Step> seats;

  private final class Seat extends GenStateMachine<Step, Phase, Integer> {
    private int run;

    @Override
    protected boolean stateEnter() {
      return setsAtStart == Start.ENTER;
    }

    @Override
    protected MachineInit<Phase, Integer> init() {
      run = starts.incrementAndGet();
      if (paysInHook) {
        ctx()
            .<StateAndData<Phase, Integer>>onRestore(
                StateAndData.class, _ -> new StateAndData<>(Phase.PAID, 0));
      }
      return setsAtStart == Start.INIT ? ok(Phase.FREE, 0, stateTimeout(HOLD)) : ok(Phase.FREE, 0);
    }

    @Override
    @SuppressWarnings("unchecked") // the content of AWAIT
    protected Transition<Phase, Integer> handleEvent(Event<Step> event, Phase phase, Integer data) {
      switch (event) {
        case Event.Call<Step>(Step step) -> {
          return call(step, phase);
        }
        case Event.Enter<Step> _ -> {
          return keepStateAndData(stateTimeout(HOLD));
        }
        case Event.Timeout<Step> _ when postpones && phase == Phase.HELD -> {
          postponed.incrementAndGet();
          return keepStateAndData(postpone());
        }
        case Event.StateTimeout<Step>(ReplyTo<?> asker) -> ((ReplyTo<String>) asker).reply("late");
        case Event.StateTimeout<Step>(Object content) -> note(phase + "=" + content);
        case Event.Timeout<Step>(Object name, Object content) ->
            note(name.getClass().getSimpleName() + " " + name + "=" + content);
        default -> note(event.toString());
      }
      return keepStateAndData();
    }

    private Transition<Phase, Integer> call(Step step, Phase phase) {
      if (step == Step.AWAIT) {
        return keepStateAndData(stateTimeout(Duration.ofSeconds(1), ctx().deferReply(step)));
      }
      ctx().reply(step, phase + " " + ctx().reminders());
      return switch (step) {
        case SHOW, AWAIT -> keepStateAndData();
        case HOLD -> nextState(Phase.HELD, stateTimeout(HOLD));
        case HOLD_WITH_NAMES ->
            nextState(
                Phase.HELD,
                timeout("7", HOLD, "a \"b\" + ü"),
                timeout(7L, HOLD.plusMinutes(2), Step.PAY),
                timeout(Phase.FREE, HOLD.plusMinutes(4), 5),
                timeout("off", HOLD));
        case HOLD_WITH_RECORDS ->
            nextState(Phase.HELD, timeout(new Row(1), HOLD, new Row(2)), timeout(new Row(3), HOLD));
        case UPDATE -> keepStateAndData(updateStateTimeout("new"));
        case PAY -> nextState(Phase.PAID, cancelTimeout("off"), cancelTimeout(new Row(3)));
        case STOP -> stop(ExitReason.normal());
        case UNSTORABLE -> nextState(Phase.HELD, stateTimeout(HOLD, Thread.State.class));
      };
    }

    private void note(String event) {
      runOfLastEvent.set(run);
      events.add(
          event
              + " at "
              + Duration.between(begin, ctx().dueTime().orElse(time.now()))
                  .plusSeconds(30)
                  .toMinutes());
    }
  }

  @BeforeEach
  void declareSeats() {
    seats =
        ActorType.of("seat", Step.class, () -> GenStateMachine.actor(Seat::new))
            .withGenericState(StateAndData.class, Phase.class, Integer.class)
            .durable();
    types = List.of(seats);
    var _ = system();
    begin = time.now();
  }

  private String ask(Step step) {
    return system().actor(seats, "1").ask(step);
  }

  private void restartAfterFourMinutes() {
    crash();
    time.advance(Duration.ofMinutes(4));
    var _ = system();
  }

  /// Moves the clock beyond all due times, and checks that no other timeout comes.
  private void assertEvents(String... expected) {
    time.advance(Duration.ofMinutes(11));
    clock()
        .jumpUntil(
            Duration.ofMinutes(1), () -> assertEquals(List.of(expected), List.copyOf(events)));
    var _ = ask(Step.SHOW); // a due reminder comes before a message that starts its actor
    assertEquals(List.of(expected), List.copyOf(events));
  }

  @Test
  @Tag("DU-64")
  void stateTimeoutComesAtItsTimeWithoutAMessage() {
    var _ = ask(Step.HOLD);
    assertEquals("HELD []", ask(Step.SHOW));
    restartAfterFourMinutes();
    assertEvents("HELD=PT10M at 10");
  }

  @Test
  @Tag("DU-64")
  void namedTimeoutsKeepTheirNamesAndContentsThroughAChangeOfTheState() {
    var _ = ask(Step.HOLD_WITH_NAMES);
    restartAfterFourMinutes();
    var _ = ask(Step.PAY);
    assertEvents("String 7=a \"b\" + ü at 10", "Long 7=PAY at 12", "Phase FREE=5 at 14");
  }

  @Test
  @Tag("DU-64")
  void recordsAreNamesAndContents() {
    var _ = ask(Step.HOLD_WITH_RECORDS);
    restartAfterFourMinutes();
    var _ = ask(Step.PAY);
    assertEvents("Row Row[number=1]=Row[number=2] at 10");
  }

  @Test
  @Tag("DU-64")
  void updateKeepsTheTime() {
    var _ = ask(Step.HOLD);
    restartAfterFourMinutes();
    var _ = ask(Step.UPDATE);
    assertEvents("HELD=new at 10");
  }

  @ParameterizedTest
  @EnumSource(names = {"PAY", "STOP"})
  @Tag("DU-64")
  void changeOfTheStateOrAStopEndsTheTimeout(Step end) {
    var _ = ask(Step.HOLD);
    restartAfterFourMinutes();
    var _ = ask(end);
    assertEvents();
  }

  @Test
  @Tag("DU-64")
  void stateTimeoutNeverComesInAnotherState() {
    var _ = ask(Step.HOLD);
    paysInHook = true;
    restartAfterFourMinutes();
    assertEquals("PAID []", ask(Step.SHOW));
    assertEvents();
  }

  @ParameterizedTest
  @EnumSource(names = {"INIT", "ENTER"})
  @Tag("DU-64")
  void startDoesNotPostponeATimeoutThatItSetsAgain(Start start) {
    setsAtStart = start;
    var _ = ask(Step.SHOW);
    restartAfterFourMinutes();
    var _ = ask(Step.SHOW);
    assertEvents("FREE=PT10M at 10");
  }

  @Test
  @Tag("DU-64")
  void startDoesNotPostponeTheTimeoutOfAConstantInitialState() {
    seats = seats.withConstantInitialState();
    types = List.of(seats);
    crash();
    setsAtStart = Start.INIT;
    var _ = ask(Step.SHOW);
    restartAfterFourMinutes();
    assertEvents("FREE=PT10M at 10");
  }

  @Test
  @Tag("DU-64")
  void idleMachineIsPassivatedAndItsTimeoutLoadsItAgain() {
    seats = seats.withIdleTimeout(Duration.ofMinutes(1));
    types = List.of(seats);
    crash();
    var _ = ask(Step.HOLD);
    clock().jumpUntil(Duration.ofMinutes(1), () -> assertEquals(1, events.size()));
    assertEquals(2, runOfLastEvent.get());
  }

  @Test
  @Tag("DU-64")
  void machineWithAPostponedEventIsNotPassivated() {
    seats = seats.withIdleTimeout(Duration.ofMinutes(1));
    types = List.of(seats);
    crash();
    postpones = true;
    var _ = ask(Step.HOLD_WITH_NAMES);
    clock().jumpUntil(Duration.ofMinutes(1), () -> assertEquals(4, postponed.get()));
    Instant later = time.now().plus(Duration.ofMinutes(5));
    clock().jumpUntil(Duration.ofMinutes(1), () -> assertTrue(time.now().isAfter(later)));
    var _ = ask(Step.PAY);
    var _ = ask(Step.SHOW);
    assertEquals(4, events.size(), events::toString);
  }

  @Test
  @Tag("DU-64")
  void postponedTimeoutComesAgainAlthoughItsNameIsCancelled() {
    postpones = true;
    var _ = ask(Step.HOLD_WITH_NAMES);
    time.advance(Duration.ofMinutes(10));
    clock().jumpUntil(Duration.ofSeconds(10), () -> assertEquals(2, postponed.get()));
    var _ = ask(Step.PAY);
    var _ = ask(Step.SHOW);
    assertContains("String off=", events);
  }

  @Test
  @Tag("DU-64")
  void initDoesNotEndTheTimeoutOfALaterState() {
    setsAtStart = Start.INIT;
    var _ = ask(Step.HOLD);
    restartAfterFourMinutes();
    assertEvents("HELD=PT10M at 10");
  }

  @Test
  @Tag("DU-64")
  void timeoutOfADeferredReplyStaysInMemory() {
    var reply = system().actor(seats, "1").askAsync(Step.AWAIT);
    clock().advanceUntil(ClockDriver.MAX_STEP, () -> assertEquals("late", reply.getNow("none")));
  }

  @Test
  @Tag("DU-64")
  void contentThatCannotBeStoredFailsTheTransition() {
    assertContains(
        "cannot store a timeout whose content is a java.lang.Class",
        assertThrows(AskException.class, () -> ask(Step.UNSTORABLE)));
    crash();
    assertEquals("FREE []", ask(Step.SHOW));
  }
}
