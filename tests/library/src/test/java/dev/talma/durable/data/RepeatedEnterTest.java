package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.ActorType;
import dev.talma.ExitReason;
import dev.talma.Rejection;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.durable.Retries;
import dev.talma.otp.Action;
import dev.talma.otp.Event;
import dev.talma.otp.GenStateMachine;
import dev.talma.otp.MachineInit;
import dev.talma.otp.StateAndData;
import dev.talma.otp.Transition;
import dev.talma.store.Stores;
import dev.talma.testkit.TestSystem;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// An invoice enters a state, and sets the timeout for its letter. Each `load` starts a new system, and runs
/// it until that timeout would have come.
class RepeatedEnterTest {
  private static final Duration LETTER = Duration.ofSeconds(20);
  private static final Duration RUN = Duration.ofSeconds(30);
  private static final String OPEN = "open \"ü\" {}";

  enum Step implements Request<Step, String> {
    SHOW,
    CANCEL,
    REPEAT,
    ESCALATE,
    ESCALATE_AND_FAIL,
    CRASH
  }

  /// What the machine does when the timeout for its letter comes.
  enum AtLetter {
    NOTHING,
    COUNT,
    REJECT,
    CRASH,
    STOP,
    STOP_NOW,
    STOP_LATER
  }

  @Rejection
  static final class NoAddress extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  @TempDir Path folder;

  private final List<String> letters = new CopyOnWriteArrayList<>();
  private final AtomicBoolean failsToEnter = new AtomicBoolean();
  private Instant now = Instant.EPOCH;
  private volatile AtLetter atLetter = AtLetter.NOTHING;
  private volatile Duration delay = LETTER;
  private final AtomicBoolean failsToSend = new AtomicBoolean();
  private final List<Instant> polls = new CopyOnWriteArrayList<>();
  private volatile boolean hasPoll;
  private volatile Duration pollDelay = Duration.ofSeconds(10);
  private volatile boolean hasExpiry;
  private volatile boolean hasFurtherActions;
  private UnaryOperator<ActorType<Step>> options = it -> it;

  private final class Invoice extends GenStateMachine<Step, String, Integer> {
    @Override
    protected boolean stateEnter() {
      return true;
    }

    @Override
    protected MachineInit<String, Integer> init() {
      return ok(OPEN, 0);
    }

    @Override
    protected Transition<String, Integer> handleEvent(Event<Step> event, String state, Integer n) {
      return switch (event) {
        case Event.Enter<Step> _ -> enter();
        case Event.Timeout<Step>(Object name, _) when name.equals("letter") -> letter(state, n);
        case Event.StateTimeout<Step> _ -> {
          polls.add(ctx().system().settings().timeSource().now());
          yield keepStateAndData(); // the answer, which would repeat the state, never comes
        }
        case Event.Call<Step>(Step step) -> keepStateAndData(reply(step, state));
        case Event.Info<Step>(Step step) ->
            switch (step) {
              case SHOW -> keepStateAndData();
              case CANCEL -> keepStateAndData(cancelTimeout("letter"));
              case REPEAT -> repeatStateAndData();
              case ESCALATE, ESCALATE_AND_FAIL -> {
                failsToEnter.set(step == Step.ESCALATE_AND_FAIL);
                yield nextState("late");
              }
              case CRASH -> throw new IllegalStateException("a bad message");
            };
        default -> throw new AssertionError(event);
      };
    }

    private Transition<String, Integer> enter() {
      if (failsToEnter.getAndSet(false)) {
        ctx().stored();
        throw new IllegalStateException("the warehouse does not answer");
      }
      List<Action> actions = new ArrayList<>(List.of(timeout("letter", delay)));
      if (hasPoll) {
        actions.add(stateTimeout(pollDelay));
      }
      if (hasExpiry) {
        actions.add(timeout("expiry", Duration.ofDays(14)));
      }
      if (hasFurtherActions) {
        actions.addFirst(cancelTimeout("letter"));
        actions.add(updateTimeout("letter", "urgent"));
      }
      return keepStateAndData(actions.toArray(Action[]::new));
    }

