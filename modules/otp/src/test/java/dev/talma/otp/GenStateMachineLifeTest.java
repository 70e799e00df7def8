package dev.talma.otp;

import static dev.talma.otp.ScriptedMachine.ask;
import static dev.talma.otp.ScriptedMachine.asked;
import static dev.talma.otp.ScriptedMachine.say;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.Backoff;
import dev.talma.ExitReason;
import dev.talma.NotAnsweredException;
import dev.talma.ReplyTo;
import dev.talma.Restart;
import dev.talma.TargetStoppedException;
import dev.talma.observation.DeadLetter;
import dev.talma.otp.ScriptedMachine.Msg;
import dev.talma.testkit.TestSettings;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the start, the enter events, the crashes and the end of a state machine.
class GenStateMachineLifeTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final TestSystem system = TestSystem.create("test", TestSettings::withVirtualTime);
  private final List<String> ends = Collections.synchronizedList(new ArrayList<>());
  private final ScriptedMachine script =
      new ScriptedMachine()
          .terminate((reason, state, data) ->
              ends.add(reason.getClass().getSimpleName() + " " + state + " " + data));

  @AfterEach
  void close() {
    system.close();
  }

  // --- init

  @Test
  @Tag("SM-16")
  void initReturnsStateAndData() {
    var machine = script.init(m -> m.ok("B", 3)).start(system);
    assertEquals(new StateAndData<>("B", 3), Sys.getState(machine));
  }

  @Test
  @Tag("SM-16")
  void initCanReturnIgnoreOrStopOrThrow() {
    assertEquals(
        new StartResult.Ignored<>(),
        GenStateMachine.tryStart(system, "m", script.init(m -> m.ignore()).machine()));
    assertEquals(
        new StartResult.Failed<>(ExitReason.shutdown("no")),
        GenStateMachine.tryStart(
            system, "m", script.init(m -> m.stopInit(ExitReason.shutdown("no"))).machine()));
    var failure = new IllegalStateException("on purpose");
    script.init(m -> {
      throw failure;
    });
    assertEquals(
        new StartResult.Failed<>(ExitReason.crashed(failure)),
        GenStateMachine.tryStart(system, "m", script.machine()));
    system.crashes().expect(IllegalStateException.class);
    assertEquals(List.of(), ends);
  }

  @Test
  @Tag("SM-16")
  void initCannotPostpone() {
    script.init(m -> m.ok("A", 0, GenStateMachine.postpone()));
    var failure = assertThrows(StartFailedException.class, () -> script.start(system));
    assertTrue(failure.getCause().getMessage().contains("postponed"), failure.toString());
    system.crashes().expect(IllegalStateException.class);
  }

  @Test
  @Tag("SM-17")
  void starterDoesNotWaitForFirstEnterEvent() {
    var gate = system.gate("gate");
    script
        .entering()
        .on(
            "A enter A",
            (m, e, n) -> {
              gate.pass();
              return m.keepState(1);
            });
    var machine = script.start(system);
    GenServer.cast(machine, say("first"));
    gate.awaitArrival();
    gate.open();
    system.settle();
    assertEquals(List.of("A enter A", "A cast first"), script.log);
    assertEquals(new StateAndData<>("A", 1), Sys.getState(machine));
  }

  // --- enter events

  @Test
  @Tag("SM-2")
  void enterEventComesBeforeInsertedAndPostponedEvents() {
    script.entering();
    script.on("A cast later", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    script.on("A cast go", (m, e, n) -> m.nextState("B", m.nextEvent(say("in"))));
    var machine = script.start(system);
    GenServer.cast(machine, say("later"));
    GenServer.cast(machine, say("go"));
    system.settle();
    assertEquals(List.of("B enter A", "B internal in", "B cast later"), script.log.subList(3, 6));
  }

  @Test
  @Tag("SM-3")
  void enterEventCanSetDataAndTimeoutsAndReply() {
    List<ReplyTo<String>> callers = new ArrayList<>();
    script.entering();
    script.on(
        "A call x",
        (m, e, n) -> {
          callers.add(m.deferReply(asked(e)));
          return m.nextState("B", GenStateMachine.stateTimeout(SECOND, "old"));
        });
    script.on(
        "B enter A",
        (m, e, n) ->
            m.keepState(
                9,
                GenStateMachine.reply(callers.getFirst(), "entered"),
                GenStateMachine.stateTimeout(SECOND, "new")));
    var machine = script.start(system);
    assertEquals("entered", GenServer.call(machine, ask("x")));
    assertEquals(new StateAndData<>("B", 9), Sys.getState(machine));
    system.advance(SECOND);
    assertEquals("B state-timeout new", script.log.getLast());
  }

  @Test
  @Tag("SM-3")
  void enterEventCanRepeatState() {
    script.entering();
    script.on("A cast go", (m, e, n) -> m.nextState("B"));
    script.on("B enter A", (m, e, n) -> m.repeatState(1));
    GenServer.cast(script.start(system), say("go"));
    system.settle();
    assertEquals(List.of("A enter A", "A cast go", "B enter A", "B enter B"), script.log);
  }

  @Test
  @Tag("SM-3")
  void enterEventCannotChangeState() {
    assertRefusedWhileEntering(
        (m, e, n) -> m.nextState("C"), "changed its state to java.lang.String");
  }

  @Test
  @Tag("SM-3")
  void enterEventCannotPostpone() {
    assertRefusedWhileEntering(
        (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()), "postponed");
  }

  @Test
  @Tag("SM-3")
  void enterEventCannotInsertEvents() {
    assertRefusedWhileEntering(
        (m, e, n) -> m.keepStateAndData(m.nextEvent(say("in"))), "inserted an event");
  }

  private void assertRefusedWhileEntering(ScriptedMachine.Reaction reaction, String says) {
    script.entering().on("A cast go", (m, e, n) -> m.nextState("B", 5)).on("B enter A", reaction);
    var machine = script.start(system);
    GenServer.cast(machine, say("go"));
    var crash = system.crashes().expect(machine, IllegalStateException.class);
    assertTrue(crash.cause().getMessage().contains(says), crash.cause().getMessage());
    system.awaitStopped(machine);
    assertEquals(List.of("Crashed B 5"), ends);
  }

  @Test
  @Tag("SM-3")
  void enterEventCanStopMachine() {
    script.entering().on("A enter A", (m, e, n) -> m.stop(ExitReason.normal(), 4));
    var machine = script.start(system);
    system.awaitStopped(machine);
    assertEquals(List.of("Normal A 4"), ends);
  }

  // --- crashes

  @Test
  @Tag("SM-18")
  void callerGetsCauseOfCrashAndTerminateGetsStateBefore() {
    var cause = new IllegalStateException("on purpose");
    script.on("A cast go", (m, e, n) -> m.nextState("B", 2));
    script.on(
        "B call x",
        (m, e, n) -> {
          throw cause;
        });
    var machine = script.start(system);
    GenServer.cast(machine, say("go"));
    var failure =
        assertThrows(TargetStoppedException.class, () -> GenServer.call(machine, ask("x")));
    assertEquals(cause, failure.getCause());
    system.crashes().expect(machine);
    system.awaitStopped(machine);
    assertEquals(List.of("Crashed B 2"), ends);
  }

  @Test
  @Tag("SM-18")
  void nullAsTransitionCrashesMachine() {
    script.on("A call x", (m, e, n) -> null);
    var machine = script.start(system);
    var failure =
        assertThrows(TargetStoppedException.class, () -> GenServer.call(machine, ask("x")));
    assertTrue(failure.getCause().getMessage().endsWith("handleEvent returned null"));
    system.crashes().expect(machine, NullPointerException.class);
  }

  @Test
  @Tag("SM-10")
  void callWithoutReplyFailsAtOnce() {
    var machine = script.start(system);
    assertThrows(NotAnsweredException.class, () -> GenServer.call(machine, ask("x")));
  }

  @Test
  @Tag("SM-10")
  void callWithReplyCannotBePostponed() {
    script.on(
        "A call x",
        (m, e, n) -> m.keepStateAndData(m.reply(asked(e), "yes"), GenStateMachine.postpone()));
    var machine = script.start(system);
    assertEquals("yes", GenServer.call(machine, ask("x")));
    system.crashes().expect(machine, IllegalStateException.class);
  }

  @Test
  @Tag("SM-18")
  void postponedCallsFailWhenMachineCrashes() {
    script.on("A call x", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    script.on(
        "A cast crash",
        (m, e, n) -> {
          throw new IllegalStateException("on purpose");
        });
    var machine = script.start(system);
    var answer = machine.askAsync(ask("x"));
    GenServer.cast(machine, say("crash"));
    var failure = assertThrows(CompletionException.class, answer::join).getCause();
    assertInstanceOf(TargetStoppedException.class, failure);
    assertInstanceOf(IllegalStateException.class, failure.getCause());
    system.crashes().expect(machine);
    system.deadLetters().expect(ask("x"), DeadLetter.Reason.CRASHED);
  }

  @Test
  @Tag("SM-19")
  void restartBeginsWithInitAndPostponedMessagesComeAgain() {
    script.on("A call x", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    script.on("A cast set", (m, e, n) -> m.keepState(5, GenStateMachine.timeout("t", SECOND)));
    script.on(
        "A cast crash",
        (m, e, n) -> {
          script.on("A call x", (m2, e2, n2) -> m2.keepStateAndData(m2.reply(asked(e2), "" + n2)));
          throw new IllegalStateException("on purpose");
        });
    ActorRef<Msg> machine =
        system.spawn(
            "machine",
            GenStateMachine.<Msg>actor(script.machine())
                .supervised(Restart.always().backoff(Backoff.between(SECOND, SECOND))));
    var answer = machine.askAsync(ask("x"), Duration.ofMinutes(1));
    GenServer.cast(machine, say("set"));
    GenServer.cast(machine, say("crash"));
    system.advance(Duration.ofSeconds(5));
    assertEquals("0", answer.join());
    assertEquals(new StateAndData<>("A", 0), Sys.getState(machine));
    assertFalse(script.log.contains("A timeout t PT1S"), script.log.toString());
    system.crashes().expect(machine);
  }

  @Test
  @Tag("SM-19")
  void messagesKeepTheirOrderAfterRestart() {
    for (String postponed : List.of("1", "2", "3")) {
      script.on("A info " + postponed, (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    }
    script.on("B info 1", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    script.on("A info next", (m, e, n) -> m.nextState("B"));
    script.on(
        "B info 2",
        (m, e, n) -> {
          script.log.clear();
          throw new IllegalStateException("on purpose");
        });
    ActorRef<Msg> machine =
        system.spawn(
            "machine", GenStateMachine.<Msg>actor(script.machine()).supervised(Restart.always()));
    for (String text : List.of("1", "2", "3", "next", "4")) {
      machine.send(say(text));
    }
    system.crashes().expect(machine);
    system.settle();
    assertEquals(List.of("A info 1", "A info 3", "A info 4"), script.log);
  }

  // --- stops

  @Test
  @Tag("SM-20")
  void stopEndsMachineAndFailsWaitingCalls() {
    script.on("A call x", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    script.on("A cast stop", (m, e, n) -> m.stop(ExitReason.shutdown("done")));
    var machine = script.start(system);
    var answer = machine.askAsync(ask("x"));
    GenServer.cast(machine, say("stop"));
    var failure = assertThrows(CompletionException.class, answer::join).getCause();
    assertEquals(
        ExitReason.shutdown("done"),
        assertInstanceOf(TargetStoppedException.class, failure).reason());
    system.awaitStopped(machine);
    assertEquals(List.of("Shutdown A 0"), ends);
  }

  @Test
  @Tag("SM-20")
  void noEventComesAfterStop() {
    script.on("A cast stop", (m, e, n) -> m.stop(ExitReason.normal()));
    script.on(
        "A cast in", (m, e, n) -> m.keepStateAndData(m.nextEvent(say("1")), m.nextEvent(say("2"))));
    script.on("A internal 1", (m, e, n) -> m.stop(ExitReason.normal(), 3));
    var machine = script.start(system);
    GenServer.cast(machine, say("in"));
    system.awaitStopped(machine);
    assertEquals(List.of("A cast in", "A internal 1"), script.log);
    assertEquals(List.of("Normal A 3"), ends);
  }

  @Test
  @Tag("SM-20")
  void stopAndReplyRepliesBeforeTheEnd() {
    script.on(
        "A call x", (m, e, n) -> m.stopAndReply(ExitReason.normal(), 8, m.reply(asked(e), "bye")));
    var machine = script.start(system);
    assertEquals("bye", GenServer.call(machine, ask("x")));
    system.awaitStopped(machine);
    assertEquals(List.of("Normal A 8"), ends);
  }

  @Test
  @Tag("SM-20")
  void stopAndReplyKeepsData() {
    script.on(
        "A call x", (m, e, n) -> m.stopAndReply(ExitReason.normal(), m.reply(asked(e), "bye")));
    var machine = script.start(system);
    assertEquals("bye", GenServer.call(machine, ask("x")));
    system.awaitStopped(machine);
    assertEquals(List.of("Normal A 0"), ends);
  }

  @Test
  @Tag("SM-20")
  void stopRunsTerminateAndKillDoesNot() {
    var machine = script.start(system);
    GenStateMachine.stop(machine);
    assertEquals(List.of("Normal A 0"), ends);
    var other = script.start(system);
    other.kill();
    system.awaitStopped(other);
    assertEquals(1, ends.size());
  }

  // --- tasks, signals, Sys

  @Test
  @Tag("SM-21")
  void endOfTaskIsAnEvent() {
    script.on(
        "A cast go",
        (m, e, n) -> {
          var _ = m.startTask(() -> "result");
          return m.keepStateAndData();
        });
    GenServer.cast(script.start(system), say("go"));
    system.await("the end of the task", () -> script.log.size() == 2);
    assertEquals("A task Success[value=result]", script.log.getLast());
  }

  @Test
  @Tag("SM-21")
  void endOfMonitoredActorIsAnEvent() {
    var probe = system.<Msg>probe("watched");
    script.init(m -> {
      var _ = m.ctx().monitor(probe.ref());
      return m.ok("A", 0);
    });
    var machine = script.start(system);
    probe.stop();
    system.settle();
    assertEquals(List.of("A signal watched"), script.log);
    assertTrue(machine.isAlive());
  }

  @Test
  @Tag("SM-21")
  void sysInspectsMachineAsAServer() {
    script.entering();
    script.on(
        "A call x",
        (m, e, n) ->
            m.nextState(
                "B",
                m.reply(asked(e), "yes"),
                m.nextEvent(say("in")),
                GenStateMachine.timeout("t", SECOND)));
    script.on("B cast later", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    var machine = script.start(system);
    system.settle();
    List<ServerEvent> events = Collections.synchronizedList(new ArrayList<>());
    var trace = Sys.trace(machine, events::add);
    Sys.statistics(machine, true);
    assertEquals("yes", GenServer.call(machine, ask("x")));
    system.advance(SECOND);
    trace.cancel();
    assertEquals(
        List.of(
            new ServerEvent.Received(machine, ServerEvent.Kind.CALL, ask("x")),
            new ServerEvent.Replied(machine, "yes"),
            new ServerEvent.NewState(machine, new StateAndData<>("B", 0)),
            new ServerEvent.Received(machine, ServerEvent.Kind.ENTER, new Event.Enter<>("A")),
            new ServerEvent.Received(machine, ServerEvent.Kind.INTERNAL, say("in")),
            new ServerEvent.Received(
                machine, ServerEvent.Kind.TIMEOUT, new Event.Timeout<>("t", SECOND))),
        events);
    assertEquals("4 in and 1 out in 1 s", Sys.statistics(machine).toString());
    GenServer.cast(machine, say("later"));
    ServerStatus status = Sys.getStatus(machine);
    assertEquals(ScriptedMachine.Machine.class, status.behaviour());
    assertFalse(status.isSuspended());
    assertEquals(1, status.waiting());
    assertEquals(new StateAndData<>("B", 0), status.state());
    assertEquals(
        new StateAndData<>("C", 1), Sys.replaceState(machine, old -> new StateAndData<>("C", 1)));
    GenServer.cast(machine, say("next"));
    system.settle();
    assertEquals("C cast next", script.log.getLast());
  }

  @Test
  @Tag("SM-19")
  void instanceThatIsUsedTwiceIsRefused() {
    var machine = script.machine().get();
    var _ = GenStateMachine.start(system, "first", () -> machine);
    assertThrows(
        StartFailedException.class, () -> GenStateMachine.start(system, "second", () -> machine));
    system.crashes().expect(IllegalStateException.class);
  }
}
