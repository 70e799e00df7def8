package dev.talma.otp;

import static dev.talma.otp.ScriptedMachine.ask;
import static dev.talma.otp.ScriptedMachine.asked;
import static dev.talma.otp.ScriptedMachine.say;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ReplyTo;
import dev.talma.otp.ScriptedMachine.Msg;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestSettings;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the transitions of state machines, the order of events, and the replies.
class GenStateMachineTest {
  private final TestSystem system = TestSystem.create("test", TestSettings::withVirtualTime);
  private final ScriptedMachine script = new ScriptedMachine();

  @AfterEach
  void close() {
    system.close();
  }

  /// The kinds of transitions, and their effects on the state and the data.
  enum Way {
    NEXT(true, false),
    NEXT_DATA(true, true),
    SAME(false, false),
    SAME_DATA(false, true),
    KEEP(false, false),
    KEEP_DATA(false, true),
    REPEAT(false, false),
    REPEAT_DATA(false, true);

    final boolean changes;
    final boolean data;

    Way(boolean changes, boolean data) {
      this.changes = changes;
      this.data = data;
    }

    boolean enters() {
      return changes || this == REPEAT || this == REPEAT_DATA;
    }

    String then() {
      return changes ? "B" : "A";
    }

    Transition<String, Integer> go(ScriptedMachine.Machine m, Action... actions) {
      return switch (this) {
        case NEXT -> m.nextState("B", actions);
        case NEXT_DATA -> m.nextState("B", 7, actions);
        case SAME -> m.nextState("A", actions);
        case SAME_DATA -> m.nextState("A", 7, actions);
        case KEEP -> m.keepStateAndData(actions);
        case KEEP_DATA -> m.keepState(7, actions);
        case REPEAT -> m.repeatStateAndData(actions);
        case REPEAT_DATA -> m.repeatState(7, actions);
      };
    }
  }

