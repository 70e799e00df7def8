package dev.talma.actors.cooperation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.TaskResult;
import dev.talma.testkit.Gate;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@ParameterizedClass
@EnumSource(Variant.class)
@Tag("J-4")
class TimedAsyncTest {
  sealed interface Job {}

  record Begin(Duration timeout) implements Job {}

  record Ended(TaskResult<String> result) implements Job {}

  record Crash() implements Job {}

  private final TestSystem system;
  private final ActorRef<Job> actor;
  private final Probe<Object> seen;
  private final CompletableFuture<ActorRef<?>> worker = new CompletableFuture<>();
  private final CompletableFuture<String> stubborn = new CompletableFuture<>();
  private final Queue<TaskResult<String>> results = new ConcurrentLinkedQueue<>();
  private final Gate gate;
  private volatile Callable<String> work = () -> "done";

  TimedAsyncTest(Variant variant) {
    // A trial move fails if the worker, its monitor or its timer count as lost.
    ActorType<Job> type = TestActors.moving(variant.type("job", Job.class, _ -> {}, this::handle));
    system = Variant.systemWith(type);
    actor = system.actor(type, "export");
    seen = system.probe();
    gate = system.gate("work");
  }

  private void handle(Job message, Context<Job> ctx) {
    switch (message) {
      case Begin(Duration timeout) -> {
        try {
          worker.complete(ctx.<String>async(work, timeout, Ended::new));
        } catch (IllegalArgumentException rejected) {
          seen.ref().send(rejected);
        }
      }
      case Ended(var result) -> results.add(result);
      case Crash _ -> throw new IllegalStateException("planned");
    }
  }

  @AfterEach
  void close() {
    stubborn.complete("late");
    system.close();
  }

  private void begin(Callable<String> code) {
    work = code;
    actor.send(new Begin(ofSeconds(5)));
  }

  private String waitAtGate() throws InterruptedException {
    gate.pass();
    return "done";
  }

  /// {@return the worker of work that no interrupt ends}
  private ActorRef<?> beginStubbornWork() {
    var hasBegun = new CompletableFuture<Boolean>();
    begin(() -> {
      hasBegun.complete(true);
      return stubborn.join();
    });
    hasBegun.join();
    return worker.join();
  }

  private TaskResult<String> onlyResult() {
    system.advanceThrough(ofSeconds(10));
    assertEquals(1, results.size(), results::toString);
    return results.remove();
  }

  private static Throwable causeOf(TaskResult<String> result) {
    return assertInstanceOf(TaskResult.Failure.class, result).cause();
  }

  @Test
  void workThatEndsJustInTimeGivesItsResult() {
    begin(this::waitAtGate);
    gate.awaitArrival();
    system.advance(ofMillis(4_999));
    gate.open();
    assertEquals(new TaskResult.Success<>("done"), onlyResult());
  }

  @Test
  void timeoutInterruptsTheWorkAndIsItsOnlyResult() {
    var wasInterrupted = new AtomicBoolean();
    begin(() -> {
      try {
        return waitAtGate();
      } catch (InterruptedException _) {
        wasInterrupted.set(true);
        return "fallback";
      }
    });
    gate.awaitArrival();
    system.advance(ofSeconds(5));
    system.awaitStopped(worker.join());
    assertTrue(wasInterrupted.get());
    var late = assertInstanceOf(TimeoutException.class, causeOf(onlyResult()));
    assertTrue(late.getMessage().contains("export"), late::getMessage);
  }

  @Test
  void timeoutComesEvenIfTheWorkIgnoresTheInterrupt() {
    system.settle(beginStubbornWork());
    system.time().advance(ofSeconds(5)); // system.advance would wait until the worker is given up
    system.await("the actor has the result", () -> !results.isEmpty());
    stubborn.complete("late");
    assertInstanceOf(TimeoutException.class, causeOf(onlyResult()));
  }

  @Test
  void failureOfTheWorkIsItsResult() {
    var planned = new IOException("planned");
    begin(() -> {
      throw planned;
    });
    assertSame(planned, causeOf(onlyResult()));
  }

  @Test
  void killedWorkGivesOneFailure() {
    begin(this::waitAtGate);
    gate.awaitArrival();
    worker.join().kill();
    system.awaitStopped(worker.join());
    assertEquals(new TaskResult.Failure<>(ExitReason.killed()), onlyResult());
  }

  @Test
  void crashDropsTheWorkAndItsTimeout() {
    begin(this::waitAtGate);
    gate.awaitArrival();
    actor.send(new Crash());
    system.awaitStopped(worker.join());
    system.advanceThrough(ofSeconds(10));
    assertTrue(results.isEmpty(), results::toString);
  }

  @Test
  void timerEndsWithTheWork() {
    begin(this::waitAtGate);
    gate.awaitArrival();
    system.settle();
    int timers = system.time().pending();
    gate.open();
    system.settle();
    assertEquals(timers - 1, system.time().pending());
  }

  @Test
  void timeoutMustBePositive() {
    actor.send(new Begin(Duration.ZERO));
    seen.expectType(IllegalArgumentException.class);
    system.settle();
    assertTrue(results.isEmpty());
  }
}
