package dev.talma.otp;

import static dev.talma.otp.GenServer.noReply;
import static dev.talma.otp.ScriptedServer.ask;
import static dev.talma.otp.ScriptedServer.say;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.AskException;
import dev.talma.ExitReason;
import dev.talma.NoProcessException;
import dev.talma.RequestFailedException;
import dev.talma.otp.ScriptedServer.Msg;
import dev.talma.plumbing.SneakyThrow;
import dev.talma.testkit.TestSettings;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the methods of [Sys].
class SysTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final TestSystem system = TestSystem.create("test", TestSettings::withVirtualTime);
  private final ScriptedServer script = new ScriptedServer();

  @AfterEach
  void close() {
    system.close();
  }

  /// {@return a call of each method of [Sys]}
  private static Stream<Consumer<ActorRef<?>>> functions() {
    return Stream.of(
        Sys::getState,
        Sys::getStatus,
        server -> Sys.replaceState(server, state -> state),
        Sys::suspend,
        Sys::resume,
        server -> Sys.trace(server, event -> {}),
        server -> Sys.statistics(server, true),
        Sys::statistics,
        server -> Sys.log(server, true),
        Sys::log,
        server -> Sys.terminate(server, ExitReason.normal()));
  }

  private static Stream<Consumer<ActorRef<?>>> questions() {
    return functions().limit(10);
  }

  @ParameterizedTest
  @MethodSource("questions")
  @Tag("GS-21")
  void callToActorThatIsNotAServerFails(Consumer<ActorRef<?>> function) {
    ActorRef<String> actor =
        system.spawn(
            "actor",
            (mailbox, ctx) -> {
              for (var message : mailbox) {
                throw new IllegalStateException(message);
              }
            });
    var failure = assertThrows(RequestFailedException.class, () -> function.accept(actor));
    assertInstanceOf(UnsupportedOperationException.class, failure.getCause());
  }

  @ParameterizedTest
  @MethodSource("functions")
  @Tag("GS-21")
  void callToEndedServerThrowsNoProcess(Consumer<ActorRef<?>> function) {
    var server = script.start(system);
    GenServer.stop(server);
    assertThrows(NoProcessException.class, () -> function.accept(server));
  }

  @ParameterizedTest
  @MethodSource("functions")
  @Tag("GS-21")
  void callOfServerToItselfIsRefused(Consumer<ActorRef<?>> function) {
    script.call(
        "x",
        (s, ask, state) -> {
          assertThrows(AskException.class, () -> function.accept(s.self()));
          return s.reply(ask, "refused", state);
        });
    assertEquals("refused", GenServer.call(script.start(system), ask("x")));
  }

  @Test
  @Tag("GS-21")
  void callsAreHandledInOrderWithMessages() {
    script.on("cast set", (s, state) -> noReply("1"));
    var server = script.start(system);
    GenServer.cast(server, say("set"));
    assertEquals("1", Sys.getState(server));
    assertEquals("Server (running, 0 waiting, state 1)", Sys.getStatus(server).toString());
  }

  @Test
  @Tag("GS-22")
  void stateIsReplacedUnlessFunctionThrows() {
    var server = script.start(system);
    assertEquals("0!", Sys.replaceState(server, state -> state + "!"));
    assertEquals("0!", GenServer.call(server, ask("x")));
    for (Throwable thrown :
        List.of(new IllegalStateException("no"), new AssertionError("no"), new Exception("no"))) {
      var failure =
          assertThrows(
              RequestFailedException.class,
              () ->
                  Sys.replaceState(
                      server,
                      state -> {
                        throw SneakyThrow.of(thrown);
                      }));
      assertEquals(thrown, failure.getCause());
    }
    var failure =
        assertThrows(RequestFailedException.class, () -> Sys.replaceState(server, state -> null));
    assertInstanceOf(NullPointerException.class, failure.getCause());
    assertEquals("0!", Sys.getState(server));
  }

  @Test
  @Tag("GS-23")
  void suspendedServerHandlesOnlySysAndThenContinuesInOrder() {
    var watched = system.<Msg>probe("watched");
    script.init(s -> {
      var _ = s.ctx().monitor(watched.ref());
      return GenServer.ok("0");
    });
    var server = script.start(system);
    Sys.suspend(server);
    Sys.suspend(server);
    GenServer.cast(server, say("1"));
    watched.send(server, say("last words"));
    watched.stop();
    server.send(say("2"));
    var answer = server.askAsync(ask("3"));
    system.settle();
    assertEquals(List.of("init"), script.log);
    assertFalse(answer.isDone());
    assertEquals("Server (suspended, 5 waiting, state 0)", Sys.getStatus(server).toString());
    Sys.resume(server);
    assertEquals("0", answer.join());
    Sys.resume(server);
    assertEquals(
        List.of("init", "cast 1", "info last words", "signal Down watched", "info 2", "call 3"),
        script.log);
  }

  @Test
  @Tag("GS-23")
  void messagesBehindAStopAreNotHandledAfterResume() {
    script.on("cast stop", (s, state) -> GenServer.stop(ExitReason.normal(), state));
    var server = script.start(system);
    Sys.suspend(server);
    GenServer.cast(server, say("stop"));
    server.send(say("after"));
    Sys.resume(server);
    system.awaitStopped(server);
    assertEquals(List.of("init", "cast stop"), script.log);
    var _ = system.deadLetters().expect(say("after"));
  }

  @Test
  @Tag("GS-23")
  void suspendedServerCanBeStopped() {
    var server = script.start(system);
    Sys.suspend(server);
    GenServer.stop(server);
    assertEquals(List.of("Normal 0"), script.ends);
  }

  @Test
  @Tag("GS-24")
  void traceReportsEventsUntilItIsCancelled() {
    script.init(s -> GenServer.ok("0"));
    script.on("cast x", (s, state) -> noReply("1", s.continueWith(say("y"))));
    script.on("continue y", (s, state) -> noReply(state, GenServer.timeout(SECOND)));
    var server = script.start(system);
    List<ServerEvent> events = Collections.synchronizedList(new ArrayList<>());
    var trace = Sys.trace(server, events::add);
    GenServer.cast(server, say("x"));
    system.advance(SECOND);
    server.send(say("z"));
    assertEquals("1", GenServer.call(server, ask("q")));
    trace.cancel();
    trace.cancel();
    GenServer.cast(server, say("untold"));
    system.settle();
    assertEquals(
        List.of(
            new ServerEvent.Received(server, ServerEvent.Kind.CAST, say("x")),
            new ServerEvent.NewState(server, "1"),
            new ServerEvent.Received(server, ServerEvent.Kind.CONTINUE, say("y")),
            new ServerEvent.Received(server, ServerEvent.Kind.TIMEOUT, "timeout"),
            new ServerEvent.Received(server, ServerEvent.Kind.INFO, say("z")),
            new ServerEvent.Received(server, ServerEvent.Kind.CALL, ask("q")),
            new ServerEvent.Replied(server, "1")),
        events);
  }

  @Test
  @Tag("GS-24")
  void traceThatThrowsEndsAndOtherTracesContinue() {
    var server = script.start(system);
    List<ServerEvent> told = Collections.synchronizedList(new ArrayList<>());
    var first =
        Sys.trace(
            server,
            event -> {
              told.add(event);
              throw new AssertionError("on purpose");
            });
    List<ServerEvent> events = Collections.synchronizedList(new ArrayList<>());
    var second = Sys.trace(server, events::add);
    GenServer.cast(server, say("1"));
    GenServer.cast(server, say("2"));
    system.settle();
    assertEquals(1, told.size());
    assertEquals(2, events.size());
    first.cancel();
    second.cancel();
  }

  @Test
  @Tag("GS-25")
  void statisticsCountFromTheirStart() {
    var server = script.start(system);
    assertThrows(RequestFailedException.class, () -> Sys.statistics(server));
    GenServer.cast(server, say("uncounted"));
    Sys.statistics(server, true);
    GenServer.cast(server, say("1"));
    assertEquals("0", GenServer.call(server, ask("2")));
    system.advance(SECOND);
    assertEquals("2 in and 1 out in 1 s", Sys.statistics(server).toString());
    Sys.statistics(server, true);
    assertEquals("0 in and 0 out in 0 s", Sys.statistics(server).toString());
    Sys.statistics(server, false);
    assertThrows(RequestFailedException.class, () -> Sys.statistics(server));
  }

  @Test
  @Tag("GS-30")
  void logKeepsLastEvents() {
    var server = script.start(system);
    assertThrows(RequestFailedException.class, () -> Sys.log(server));
    Sys.log(server, true);
    for (int i = 0; i < 20; i++) {
      GenServer.cast(server, say("" + i));
    }
    assertEquals(10, Sys.log(server).size());
    Sys.log(server, 3);
    assertEquals("0", GenServer.call(server, ask("q")));
    assertEquals(
        List.of(
            new ServerEvent.Received(server, ServerEvent.Kind.CAST, say("19")),
            new ServerEvent.Received(server, ServerEvent.Kind.CALL, ask("q")),
            new ServerEvent.Replied(server, "0")),
        Sys.log(server));
    Sys.log(server, false);
    assertThrows(RequestFailedException.class, () -> Sys.log(server));
    assertThrows(IllegalArgumentException.class, () -> Sys.log(server, 0));
  }

  @Test
  @Tag("GS-30")
  void logOfTheDocumentationWorks() {
    var counter = GenServer.start(system, "counter", Counter::new);
    Sys.log(counter, true);
    int one = counter.ask(new Counter.Message.Add(1));
    List<ServerEvent> last = Sys.log(counter);
    assertEquals(1, one);
    assertEquals(new ServerEvent.NewState(counter, 1), last.getLast());
  }

  @Test
  @Tag("GS-26")
  void terminateWaitsForEndWithReason() {
    var server = script.start(system);
    Sys.terminate(server, ExitReason.shutdown("enough"));
    assertFalse(server.isAlive());
    assertEquals(List.of("Shutdown 0"), script.ends);
    var other = script.start(system);
    Sys.terminate(other, ExitReason.crashed(new IllegalStateException("on purpose")));
    assertInstanceOf(ExitReason.Crashed.class, other.exitReason().orElseThrow());
    assertEquals(List.of("Shutdown 0", "Crashed 0"), script.ends);
    var third = script.start(system);
    Sys.terminate(third, ExitReason.killed());
    assertFalse(third.isAlive());
    assertEquals(2, script.ends.size());
  }

  @Test
  @Tag("GS-26")
  void terminateRefusesReasonsThatNoActorEndsWith() {
    var server = script.start(system);
    assertThrows(
        IllegalArgumentException.class, () -> Sys.terminate(server, ExitReason.noProcess()));
    assertThrows(
        IllegalArgumentException.class, () -> GenServer.stop(server, ExitReason.noConnection()));
    assertEquals("0", GenServer.call(server, ask("x")));
  }
}
