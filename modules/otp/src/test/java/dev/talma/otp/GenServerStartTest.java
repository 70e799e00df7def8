package dev.talma.otp;

import static dev.talma.otp.ScriptedServer.ask;
import static dev.talma.otp.ScriptedServer.say;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.NameTakenException;
import dev.talma.Overflow;
import dev.talma.otp.ScriptedServer.Msg;
import dev.talma.testkit.TestSettings;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the result of a start, for each result of `init` and each way to start.
class GenServerStartTest {
  private static final IllegalStateException FAILURE = new IllegalStateException("on purpose");

  private final TestSystem system = TestSystem.create("test", TestSettings::withVirtualTime);
  private final ScriptedServer script = new ScriptedServer();

  @AfterEach
  void close() {
    system.close();
  }

  /// The result of `init`.
  enum Init {
    OK,
    TIMEOUT,
    CONTINUE,
    HIBERNATE,
    IGNORE,
    STOP,
    STOP_CRASHED,
    STOP_KILLED,
    THROW,
    NULL;

    boolean starts() {
      return compareTo(IGNORE) < 0;
    }

    boolean crashes() {
      return this == STOP_CRASHED || this == THROW || this == NULL;
    }

    InitResult<String> give(ScriptedServer.Server server) {
      return switch (this) {
        case OK -> GenServer.ok("0");
        case TIMEOUT -> GenServer.ok("0", GenServer.timeout(Duration.ofSeconds(1)));
        case CONTINUE -> GenServer.ok("0", server.continueWith(say("on")));
        case HIBERNATE -> GenServer.ok("0", GenServer.hibernate());
        case IGNORE -> GenServer.ignore();
        case STOP -> GenServer.stopInit(ExitReason.shutdown("no"));
        case STOP_CRASHED -> GenServer.stopInit(ExitReason.crashed(FAILURE));
        case STOP_KILLED -> GenServer.stopInit(ExitReason.killed());
        case THROW -> throw FAILURE;
        case NULL -> null;
      };
    }

    void assertReason(ExitReason reason) {
      switch (this) {
        case IGNORE -> assertEquals(ExitReason.normal(), reason);
        case STOP -> assertEquals(ExitReason.shutdown("no"), reason);
        case STOP_CRASHED, THROW -> assertSame(FAILURE, reason.failure().orElseThrow());
        case STOP_KILLED -> assertEquals(ExitReason.killed(), reason);
        case NULL ->
            assertEquals(NullPointerException.class, reason.failure().orElseThrow().getClass());
        default -> throw new AssertionError(this);
      }
    }
  }

  private void expectCrash(Init init) {
    if (init.crashes()) {
      var _ =
          system
              .crashes()
              .expect(init == Init.NULL ? NullPointerException.class : FAILURE.getClass());
    }
  }

