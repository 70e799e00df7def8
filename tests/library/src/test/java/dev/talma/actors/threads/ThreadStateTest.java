package dev.talma.actors.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Restart;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.support.NeedsBareSystem;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

/// Tests the state of an actor's thread when the actor begins to run, such as thread locals and the
/// class loader.
@BothStyles
class ThreadStateTest extends StyledContract {
  private static final int ACTORS = 100;
  private static final InheritableThreadLocal<String> USER = new InheritableThreadLocal<>();

  @Test
  @Tag("G-1")
  void actorInheritsNoThreadLocals() {
    USER.set("alice");
    try (var another = ActorSystem.create("another")) {
      for (int i = 0; i < ACTORS; i++) {
        ActorRef<Cue> actor = another.spawn(puppet("actor"));
        assertEquals(Optional.empty(), in(actor, _ -> Optional.ofNullable(USER.get())));
      }
    } finally {
      USER.remove();
    }
  }

  @Test
  @Tag("G-2")
  void contextClassLoaderIsThatOfThreadThatCreatedSystem() {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    ClassLoader application = new ClassLoader(before) {};
    thread.setContextClassLoader(application);
    try (var another = ActorSystem.create("another")) {
      thread.setContextClassLoader(before);
      for (int i = 0; i < ACTORS; i++) {
        assertSame(application, in(another.spawn(puppet("actor")), _ -> loader()));
        assertSame(before, in(system.spawn(puppet("actor")), _ -> loader()));
      }
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  private static ClassLoader loader() {
    return Thread.currentThread().getContextClassLoader();
  }

  @Test
  @Tag("G-3")
  void actorThatSetsExceptionHandlerGoesOn() {
    ActorRef<Cue> actor = start("actor");
    tell(
        actor,
        ctx -> {
          Thread.currentThread().setUncaughtExceptionHandler((_, _) -> {});
          assertNotNull(ctx.spawn("child", puppet("child")));
        });
    settled(actor);
    tell(actor, _ -> Thread.currentThread().setUncaughtExceptionHandler((_, _) -> {}));
    settled(actor);
    assertEquals(0, system.counters().crashes());
  }

  @Test
  @Tag("G-3")
  void changeOfThreadDoesNotReachOtherActors() {
    ClassLoader expected = loader();
    try (var marking = ActorSystem.create("marking", s -> s.withLogContext(true))) {
      for (int i = 0; i < ACTORS; i++) {
        changeTheThread(marking.spawn(puppet("hostile")));
        String found = in(marking.spawn(puppet("victim")), _ -> stateOfTheThread(expected));
        assertEquals("true null false", found.substring(found.indexOf(' ') + 1));
        assertEquals(-1, found.indexOf("hostile"));
      }
    }
  }

  @Test
  @Tag("G-3")
  void changeOfThreadDoesNotReachNextRun() {
    ClassLoader expected = loader();
    ActorRef<Cue> actor = system.spawn("actor", puppet("actor").supervised(Restart.always()));
    changeTheThread(actor);
    actor.send(Cue.crash("x"));
    String found = in(actor, _ -> stateOfTheThread(expected));
    assertEquals(-1, found.indexOf("hostile"));
    assertEquals(" true", found.substring(found.indexOf(' '), found.indexOf(' ') + 5));
  }

  /// Only the second system has the logging context. So nothing cleans the threads after the first.
  @Test
  @Tag("G-3")
  @NeedsBareSystem("expects an MDC without the ids of a trace")
  void logContextOfSystemBeginsWithoutEntriesOfOtherSystems() {
    try (var marking = ActorSystem.create("marking", s -> s.withLogContext(true))) {
      for (int i = 0; i < ACTORS; i++) {
        changeTheThread(start("hostile" + i));
        String entries = in(marking.spawn("victim" + i, puppet("victim")), _ -> logEntries());
        assertEquals("{actor=marking:/victim" + i + "}", entries);
      }
    }
  }

  private static String logEntries() {
    return String.valueOf(MDC.getCopyOfContextMap());
  }

  private static void changeTheThread(ActorRef<Cue> hostile) {
    tell(
        hostile,
        _ -> {
          Thread thread = Thread.currentThread();
          thread.setName("hostile");
          thread.setContextClassLoader(null);
          thread.setUncaughtExceptionHandler(null);
          MDC.put("user", "alice");
          thread.interrupt();
        });
  }

  private static String stateOfTheThread(ClassLoader expected) {
    Thread thread = Thread.currentThread();
    return String.join(
        " ",
        thread.getName(),
        String.valueOf(loader() == expected),
        String.valueOf(MDC.get("user")),
        String.valueOf(thread.isInterrupted()));
  }
}
