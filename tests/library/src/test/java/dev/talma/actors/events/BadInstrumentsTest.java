package dev.talma.actors.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Style;
import dev.talma.spi.Metrics;
import dev.talma.spi.Tracing;
import dev.talma.testkit.Await;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

/// Tests that metrics and tracing that fail or are slow do no harm to the system that they watch.
@BothStyles
class BadInstrumentsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int MANY = 2_000;

  private sealed interface Job {
    record Echo(String text) implements Job, Request<Job, String> {}

    record Done(String text) implements Job {}

    record AskOther(ActorRef<Job> other) implements Job {}

    record Wait() implements Job {}

    record Compute() implements Job {}

    record Crash() implements Job {}

    record Block(CountDownLatch gate) implements Job {}
  }

  @Parameter Style style;
  private final LinkedBlockingQueue<String> done = new LinkedBlockingQueue<>();

  private void work(Job job, Context<Job> ctx) throws InterruptedException {
    switch (job) {
      case Job.Echo echo -> ctx.reply(echo, echo.text());
      case Job.Done(String text) -> done.add(text);
      case Job.AskOther(ActorRef<Job> other) ->
          ctx.ask(other, new Job.Echo("asked"), PATIENCE, Job.Done::new, _ -> new Job.Crash());
      case Job.Wait _ -> ctx.schedule(new Job.Done("waited"), Duration.ofMillis(1));
      case Job.Compute _ -> ctx.async(() -> "computed", result -> new Job.Done(result.orThrow()));
      case Job.Crash _ -> throw new IllegalStateException("on purpose");
      case Job.Block(CountDownLatch gate) -> gate.await();
    }
  }

  /// {@return an object whose methods all do the same}
  private static <T> T all(Class<T> type, InvocationHandler behaviour) {
    return type.cast(
        Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, behaviour));
  }

  private static final InvocationHandler THROWS =
      (_, method, _) -> {
        throw new IllegalStateException(method.getName() + " fails on purpose");
      };

  private static final InvocationHandler RETURNS_NULL = (_, _, _) -> null;

  /// Lets an actor do everything that metrics and tracing hear of.
  private void assertActorsWork(Metrics metrics, Tracing tracing) throws Exception {
    try (ActorSystem system =
        ActorSystem.create("shop", s -> s.withMetrics(metrics).withTracing(tracing))) {
      ActorRef<Job> a = system.spawn("a", style.of(this::work));
      ActorRef<Job> b = system.spawn("b", style.of(this::work));
      assertEquals("hello", a.ask(new Job.Echo("hello")));
      assertEquals("later", a.askAsync(new Job.Echo("later")).get(30, TimeUnit.SECONDS));
      a.send(new Job.AskOther(b));
      assertDone("asked");
      a.send(new Job.Wait());
      assertDone("waited");
      a.send(new Job.Compute());
      assertDone("computed");
      a.send(new Job.Crash());
      assertTrue(a.awaitTermination(PATIENCE));
    }
  }

  private void assertDone(String expected) throws InterruptedException {
    assertEquals(expected, done.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
  }

  @Test
  @Tag("V-16")
  void actorsWorkIfEachCallFails() throws Exception {
    assertActorsWork(all(Metrics.class, THROWS), all(Tracing.class, THROWS));
    assertActorsWork(all(Metrics.class, RETURNS_NULL), all(Tracing.class, RETURNS_NULL));
  }

  @Test
  @Tag("V-16")
  void actorsWorkIfEachCallOfRecordersAndTracesFails() throws Exception {
    for (InvocationHandler behaviour : List.of(THROWS, RETURNS_NULL)) {
      Metrics.Recorder recorder = all(Metrics.Recorder.class, behaviour);
      Tracing.Trace trace = all(Tracing.Trace.class, behaviour);
      assertActorsWork(_ -> recorder, all(Tracing.class, (_, _, _) -> trace));
    }
  }

  @Test
  @Tag("V-16")
  void actorsWorkIfSpansFail() throws Exception {
    Tracing.Span span = all(Tracing.Span.class, THROWS);
    Tracing.Trace trace =
        all(
            Tracing.Trace.class,
            (_, method, _) -> method.getReturnType() == Tracing.Span.class ? span : null);
    assertActorsWork(all(Metrics.class, THROWS), all(Tracing.class, (_, _, _) -> trace));
  }

  /// Counts the asks that have timed out, but only after the gate has opened.
  private record Slow(CountDownLatch gate, AtomicInteger timedOut)
      implements Metrics, Metrics.Recorder {
    @Override
    public Recorder begin(ActorSystem system) {
      return this;
    }

    @Override
    public void typeStarted(String type, LongSupplier waiting) {}

    @Override
    public void asked(String type, AskOutcome outcome, Duration took) {
      try {
        gate.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      if (outcome == AskOutcome.TIMED_OUT) {
        timedOut.incrementAndGet();
      }
    }

    @Override
    public void committed(int changes, boolean succeeded, Duration took) {}

    @Override
    public void end() {}
  }

  @Test
  @Tag("V-16")
  void slowMetricsGetToKnowEachOfManyAsksThatTimeOut() {
    Slow metrics = new Slow(new CountDownLatch(1), new AtomicInteger());
    try (ActorSystem system = ActorSystem.create("shop", s -> s.withMetrics(metrics))) {
      ActorRef<Job> a = system.spawn("a", style.of(this::work));
      a.send(new Job.Block(metrics.gate));
      List<CompletableFuture<String>> asks =
          Stream.generate(() -> a.askAsync(new Job.Echo("hello"), Duration.ofMillis(1)))
              .limit(MANY)
              .toList();
      for (CompletableFuture<String> ask : asks) {
        assertEquals("late", ask.exceptionally(_ -> "late").join());
      }
      metrics.gate.countDown();
      Await.untilPasses(PATIENCE, () -> assertEquals(MANY, metrics.timedOut.get()));
    }
  }
}