  private void assertRuns(Init init, ActorRef<Msg> server) {
    assertEquals("0", GenServer.call(server, ask("x")));
    assertEquals(
        init == Init.CONTINUE
            ? List.of("init", "continue on", "call x")
            : List.of("init", "call x"),
        script.log);
    system.advance(Duration.ofSeconds(1));
    assertFalse(script.log.contains("timeout"), "a call has called it off");
    GenServer.stop(server);
    assertEquals(List.of("Normal 0"), script.ends);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("GS-1")
  void startReturnsReferenceOrThrows(Init init) {
    script.init(init::give);
    if (init.starts()) {
      assertRuns(init, script.start(system));
    } else {
      var failure = assertThrows(StartFailedException.class, () -> script.start(system));
      init.assertReason(failure.reason());
      expectCrash(init);
      assertEquals(List.of(), script.ends);
      var _ = new ScriptedServer().start(system); // the name is free
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("GS-1")
  void startWithoutNameReturnsReferenceOrThrows(Init init) {
    script.init(init::give);
    if (init.starts()) {
      assertRuns(init, GenServer.start(system, script.server()));
    } else {
      init.assertReason(
          assertThrows(StartFailedException.class, () -> GenServer.start(system, script.server()))
              .reason());
      expectCrash(init);
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("GS-1")
  void tryStartReturnsResultOfInit(Init init) {
    script.init(init::give);
    switch (GenServer.tryStart(system, "server", script.server())) {
      case StartResult.Started<Msg>(ActorRef<Msg> ref) -> assertRuns(init, ref);
      case StartResult.Ignored<Msg>() -> assertEquals(Init.IGNORE, init);
      case StartResult.Failed<Msg>(ExitReason reason) -> {
        init.assertReason(reason);
        expectCrash(init);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("GS-2")
  void startLinkEndsOwnerWhenStartFailsButNotAfterIgnore(Init init) {
    script.init(init::give);
    var gate = system.gate("gate");
    CompletableFuture<ActorRef<Msg>> server = new CompletableFuture<>();
    ActorRef<String> owner =
        system.spawn(
            "owner",
            (mailbox, ctx) -> {
              gate.pass();
              try {
                server.complete(GenServer.startLink(ctx, "server", script.server()));
              } catch (StartFailedException e) {
                server.completeExceptionally(e);
              }
              for (var message : mailbox) {
                assertEquals("", message);
              }
            });
    var probe = system.<String>probe("probe");
    probe.watch(owner);
    gate.open();
    if (init.starts()) {
      assertEquals("0", GenServer.call(server.join(), ask("x")));
      server.join().kill();
      assertEquals(ExitReason.killed(), probe.expectDown(owner).reason());
    } else {
      assertTrue(server.handle((ref, failure) -> failure != null).join());
      if (init == Init.IGNORE) {
        system.settle();
        assertTrue(owner.isAlive());
      } else {
        init.assertReason(probe.expectDown(owner).reason());
      }
      expectCrash(init);
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("GS-3")
  void spawnedServerEndsAsItsInitReturns(Init init) {
    script.init(init::give);
    var gate = system.gate("gate");
    ActorRef<Msg> server =
        system.spawn(
            "server",
            GenServer.<Msg>actor(() -> {
              try {
                gate.pass();
              } catch (InterruptedException e) {
                throw new IllegalStateException(e);
              }
              return new ScriptedServer.Server(script);
            }));
    gate.awaitArrival();
    var probe = system.<String>probe("probe");
    probe.watch(server);
    gate.open();
    if (init.starts()) {
      assertRuns(init, server);
    } else {
      init.assertReason(probe.expectDown(server).reason());
      expectCrash(init);
      assertEquals(List.of(), script.ends);
    }
  }

  // --- handleContinue of init

  @Test
  @Tag("GS-4")
  void starterDoesNotWaitForHandleContinueButMessagesDo() {
    var gate = system.gate("gate");
    script.init(s -> GenServer.ok("0", s.continueWith(say("on"))));
    script.on(
        "continue on",
        (s, state) -> {
          gate.pass();
          return GenServer.noReply("1");
        });
    var server = script.start(system);
    GenServer.cast(server, say("a"));
    server.send(say("b"));
    gate.awaitArrival();
    gate.open();
    assertEquals("1", GenServer.call(server, ask("x")));
    assertEquals(List.of("init", "continue on", "cast a", "info b", "call x"), script.log);
  }

  @Test
  @Tag("GS-4")
  void handleContinueOfInitRunsWithoutAMessage() {
    script.init(s -> GenServer.ok("0", s.continueWith(say("on"))));
    ActorRef<Msg> server = system.spawn("server", GenServer.actor(script.server()));
    system.settle();
    assertEquals(List.of("init", "continue on"), script.log);
    assertTrue(server.isAlive());
  }

  @Test
  @Tag("GS-4")
  void handleContinueOfInitRunsFirstWhenMailboxIsFull() {
    var gate = system.gate("gate");
    script.init(s -> {
      gate.pass();
      return GenServer.ok("0", s.continueWith(say("on")));
    });
    for (Overflow overflow : Overflow.values()) {
      script.log.clear();
      ActorRef<Msg> server = system.spawn(GenServer.actor(script.server()).bounded(1, overflow));
      gate.awaitArrival();
      server.send(say("first"));
      gate.letPass(1);
      system.settle();
      assertEquals(List.of("init", "continue on", "info first"), script.log, "" + overflow);
    }
    system.deadLetters().expectNone();
  }

  @Test
  @Tag("GS-4")
  void stopInHandleContinueOfInitEndsServer() {
    script.init(s -> GenServer.ok("0", s.continueWith(say("on"))));
    script.on("continue on", (s, state) -> GenServer.stop(ExitReason.shutdown("no"), "1"));
    var server = script.start(system);
    system.awaitStopped(server);
    assertEquals(List.of("init", "continue on"), script.log);
    assertEquals(List.of("Shutdown 1"), script.ends);
  }

  @Test
  @Tag("GS-4")
  void waitingMessageIsNotHandledAfterStopInHandleContinue() {
    var gate = system.gate("gate");
    script.init(s -> {
      gate.pass();
      return GenServer.ok("0", s.continueWith(say("on")));
    });
    script.on("continue on", (s, state) -> GenServer.stop(ExitReason.normal(), "1"));
    ActorRef<Msg> server = system.spawn("server", GenServer.actor(script.server()));
    gate.awaitArrival();
    server.send(say("first"));
    gate.open();
    system.awaitStopped(server);
    assertEquals(List.of("init", "continue on"), script.log);
    var _ = system.deadLetters().expect(say("first"));
  }

  @Test
  @Tag("GS-17")
  void timeoutReturnedByInitRunsHandleTimeout() {
    script.init(s -> GenServer.ok("0", GenServer.timeout(Duration.ofSeconds(1))));
    var _ = script.start(system);
    system.advance(Duration.ofSeconds(1));
    assertEquals(List.of("init", "timeout"), script.log);
  }

  // --- mistakes

  @Test
  @Tag("GS-1")
  void startWithTakenNameIsRefused() {
    var _ = script.start(system);
    assertThrows(NameTakenException.class, () -> script.start(system));
  }

  @Test
  @Tag("GS-5")
  void instanceThatIsUsedTwiceIsRefused() {
    var server = script.server().get();
    var _ = GenServer.start(system, "first", () -> server);
    var failure =
        assertThrows(
            StartFailedException.class, () -> GenServer.start(system, "second", () -> server));
    assertTrue(failure.getCause().getMessage().contains("a new one each time"));
    system.crashes().expect(IllegalStateException.class);
  }

  @Test
  @Tag("GS-5")
  void startFailsWhenFactoryReturnsNull() {
    var failure =
        assertThrows(
            StartFailedException.class,
            () -> GenServer.<Msg>start(system, "server", () -> (ScriptedServer.Server) null));
    assertEquals(NullPointerException.class, failure.getCause().getClass());
    system.crashes().expect(NullPointerException.class);
  }

  @Test
  @Tag("GS-5")
  void contextIsNotAvailableInConstructor() {
    assertThrows(IllegalStateException.class, () -> script.server().get().ctx());
    assertThrows(IllegalStateException.class, () -> script.server().get().startTask(() -> 1));
  }
}