    private Transition<String, Integer> letter(String state, int sent) {
      if (failsToSend.getAndSet(false)) {
        ctx().stored();
        throw new IllegalStateException("the printer does not answer");
      }
      letters.add(state);
      switch (atLetter) {
        case REJECT -> throw new NoAddress();
        case CRASH -> throw new IllegalStateException("no paper");
        case STOP_NOW -> ctx().stopNow();
        case STOP_LATER -> ctx().stop();
        default -> {}
      }
      return switch (atLetter) {
        case COUNT -> keepState(sent + 1);
        case STOP -> stop(ExitReason.normal());
        default -> keepStateAndData();
      };
    }
  }

  private void load(Step... steps) {
    run(RUN, steps);
  }

  private void run(Duration time, Step... steps) {
    ActorType<Step> invoices =
        options.apply(
            ActorType.of(
                    "invoice",
                    Step.class,
                    () -> GenStateMachine.actor(Invoice::new).supervised(Restart.always()))
                .withGenericState(StateAndData.class, String.class, Integer.class)
                .durable());
    try (var system =
        TestSystem.create(
            "shop",
            test ->
                test.withVirtualTimeAt(now)
                    .toleratingCrashes()
                    .withSystem(it -> it.withStore(Stores.sqlite(file())).withTypes(invoices)))) {
      String _ = system.actor(invoices, "7").ask(Step.SHOW);
      List.of(steps).forEach(system.actor(invoices, "7")::send);
      system.settle();
      system.advanceThrough(time);
    }
    now = now.plus(time);
  }

  private Path file() {
    return folder.resolve("shop.db");
  }

