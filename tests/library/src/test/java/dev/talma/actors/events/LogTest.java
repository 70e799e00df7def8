package dev.talma.actors.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Restart;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.durable.UnreadableStateException;
import dev.talma.support.LoggedErrors;
import dev.talma.support.NeedsBareSystem;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

/// Tests the log lines of the runtime.
@BothStyles
class LogTest extends StyledContract {

  @Test
  @Tag("V-7")
  @Tag("V-10")
  void crashIsLoggedOnceWithActorMessageAndCause() {
    ActorRef<Cue> linked = start("linked");
    ActorRef<Cue> actor = start("actor");
    tell(linked, ctx -> ctx.link(actor));
    IllegalStateException cause = new IllegalStateException("on purpose");
    try (LoggedErrors log = new LoggedErrors(Level.INFO)) {
      actor.send(
          Cue.act(ctx -> {
            throw cause;
          }));
      awaitEnd(actor);
      awaitEnd(linked);
      List<ILoggingEvent> errors =
          log.events().stream().filter(event -> event.getLevel() == Level.ERROR).toList();
      assertEquals(1, errors.size(), () -> "" + errors);
      ILoggingEvent error = errors.getFirst();
      assertEquals(
          "contract:/actor crashed while it handled " + Cue.Act.class.getName(),
          error.getFormattedMessage());
      assertNotNull(error.getThrowableProxy());
      assertEquals("on purpose", error.getThrowableProxy().getMessage());
      assertEquals("contract:/actor", error.getMDCPropertyMap().get("actor"));
      assertTrue(error.getThrowableProxy().getStackTraceElementProxyArray().length > 0);
    }
  }

  @Test
  @Tag("V-7")
  void crashWithLongCauseChainIsLoggedWithRootCause() {
    Throwable cause = new IllegalStateException("the first to fail");
    for (int i = 0; i < 20_000; i++) {
      cause = new IllegalStateException("on purpose", cause);
    }
    Throwable last = cause;
    ActorRef<Cue> actor = start("actor");
    try (LoggedErrors log = new LoggedErrors(Level.INFO)) {
      actor.send(
          Cue.act(_ -> {
            throw new IllegalStateException("on purpose", last);
          }));
      awaitEnd(actor);
      log.awaitLine("ERROR contract:/actor crashed while it handled");
      ILoggingEvent error =
          log.events().stream()
              .filter(event -> event.getFormattedMessage().contains("crashed while it handled"))
              .findAny()
              .orElseThrow();
      assertEquals("the first to fail", error.getThrowableProxy().getMessage());
      assertTrue(error.getFormattedMessage().length() < 2_000, error::getFormattedMessage);
    }
  }

  @Test
  @Tag("V-7")
  void orderlyEndIsNoError() {
    try (LoggedErrors log = new LoggedErrors(Level.INFO)) {
      for (ExitReason reason : List.of(ExitReason.normal(), ExitReason.shutdown("tired"))) {
        ActorRef<Cue> actor = start("actor");
        actor.stop(reason);
        awaitEnd(actor);
      }
      ActorRef<Cue> actor = start("actor");
      actor.send(Cue.act(Context::stopNow));
      awaitEnd(actor);
      assertEquals(List.of(), log.lines("WARN"));
      assertEquals(List.of(), log.lines("ERROR"));
    }
  }

  @Test
  @Tag("V-7")
  void unreadableStateIsLoggedWithoutStackTrace() {
    ActorRef<Cue> actor = start("actor");
    try (LoggedErrors log = new LoggedErrors(Level.INFO)) {
      actor.send(
          Cue.act(ctx -> {
            throw new UnreadableStateException("the field x is gone");
          }));
      awaitEnd(actor);
      log.awaitLine("ERROR contract:/actor crashed: the field x is gone");
      assertTrue(log.events().stream().allMatch(event -> event.getThrowableProxy() == null));
    }
  }