  @Test
  @Tag("SM-1")
  void switchOfTheDocumentationWorks() {
    ActorSystem system = this.system;
    var light = GenStateMachine.start(system, "light", Switch::new);
    Switch.State on = GenStateMachine.call(light, new Switch.Message.Push());
    assertEquals(Switch.State.ON, on);
    assertEquals(new StateAndData<>(Switch.State.ON, 1), Sys.getState(light));
    this.system.advance(Duration.ofMinutes(5));
    assertEquals(new StateAndData<>(Switch.State.OFF, 1), Sys.getState(light));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("SM-1")
  void transitionSetsStateAndData(Way way) {
    var machine = script.on("A cast go", (m, e, n) -> way.go(m)).start(system);
    GenServer.cast(machine, say("go"));
    assertEquals(new StateAndData<>(way.then(), way.data ? 7 : 0), Sys.getState(machine));
    assertEquals(List.of("A cast go"), script.log);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("SM-2")
  void enterEventComesWhenStateChangesOrIsRepeated(Way way) {
    var machine = script.entering().on("A cast go", (m, e, n) -> way.go(m)).start(system);
    GenServer.cast(machine, say("go"));
    system.settle();
    List<String> expected = new ArrayList<>(List.of("A enter A", "A cast go"));
    if (way.enters()) {
      expected.add(way.then() + " enter A");
    }
    assertEquals(expected, script.log);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("SM-4")
  void postponedEventComesAgainOnlyAfterStateChange(Way way) {
    script.on("A cast later", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    var machine = script.on("A cast go", (m, e, n) -> way.go(m)).start(system);
    GenServer.cast(machine, say("later"));
    GenServer.cast(machine, say("go"));
    system.settle();
    assertEquals(
        way.changes
            ? List.of("A cast later", "A cast go", "B cast later")
            : List.of("A cast later", "A cast go"),
        script.log);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("SM-4")
  void eventPostponedByStateChangeComesAgainAtOnce(Way way) {
    var machine =
        script.on("A cast go", (m, e, n) -> way.go(m, GenStateMachine.postpone())).start(system);
    GenServer.cast(machine, say("go"));
    system.settle();
    assertEquals(
        way.changes ? List.of("A cast go", "B cast go") : List.of("A cast go"), script.log);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("SM-7")
  void eachTransitionCanReply(Way way) {
    script.on("A call x", (m, e, n) -> way.go(m, m.reply(asked(e), "yes")));
    assertEquals("yes", GenServer.call(script.start(system), ask("x")));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("SM-6")
  void eachTransitionCanInsertEvents(Way way) {
    script.on("A cast go", (m, e, n) -> way.go(m, m.nextEvent(say("1")), m.nextEvent(say("2"))));
    GenServer.cast(script.start(system), say("go"));
    system.settle();
    assertEquals(
        List.of("A cast go", way.then() + " internal 1", way.then() + " internal 2"), script.log);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("SM-11")
  void eachTransitionCanSetEachTimeout(Way way) {
    script.on(
        "A cast go",
        (m, e, n) ->
            way.go(
                m,
                GenStateMachine.hibernate(),
                GenStateMachine.timeout("t", Duration.ofSeconds(1), "named"),
                GenStateMachine.stateTimeout(Duration.ofSeconds(2), "state"),
                GenStateMachine.eventTimeout(Duration.ofMillis(500), "event")));
    GenServer.cast(script.start(system), say("go"));
    system.advance(Duration.ofSeconds(2));
    assertEquals(
        List.of(
            "A cast go",
            way.then() + " event-timeout event",
            way.then() + " timeout t named",
            way.then() + " state-timeout state"),
        script.log);
  }

  // --- order

  @Test
  @Tag("SM-5")
  void postponedEventsComeInOrderBeforeNewerEvents() {
    var gate = system.gate("gate");
    for (String each : List.of("cast 1", "info 2", "call 3")) {
      script.on("A " + each, (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    }
    script.on("B call 3", (m, e, n) -> m.keepStateAndData(m.reply(asked(e), "three")));
    script.on(
        "A cast go",
        (m, e, n) -> {
          gate.pass();
          return m.nextState("B");
        });
    var machine = script.start(system);
    GenServer.cast(machine, say("1"));
    machine.send(say("2"));
    var three = machine.askAsync(ask("3"));
    GenServer.cast(machine, say("go"));
    gate.awaitArrival();
    GenServer.cast(machine, say("4"));
    gate.open();
    assertEquals("three", three.join());
    system.settle();
    assertEquals(
        List.of(
            "A cast 1",
            "A info 2",
            "A call 3",
            "A cast go",
            "B cast 1",
            "B info 2",
            "B call 3",
            "B cast 4"),
        script.log);
  }

  @Test
  @Tag("SM-6")
  void orderIsInsertedThenPostponedThenZeroTimeoutsThenMailbox() {
    var gate = system.gate("gate");
    script.on("A cast later", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    script.on(
        "A cast go",
        (m, e, n) -> {
          gate.pass();
          return m.nextState(
              "B",
              GenStateMachine.timeout("zero", Duration.ZERO, 0),
              GenStateMachine.stateTimeout(Duration.ZERO, 0),
              m.nextEvent(say("in")));
        });
    var machine = script.start(system);
    GenServer.cast(machine, say("later"));
    GenServer.cast(machine, say("go"));
    gate.awaitArrival();
    GenServer.cast(machine, say("new"));
    gate.open();
    system.settle();
    assertEquals(
        List.of(
            "A cast later",
            "A cast go",
            "B internal in",
            "B cast later",
            "B timeout zero 0",
            "B state-timeout 0",
            "B cast new"),
        script.log);
  }

  @Test
  @Tag("SM-6")
  void eventInsertedByInsertedEventComesFirst() {
    script.on(
        "A cast go", (m, e, n) -> m.keepStateAndData(m.nextEvent(say("1")), m.nextEvent(say("2"))));
    script.on("A internal 1", (m, e, n) -> m.keepStateAndData(m.nextEvent(say("1a"))));
    GenServer.cast(script.start(system), say("go"));
    system.settle();
    assertEquals(List.of("A cast go", "A internal 1", "A internal 1a", "A internal 2"), script.log);
  }

  @Test
  @Tag("SM-5")
  void eventPostponedAgainKeepsItsPlace() {
    for (String state : List.of("A", "B")) {
      script.on(state + " cast 1", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
      script.on(state + " cast 2", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    }
    script.on("A cast go", (m, e, n) -> m.nextState("B"));
    script.on("B cast go", (m, e, n) -> m.nextState("C"));
    var machine = script.start(system);
    for (String each : List.of("1", "2", "go", "go")) {
      GenServer.cast(machine, say(each));
    }
    system.settle();
    assertEquals(
        List.of(
            "A cast 1",
            "A cast 2",
            "A cast go",
            "B cast 1",
            "B cast 2",
            "B cast go",
            "C cast 1",
            "C cast 2"),
        script.log);
  }

  @Test
  @Tag("SM-5")
  void postponedEventCanChangeStateBeforeOtherPostponedEvents() {
    script.on("A cast 1", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    script.on("A cast 2", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    script.on("A cast go", (m, e, n) -> m.nextState("B"));
    script.on("B cast 1", (m, e, n) -> m.nextState("C"));
    var machine = script.start(system);
    for (String each : List.of("1", "2", "go")) {
      GenServer.cast(machine, say(each));
    }
    system.settle();
    assertEquals(List.of("A cast 1", "A cast 2", "A cast go", "B cast 1", "C cast 2"), script.log);
  }

  @Test
  @Tag("SM-5")
  void eventsThatAreNotMessagesCanBePostponed() {
    script.init(m -> m.ok("A", 0, GenStateMachine.timeout("t", Duration.ofSeconds(1), "x")));
    script.on("A timeout t x", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    script.on("A internal i", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    script.on("A cast in", (m, e, n) -> m.keepStateAndData(m.nextEvent(say("i"))));
    script.on("A cast later", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    script.on("A cast go", (m, e, n) -> m.nextState("B"));
    var machine = script.start(system);
    system.advance(Duration.ofSeconds(1));
    for (String each : List.of("later", "in", "go")) {
      GenServer.cast(machine, say(each));
    }
    system.settle();
    assertEquals(
        List.of("B timeout t x", "B cast later", "B internal i"),
        script.log.subList(5, script.log.size()));
  }

  @Test
  @Tag("SM-8")
  void postponedCallIsSkippedWhenItsAskerHasGivenUp() {
    for (String each : List.of("call 1", "cast 2")) {
      script.on("A " + each, (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    }
    script.on("A cast go", (m, e, n) -> m.nextState("B"));
    var machine = script.start(system);
    var given = machine.askAsync(ask("1"));
    GenServer.cast(machine, say("2"));
    system.settle();
    given.cancel(false);
    GenServer.cast(machine, say("go"));
    system.settle();
    assertEquals(List.of("A call 1", "A cast 2", "A cast go", "B cast 2"), script.log);
  }

  // --- replies

  @Test
  @Tag("SM-7")
  void requestSentWithReferenceForReplyIsACall() {
    script.on("A call x", (m, e, n) -> m.keepStateAndData(m.reply(asked(e), "reply")));
    Probe<String> replies = system.probe();
    script.start(system).send(ask("x"), replies.ref());
    replies.expect("reply");
  }

  @Test
  @Tag("SM-8")
  void postponedCallGetsReplyInAnotherState() {
    script.on("A call x", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    script.on("A cast go", (m, e, n) -> m.nextState("B"));
    script.on("B call x", (m, e, n) -> m.keepStateAndData(m.reply(asked(e), "from B")));
    var machine = script.start(system);
    var answer = machine.askAsync(ask("x"));
    system.settle();
    assertFalse(answer.isDone());
    GenServer.cast(machine, say("go"));
    assertEquals("from B", answer.join());
  }

  @Test
  @Tag("SM-9")
  void deferredReplyCanBeSentByLaterAction() {
    List<ReplyTo<String>> callers = new ArrayList<>();
    script.on(
        "A call x",
        (m, e, n) -> {
          callers.add(m.deferReply(asked(e)));
          return m.nextState("B");
        });
    script.on(
        "B cast go",
        (m, e, n) -> m.keepStateAndData(GenStateMachine.reply(callers.getFirst(), "later")));
    var machine = script.start(system);
    var answer = machine.askAsync(ask("x"));
    GenServer.cast(machine, say("go"));
    assertEquals("later", answer.join());
  }

  @Test
  @Tag("SM-8")
  void postponedMessageKeepsItsSender() {
    List<String> senders = new ArrayList<>();
    script.on("A cast x", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    script.on("A info x", (m, e, n) -> m.keepStateAndData(GenStateMachine.postpone()));
    script.on("A cast go", (m, e, n) -> m.nextState("B"));
    script.on(
        "B info x",
        (m, e, n) -> {
          senders.add(m.ctx().sender().map(ActorRef::name).orElse("none"));
          return m.keepStateAndData();
        });
    var machine = script.start(system);
    system.<Msg>probe("customer").send(machine, say("x"));
    GenServer.cast(machine, say("go"));
    system.settle();
    assertEquals(List.of("customer"), senders);
  }
}