  /// {@return the first value of the result; the empty string for an update}
  private String sql(String sql) throws SQLException {
    try (Connection connection = DataTestBase.sqlite(file()).getConnection();
        PreparedStatement statement = connection.prepareStatement(sql)) {
      if (!statement.execute()) {
        return "";
      }
      try (ResultSet rows = statement.getResultSet()) {
        return rows.next() ? rows.getString(1) : "";
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NOTHING", "COUNT", "REJECT", "CRASH"})
  @Tag("DU-64")
  void onlyTimeoutComesOnce(AtLetter result) {
    atLetter = result;
    options = it -> it.withRetries(new Retries(1, Retries.standard().backoff()));
    load();
    load();
    load(Step.CRASH);
    assertEquals(List.of(OPEN), letters);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("DU-64")
  void timeoutComesOnceBesideALaterOne(boolean isConstant) {
    hasExpiry = true;
    options = it -> isConstant ? it.withConstantInitialState() : it;
    load();
    load();
    assertEquals(List.of(OPEN), letters);
  }

  @Test
  @Tag("DU-64")
  void overdueTimeoutComesOnce() {
    delay = LETTER.negated();
    load();
    load();
    assertEquals(List.of(OPEN), letters);
  }

  /// The enter event computes `max(0, due - now)`.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("DU-64")
  void clampedTimeoutComesOnce(boolean isOverdueAtFirst) {
    delay = isOverdueAtFirst ? Duration.ZERO : LETTER;
    load();
    delay = Duration.ZERO;
    load();
    load();
    assertEquals(List.of(OPEN), letters);
    load(Step.REPEAT);
    load();
    assertEquals(List.of(OPEN, OPEN), letters);
  }

  @Test
  @Tag("DU-64")
  void timeoutOfZeroComesAgainIfItsEventFailsAfterACommit() {
    delay = Duration.ZERO;
    hasExpiry = true;
    load();
    failsToSend.set(true);
    load(Step.ESCALATE);
    load();
    assertEquals(List.of(OPEN, "late"), letters);
  }

  @Test
  @Tag("DU-64")
  void machineThatHasStoppedAtATimeoutOfZeroGetsItAgain() {
    load();
    delay = Duration.ZERO;
    atLetter = AtLetter.STOP_LATER;
    load(Step.REPEAT);
    atLetter = AtLetter.NOTHING;
    load();
    assertEquals(List.of(OPEN, OPEN, OPEN), letters);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("DU-64")
  void endedStateTimeoutReturnsOnlyIfTheMachineAlwaysRuns(boolean alwaysRuns) {
    hasPoll = true;
    options = it -> alwaysRuns ? it.withAlwaysRunning("7") : it;
    load();
    run(Duration.ofSeconds(1));
    load();
    assertEquals(
        alwaysRuns ? List.of(10L, 40L) : List.of(10L),
        polls.stream().map(Instant::getEpochSecond).toList());
    assertEquals(List.of(OPEN), letters);
  }

  @Test
  @Tag("DU-64")
  void stateTimeoutOfZeroBeginsTheWorkAtEachLoad() {
    hasPoll = true;
    pollDelay = Duration.ZERO;
    load();
    int before = polls.size();
    load();
    assertEquals(before + 1, polls.size());
    assertEquals(List.of(OPEN), letters);
  }

  @Test
  @Tag("DU-64")
  void cancelledTimeoutDoesNotReturn() {
    load(Step.CANCEL);
    load();
    assertEquals(List.of(), letters);
  }

  @Test
  @Tag("DU-64")
  void repeatedEventNeitherCancelsNorUpdatesItsTimeout() {
    hasFurtherActions = true;
    run(Duration.ofSeconds(1));
    load();
    load();
    assertEquals(List.of(OPEN), letters);
  }

  @Test
  @Tag("DU-64")
  void transitionSetsTheTimeoutAgain() {
    load();
    load(Step.REPEAT);
    load(Step.ESCALATE);
    load();
    assertEquals(List.of(OPEN, OPEN, "late"), letters);
  }

  @ParameterizedTest
  @EnumSource(names = {"STOP", "STOP_NOW", "STOP_LATER"})
  @Tag("DU-64")
  void machineThatHasStoppedItselfGetsTheTimeoutAgain(AtLetter stop) {
    atLetter = stop;
    load();
    load();
    assertEquals(List.of(OPEN, OPEN), letters);
  }

  /// The expiry of the first state is still stored, and does not show that the second state has its letter.
  @Test
  @Tag("DU-64")
  void eventThatHasFailedAfterItsCommitSetsTheTimeouts() {
    hasExpiry = true;
    load();
    load(Step.ESCALATE_AND_FAIL);
    assertEquals(List.of(OPEN, "late"), letters);
  }

  @Test
  @Tag("DU-64")
  void stateGetsItsFieldWhenATimeoutEnds() throws SQLException {
    run(Duration.ofSeconds(1), Step.ESCALATE);
    assertEquals("{\"state\":\"late\",\"data\":0}", sql("select body from talma_state"));
    atLetter = AtLetter.COUNT;
    load();
    assertEquals(
        "{\"state\":\"late\",\"data\":1,\"enterTimeouts\":{\"state\":\"late\",\"areSet\":true,\"anyLeft\":false}}",
        sql("select body from talma_state"));
    run(Duration.ofSeconds(1), Step.REPEAT);
    assertFalse(sql("select body from talma_state").contains("enterTimeouts"));
  }

  @Test
  @Tag("DU-64")
  void storedTimeoutShowsTheEnterEventOfAnOlderNode() throws SQLException {
    hasExpiry = true;
    load();
    var _ = sql("update talma_state set body = json_remove(body, '$.enterTimeouts')");
    load();
    assertEquals(List.of(OPEN), letters);
  }

  /// An older node keeps the field when it stops the machine, or changes its state.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("DU-64")
  void staleFieldIsIgnored(boolean isStopped) throws SQLException {
    hasExpiry = isStopped;
    load();
    var _ =
        sql(
            isStopped
                ? "delete from talma_timer"
                : "update talma_state set body = json_set(body, '$.state', 'late')");
    load();
    assertEquals(List.of(OPEN, isStopped ? OPEN : "late"), letters);
  }
}