  @Test
  @Tag("V-8")
  void restartAndEndOfRestartsAreLogged() {
    ActorRef<Cue> actor = start("actor", puppet("actor").supervised(Restart.upTo(1)));
    try (LoggedErrors log = new LoggedErrors(Level.INFO)) {
      actor.send(Cue.crash("first"));
      actor.send(Cue.crash("second"));
      awaitEnd(actor);
      log.awaitLine("WARN contract:/actor restarts at once");
      log.awaitLine("ERROR contract:/actor has crashed too often and is not restarted again");
      assertEquals(2, log.lines("ERROR contract:/actor crashed while it handled").size());
    }
  }

  @Test
  @Tag("V-8")
  void childThatHadToBeKilledIsLogged() {
    ActorRef<Cue> parent = start("parent");
    ActorRef<Cue> slow = startChild(parent, "slow");
    try (LoggedErrors log = new LoggedErrors(Level.INFO)) {
      hold(slow);
      parent.stop();
      system.time().awaitTimers(1);
      system.time().advance(Duration.ofSeconds(5));
      awaitEnd(parent);
      log.awaitLine(
          "WARN contract:/parent/slow did not stop within 5 s and is killed; it was handling "
              + Cue.Act.class.getName()
              + ", at dev.talma.testkit.Gate.");
    }
  }

  @Test
  @Tag("V-9")
  void manyDeadLettersGiveFewLogLines() {
    ActorRef<Cue> actor = start("actor");
    actor.stop();
    awaitEnd(actor);
    try (LoggedErrors log = new LoggedErrors(Level.INFO)) {
      for (int i = 0; i < 10_000; i++) {
        actor.send(Cue.note("late"));
      }
      assertEquals(10_000, system.counters().deadLettersTotal());
      assertTrue(log.events().size() <= 20, () -> log.events().size() + " lines");
    }
  }

  @Test
  @Tag("V-9")
  void eachSystemLogsItsFirstDeadLettersAndTheirNumberAtItsEnd() {
    try (LoggedErrors log = new LoggedErrors(Level.INFO)) {
      for (String name : List.of("one", "two")) {
        try (var other = ActorSystem.create(name)) {
          ActorRef<Cue> actor = other.spawn("actor", puppet("actor"));
          actor.stop();
          awaitEnd(actor);
          for (int i = 0; i < 12; i++) {
            actor.send(Cue.note("late"));
          }
        }
        assertEquals(
            10,
            log.lines("INFO Dead letter (NO_PROCESS)").stream()
                .filter(line -> line.contains(name + ":/actor"))
                .count());
        assertEquals(
            1, log.lines("INFO " + name + " has closed; it had 12 dead letters").size(), name);
      }
    }
  }

  @Test
  @Tag("V-10")
  void withLogContextPutsActorIntoLogContext() {
    try (var marking = ActorSystem.create("marking", s -> s.withLogContext(true))) {
      ActorRef<Cue> actor = marking.spawn("actor", puppet("actor"));
      ActorRef<Cue> child = startChild(actor, "child");
      for (ActorRef<Cue> each : List.of(actor, child, actor)) {
        CompletableFuture<String> mark = new CompletableFuture<>();
        Gate gate = system.gate("in the middle");
        each.send(
            Cue.act(_ -> {
              gate.pass();
              mark.complete(MDC.get("actor"));
            }));
        gate.awaitArrival();
        settled(each.equals(actor) ? child : actor); // makes other actors run in between
        gate.open();
        assertEquals(each.toString(), value(mark));
      }
    }
  }

  @Test
  @Tag("V-10")
  @NeedsBareSystem("expects the default, in which the MDC has no actor")
  void logContextHasNoActorByDefault() {
    ActorRef<Cue> actor = start("actor");
    assertEquals(Optional.empty(), in(actor, _ -> Optional.ofNullable(MDC.get("actor"))));
  }
}
