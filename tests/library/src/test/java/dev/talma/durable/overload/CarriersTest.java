package dev.talma.durable.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.support.JavaProcess;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Actors that keep all carrier threads.
class CarriersTest {
  private static final int CARRIERS = Runtime.getRuntime().availableProcessors();

  record Ball(ActorRef<Ball> from) {}

  record Ping() implements Request<Ping, Done> {}

  private volatile boolean isOver;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("OV-6")
  void busyLoopsLetAnIdleActorAnswer(boolean playAlone) {
    try (var system = ActorSystem.create("game")) {
      ActorRef<Ping> idle = system.spawn(Actor.handler(() -> (ping, ctx) -> ctx.reply(ping)));
      var hits = new LongAdder();
      Actor<Ball> player =
          (mailbox, ctx) -> {
            for (Ball ball : mailbox) {
              hits.increment();
              if (!isOver) {
                ball.from.send(new Ball(ctx.self()));
              }
            }
          };
      try {
        for (int i = 0; i < 16 * CARRIERS; i++) {
          ActorRef<Ball> one = system.spawn(player);
          one.send(new Ball(playAlone ? one : system.spawn(player)));
        }
        Await.until("the game runs", () -> hits.sum() > 100_000);
        for (int i = 0; i < 5; i++) {
          assertEquals(Done.DONE, idle.ask(new Ping(), Duration.ofSeconds(15)));
        }
      } finally {
        isOver = true;
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4})
  @Tag("long")
  @Tag("OV-6")
  void otherWorkEndsBeforeEachKindOfBacklog(int carriers) throws IOException {
    assertFair(
        BusyNode.class,
        carriers,
        Stream.concat(Stream.of("reports"), Stream.of(BusyNode.Kind.values()).map(Enum::name)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  @Tag("long")
  @Tag("OV-10")
  void actorsWorkBesideVirtualThreadsThatCompute(int carriers) throws IOException {
    assertFair(ComputingNode.class, carriers, Stream.of("handler", "loop", "idle actor"));
  }

  @Test
  @Tag("long")
  @Tag("OV-10")
  void oneImportAndOneLoginTakeEqualTurnsOnOneCarrier() throws IOException {
    assertFair(ComputingNode.EqualTurns.class, 1, Stream.of("handler", "loop"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 8})
  @Tag("long")
  @Tag("OV-10")
  void busyLoopsOnTheOnlyFreeCarrierTakeShortTurns(int carriers) throws IOException {
    assertFair(OneFreeCarrierNode.class, carriers, Stream.of("loops"));
  }

  private static void assertFair(Class<?> program, int carriers, Stream<String> cases)
      throws IOException {
    var command = JavaProcess.command(System.getProperty("java.class.path"), program);
    command.add(1, "-Djdk.virtualThreadScheduler.parallelism=" + carriers);
    Process node = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (var output = node.inputReader()) {
      List<String> lines = output.readAllLines();
      assertEquals(
          cases.map(it -> "> " + it + ": fair").toList(),
          lines.stream().filter(it -> it.startsWith("> ")).toList(),
          () -> String.join("\n", lines));
    } finally {
      node.destroyForcibly();
    }
  }

  @Test
  @Tag("long")
  @Tag("OV-5")
  void computingActorsAreNamedInAProblem() {
    try (var system = ActorSystem.create("render")) {
      try {
        for (int i = 0; i < CARRIERS; i++) {
          var _ =
              system.spawn(
                  "pdf" + i,
                  (_, _) -> {
                    while (!isOver) {
                      Thread.onSpinWait();
                    }
                  });
        }
        Await.until(
            "it is reported",
            () ->
                system.problems().now().stream()
                    .anyMatch(each -> each.detail().contains("render:/pdf0")));
      } finally {
        isOver = true;
      }
      Await.until("the problem is over", () -> system.problems().now().isEmpty());
    }
  }
}
