package dev.talma.observer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.testkit.Await;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// An operator looks at a process whose actors fill its heap.
@Tag("long")
class FullHeapTest {
  /// Ends with an error if a question fails, or if a look needs more than 16 bytes for each actor.
  static final class Leak {
    private static final int ACTORS = 200_000;

    private Leak() {}

    public static void main(String[] args) throws InterruptedException {
      var system = ActorSystem.create("shop");
      var sessions =
          ActorType.stateful("session", String.class, Integer.class, () -> 0, (n, _, _) -> n + 1);
      ObserverPage page = ObserverPage.of(system);
      for (int i = 0; i < ACTORS; i++) {
        system.actor(sessions, "visitor-" + i).send("hello");
      }
      Await.until(
          "all actors are idle",
          Duration.ofMinutes(1),
          () -> system.counters().handled() == ACTORS);
      long before = used();
      var count = new AtomicInteger();
      long[] during = {0};
      var _ =
          ActorsSnapshot.at(
              new ActorTree(system).top(),
              0,
              null,
              ActorsSnapshot.MAX_COUNTED,
              _ -> during[0] = count.incrementAndGet() == ACTORS ? used() : during[0]);
      boolean isRight = during[0] - before < 16L * ACTORS;

      List<byte[]> ballast = new ArrayList<>();
      while (Runtime.getRuntime().maxMemory() - used() > 20_000_000) {
        IntStream.range(0, 50).forEach(_ -> ballast.add(new byte[100_000]));
      }
      for (String question :
          List.of(
              "{'type':'Pulse'}",
              "{'type':'Children','path':'/','from':0,'count':100}",
              "{'type':'Search','text':'visitor','count':200}")) {
        var call =
            new ObserverPage.Call(
                "POST", "ask", _ -> Optional.empty(), question.replace('\'', '"'));
        var visitor = new ObserverPage.Visitor("", "here", false, Map.of());
        Await.until(
            question,
            Duration.ofMinutes(1),
            () -> page.serve(call, visitor).body().contains(":" + ACTORS));
      }
      Runtime.getRuntime().halt(isRight && !ballast.isEmpty() ? 0 : 1);
    }

    private static long used() {
      ManagementFactory.getMemoryMXBean().gc();
      return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
  }

  @Test
  @Tag("V-22")
  @Timeout(240)
  void lookKeepsNoCopyOfTheTree() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseG1GC",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                Leak.class.getName())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      assertEquals(0, process.waitFor());
    } finally {
      process.destroyForcibly();
    }
  }
}
