package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.store.MemoryStore;
import dev.talma.support.JavaProcess;
import dev.talma.testkit.Await;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests what is left of a system after its end.
@Tag("long")
class ClosedSystemTest {
  private record Add(int amount) implements Request<Add, Integer> {}

  private static final ActorType<Add> SUM =
      ActorType.of("sum", Add.class, ClosedSystemTest::sum).withState(Integer.class).durable();

  private static Actor<Add> sum() {
    return Actor.stateful(
        () -> 0,
        (sum, add, ctx) -> {
          ctx.reply(add, sum + add.amount());
          return sum + add.amount();
        });
  }

  /// A development server often starts an application again with a new class loader, but keeps the
  /// class loader of the libraries. The check has a JVM of its own, because its system must be the
  /// first one, which starts the shared threads.
  @Test
  @Tag("DU-21")
  void closedSystemDoesNotKeepClassLoaderOfApplication() throws Exception {
    Process check =
        new ProcessBuilder(
                JavaProcess.command(System.getProperty("java.class.path"), ClosedSystemTest.class))
            .redirectErrorStream(true)
            .start();
    try {
      String output = check.inputReader().readAllAsString();
      assertEquals(0, check.waitFor(), output);
    } finally {
      check.destroyForcibly();
    }
  }

  public static void main(String[] args) throws Exception {
    WeakReference<ClassLoader> application = startAndClose();
    Await.untilPasses(() -> {
      System.gc();
      assertNull(application.get());
    });
  }

  private static WeakReference<ClassLoader> startAndClose() throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (var application = new URLClassLoader(new URL[0], before)) {
      thread.setContextClassLoader(application);
      try (var system = ActorSystem.create("closed", s -> s.withStore(new MemoryStore()))) {
        assertEquals(5, system.actor(SUM, "five").ask(new Add(5)));
      }
      return new WeakReference<>(application);
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
