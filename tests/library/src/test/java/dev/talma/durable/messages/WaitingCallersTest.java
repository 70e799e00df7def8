package dev.talma.durable.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskTimeoutException;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.TargetStoppedException;
import dev.talma.durable.MarkedStores;
import dev.talma.observation.DeadLetter;
import dev.talma.otp.CastResult;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import dev.talma.otp.ParallelOptions;
import dev.talma.otp.Registry;
import dev.talma.otp.Task;
import dev.talma.spi.Metrics;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tasks, locks and workflows, while a caller waits for them.
class WaitingCallersTest {
  record Go() implements Request<Go, String> {}

  private static ActorType<Go> durable(Handler<Go> code) {
    return ActorType.of(
            "clerk", Go.class, () -> Actor.handler(() -> code).supervised(Restart.always()))
        .withState(Integer.class)
        .durable();
  }

  private static TestSystem system(ActorType<?>... types) {
    return TestSystem.create(
        "test",
        t ->
            t.withVirtualTime()
                .toleratingCrashes()
                .withSystem(s -> s.withStore(MarkedStores.knowing("clerk")).withTypes(types)));
  }

  @Test
  @Tag("TK-1")
  void durableActorWaitsForItsTask() {
    var clerk =
        durable((go, ctx) -> {
          var work = new CompletableFuture<String>();
          CompletableFuture<String> result = Task.async(ctx, work::get).asFuture();
          work.complete("done");
          ctx.reply(go, result.get());
        });
    try (var system = system()) {
      assertEquals("done", system.actor(clerk, "a").ask(new Go()));
    }
  }

  @Test
  @Tag("RG-17")
  void crashOfADurableActorDoesNotKeepAClosedLock() {
    try (var system = ActorSystem.create("shop", s -> s.withStore(MarkedStores.knowing("clerk")))) {
      var registry = Registry.<String, Go>unique(system, "locks");
      var clerk =
          durable((_, _) -> {
            try (var _ = registry.lock("a")) {
              throw new IOException("down");
            }
          });
      assertThrows(
          TargetStoppedException.class,
          () -> system.actor(clerk, "a").ask(new Go(), Duration.ofSeconds(30)));
      registry.lock("a", Duration.ofSeconds(30)).close();
    }
  }

  @Test
  @Tag("TK-1")
  void pollIsNeitherAFailedAskNorADeadLetter() {
    List<Object> outcomes = new CopyOnWriteArrayList<>();
    var recorder =
        (Metrics.Recorder)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Metrics.Recorder.class},
                (_, method, arguments) ->
                    method.getName().equals("asked") && outcomes.add(arguments[1]));
    var patient =
        WorkflowType.resilient(
                "patient", String.class, String.class, (_, flow) -> flow.receive(String.class))
            .withMessages(String.class);
    try (var system =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(MarkedStores.knowing("clerk"))
                    .withAskTimeout(Duration.ofSeconds(30))
                    .withMetrics(_ -> recorder))) {
      var result = new CompletableFuture<String>();
      Task<String> task = Task.async(system, result::get);
      assertEquals(Optional.empty(), task.yield(Duration.ofMillis(1)));
      result.complete("file");
      assertEquals("file", task.join());
      var workflow = patient.on(system, "a").start("");
      assertThrows(AskTimeoutException.class, () -> workflow.result(Duration.ofMillis(1)));
      Await.until(
          "both polls count",
          () -> Collections.frequency(outcomes, Metrics.AskOutcome.CANCELLED) == 2);
      assertEquals(0, system.counters().deadLetters(DeadLetter.Reason.ABANDONED));
    }
  }

  @Test
  @Tag("WF-20")
  void finishStopsAtTheReminderOfAnotherActor() {
    var order =
        WorkflowType.resilient(
                "order",
                String.class,
                String.class,
                (_, flow) -> flow.receive(String.class, Duration.ofDays(7)).orElse("expired"))
            .withMessages(String.class);
    var bank =
        durable(
                (go, ctx) -> {
                  if (ctx.dueTime().isPresent()) {
                    order.on(ctx.system(), "a").deliver("1", "paid");
                  } else {
                    ctx.remind("clear", Duration.ofDays(1), go);
                  }
                })
            .withIdleTimeout(Duration.ofMinutes(1));
    try (var system = system(bank, order.actors())) {
      system.actor(bank, "a").send(new Go());
      assertEquals("paid", TestWorkflows.finish(system, order.on(system, "a").start("")));
      assertEquals(1, system.time().elapsed().toDays());
    }
  }

  @Test
  @Tag("K-1")
  void noCallbackBeginsAfterAKill() {
    var pages = new AtomicInteger();
    final class Importer extends GenServer<String, Integer> {
      @Override
      protected InitResult<Integer> init() {
        return ok(0, continueWith("page"));
      }

      @Override
      protected CastResult<Integer> handleContinue(String page, Integer state) {
        self().kill();
        return pages.incrementAndGet() < 9 ? noReply(state, continueWith(page)) : noReply(state);
      }
    }
    try (var system = system()) {
      system.awaitStopped(system.spawn(GenServer.actor(Importer::new)));
    }
    assertEquals(1, pages.get());
  }

  /// Reads 400 MB of results, whose first one is slow.
  static final class SlowHead {
    public static void main(String[] args) {
      try (var system = ActorSystem.create("import")) {
        var options = ParallelOptions.limit(4).withTimeout(Duration.ofSeconds(4));
        Task.asyncStream(
                system,
                IntStream.range(0, 4_000).boxed().toList(),
                options,
                i -> i == 0 ? new CompletableFuture<byte[]>().get() : new byte[100_000])
            .forEach(_ -> {});
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"-XX:+UseSerialGC", "-XX:+UseG1GC"})
  @Tag("long")
  @Tag("TK-11")
  void resultsBehindASlowItemDoNotFillTheHeap(String collector) throws Exception {
    Process process =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-Xmx64m",
                collector,
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                SlowHead.class.getName())
            .redirectErrorStream(true)
            .start();
    try {
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, process.waitFor(), output);
    } finally {
      process.destroyForcibly();
    }
  }
}
