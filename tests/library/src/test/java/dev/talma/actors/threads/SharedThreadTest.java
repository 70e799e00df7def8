package dev.talma.actors.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.AskTimeoutException;
import dev.talma.actors.contract.Contract;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.Style;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.spi.TimeSource;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/// Tests of the threads that all systems of a JVM share.
@Tag("long")
class SharedThreadTest extends Contract {
  private static final Duration SOON = Duration.ofMillis(1);

  @Override
  public Style style() {
    return Style.HANDLER;
  }

  private static void pass(Gate gate) {
    try {
      gate.pass();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  @Tag("G-4")
  void slowUserTaskDelaysNoTimer() {
    Gate gate = system.gate("a slow task");
    var _ = TimeSource.system().schedule(SOON, () -> pass(gate));
    gate.awaitArrival();
    CompletableFuture<String> next = new CompletableFuture<>();
    var _ = TimeSource.system().schedule(SOON, () -> next.complete("in time"));
    assertEquals("in time", value(next));
    gate.open();
  }

  @Test
  @Tag("G-4")
  void hangingLogDelaysNoTimer() {
    Gate disk = system.gate("the disk of the log");
    Logger logger = (Logger) LoggerFactory.getLogger("dev.talma");
    var appender =
        new AppenderBase<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent event) {
            if (event.getFormattedMessage().contains("did not stop")) {
              pass(disk);
            }
          }
        };
    appender.start();
    logger.setLevel(Level.WARN);
    logger.setAdditive(false);
    logger.addAppender(appender);
    Gate actor = system.gate("an actor that is late to stop");
    try (var other = ActorSystem.create("other");
        var hung = ActorSystem.create("hung", s -> s.withStopTimeout(SOON))) {
      ActorRef<Cue> silent = other.spawn(puppet("silent"));
      hung.spawn(puppet("late")).send(Cue.act(_ -> actor.pass()));
      actor.awaitArrival();
      hung.terminate();
      disk.awaitArrival();
      assertThrows(
          AskTimeoutException.class,
          () -> silent.ask(Cue.question((_, ctx) -> BehaviourContext.of(ctx).hold()), SOON));
    } finally {
      disk.open();
      actor.open();
      logger.detachAppender(appender);
      logger.setAdditive(true);
      logger.setLevel(null);
    }
  }

  @Test
  @Tag("G-5")
  void stackOverflowOfCallingThreadDoesNotStopActors() throws InterruptedException {
    Actor<Object> child = Actor.handler(() -> (_, _) -> {});
    ActorRef<Cue> witness = start("witness");
    for (int i = 0; i < 300; i++) {
      int begin = i % 97; // so that the stack overflows at different places
      Thread walker = new Thread(null, () -> walk(child, begin), "walker", 256_000);
      walker.start();
      walker.join();
      for (ActorRef<Cue> actor : List.of(witness, system.spawn(puppet("fresh")))) {
        assertEquals("echo", value(actor.askAsync(Cue.echo("echo"), AGES)));
      }
    }
  }

  private void walk(Actor<Object> child, int begin) {
    assertThrows(StackOverflowError.class, () -> descend(child, begin));
  }

  @SuppressWarnings("InfiniteRecursion") // on purpose
  private void descend(Actor<Object> child, int left) {
    if (left <= 0) {
      system.spawn(child).send("hello");
    }
    descend(child, left - 1);
  }

  /// The application has its own class loader for Talma, as in an application server.
  @Test
  @Tag("G-6")
  void threadsEndAfterLastSystemOfClassLoader() throws Exception {
    WeakReference<ClassLoader> application = deployAndUndeploy();
    Await.untilPasses(
        PATIENCE,
        () -> {
          System.gc();
          assertNull(application.get());
        });
  }

  private static WeakReference<ClassLoader> deployAndUndeploy() throws Exception {
    URL[] jars = {placeOf(ActorSystem.class), placeOf(LoggerFactory.class)};
    try (var loader = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
      Class<?> systems = loader.loadClass(ActorSystem.class.getName());
      var system =
          (AutoCloseable) systems.getMethod("create", String.class).invoke(null, "application");
      system.close();
      return new WeakReference<>(loader);
    }
  }

  private static URL placeOf(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }
}
