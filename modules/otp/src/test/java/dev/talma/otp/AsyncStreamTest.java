package dev.talma.otp;

import static dev.talma.otp.TaskTest.priceOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.AskInterruptedException;
import dev.talma.TaskResult;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests [Task#asyncStream] with failures, timeouts, and results without an order.
class AsyncStreamTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final TestSystem system =
      TestSystem.create("test", settings -> settings.withVirtualTime().toleratingCrashes());

  @AfterEach
  void close() {
    system.close();
  }

  private static <R> TaskResult<R> success(R value) {
    return new TaskResult.Success<>(value);
  }

  private static Throwable causeOf(TaskResult<?> result) {
    var failure = assertInstanceOf(TaskResult.Failure.class, result);
    return failure.reason().failure().orElseThrow();
  }

  private void assertNothingRuns() {
    system.settle();
    assertEquals(List.of(), system.snapshot().children(), system.tree());
  }

  @Test
  @Tag("TK-11")
  void failureOfOneItemIsAResultAndOtherItemsContinue() {
    List<String> items = List.of("pen", "", "table");
    var options = ParallelOptions.limit(2).withTimeout(Duration.ofSeconds(5));
    List<TaskResult<Integer>> all =
        Task.asyncStream(system, items, options, item -> priceOf(item)).toList();
    assertEquals(success(3), all.get(0));
    assertInstanceOf(IOException.class, causeOf(all.get(1)));
    assertEquals(success(5), all.get(2));
    assertNothingRuns();
  }

  @Test
  @Tag("TK-11")
  void itemThatTakesTooLongIsCancelledAndFails() {
    Gate gate = system.gate("slow");
    CompletableFuture<List<TaskResult<Integer>>> all =
        CompletableFuture.supplyAsync(() ->
            Task.asyncStream(
                    system,
                    List.of(1, 2, 3),
                    ParallelOptions.limit(1).withTimeout(SECOND),
                    n -> {
                      if (n == 2) {
                        gate.pass();
                      }
                      return n;
                    })
                .toList());
    gate.awaitArrival();
    system.advance(SECOND);
    assertEquals(success(1), all.join().get(0));
    assertInstanceOf(TimeoutException.class, causeOf(all.join().get(1)));
    assertEquals(success(3), all.join().get(2));
    assertNothingRuns();
  }

  @Test
  @Tag("TK-11")
  void parallelMapFailsWhenAnItemTakesTooLong() {
    Gate gate = system.gate("slow");
    CompletableFuture<List<Integer>> all =
        CompletableFuture.supplyAsync(() ->
            Task.parallelMap(
                system,
                List.of(1),
                ParallelOptions.limit(1).withTimeout(SECOND),
                n -> {
                  gate.pass();
                  return n;
                }));
    gate.awaitArrival();
    system.advance(SECOND);
    var failure = assertThrows(CompletionException.class, all::join).getCause();
    assertInstanceOf(TaskFailedException.class, failure);
    assertInstanceOf(TimeoutException.class, failure.getCause());
  }

  @Test
  @Tag("TK-11")
  void withoutOrderSlowItemDoesNotDelayOtherResults() {
    Gate gate = system.gate("slow");
    var options = ParallelOptions.limit(2).withoutOrder();
    Stream<TaskResult<Integer>> stream =
        Task.asyncStream(
            system,
            List.of(1, 2, 3),
            options,
            n -> {
              if (n == 1) {
                gate.pass();
              }
              return n;
            });
    Iterator<TaskResult<Integer>> results = stream.iterator();
    assertEquals(success(2), results.next());
    assertEquals(success(3), results.next());
    gate.open();
    assertEquals(success(1), results.next());
    assertFalse(results.hasNext());
  }

  /// All items but the first two wait, so the number of taken items does not depend on the order in
  /// which the tasks end.
  @Test
  @Tag("TK-11")
  void streamIsLazyAndCloseCancelsItsTasks() {
    Gate gate = system.gate("never");
    AtomicInteger taken = new AtomicInteger();
    Iterable<Integer> endless = () -> Stream.generate(taken::getAndIncrement).iterator();
    try (var stream =
        Task.asyncStream(
            system,
            endless,
            ParallelOptions.limit(3),
            n -> {
              if (n > 1) {
                gate.pass();
              }
              return n;
            })) {
      assertEquals(0, taken.get());
      assertEquals(List.of(success(0), success(1)), stream.limit(2).toList());
    }
    assertNothingRuns();
    assertEquals(4, taken.get(), "three at first, and one for the task that has ended first");
  }

  @Test
  @Tag("TK-11")
  void laterItemsRunWhileTheReaderWaitsForASlowOne() {
    Gate gate = system.gate("slow");
    List<Integer> items = Stream.iterate(0, n -> n + 1).limit(10).toList();
    var results =
        Task.asyncStream(
            system,
            items,
            ParallelOptions.limit(2),
            n -> {
              if (n == 0) {
                gate.pass();
              } else if (n == 9) {
                gate.open();
              }
              return n;
            });
    assertEquals(items.stream().map(AsyncStreamTest::success).toList(), results.toList());
  }

  @Test
  @Tag("TK-11")
  void interruptEndsStreamAndItsTasks() {
    Gate gate = system.gate("slow");
    Stream<TaskResult<Integer>> stream =
        Task.asyncStream(
            system,
            List.of(1, 2),
            ParallelOptions.limit(1),
            n -> {
              gate.pass();
              return n;
            });
    Thread.currentThread().interrupt();
    assertThrows(AskInterruptedException.class, stream::toList);
    assertTrue(Thread.interrupted());
    assertNothingRuns();
  }

  @Test
  @Tag("TK-11")
  void illegalOptionsAreRefused() {
    assertThrows(IllegalArgumentException.class, () -> ParallelOptions.limit(0));
    assertThrows(
        IllegalArgumentException.class, () -> ParallelOptions.limit(1).withTimeout(Duration.ZERO));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("TK-11")
  void finishedResultsDoNotWaitForAQuietSource(boolean isOrdered) {
    var queue = new LinkedBlockingQueue<>(List.of(1, 2, 3));
    var isReleased = new AtomicBoolean();
    Iterable<Integer> jobs =
        () ->
            Stream.generate(
                    () -> {
                      try {
                        return queue.take();
                      } catch (InterruptedException e) {
                        isReleased.set(true);
                        throw new IllegalStateException(e);
                      }
                    })
                .iterator();
    var options =
        isOrdered
            ? ParallelOptions.limit(8).withItemsReadByCaller(false)
            : ParallelOptions.limit(8).withoutOrder().withItemsReadByCaller(false);
    try (var stream = Task.asyncStream(system, jobs, options, job -> job)) {
      var results = stream.iterator();
      assertEquals(
          Set.of(success(1), success(2), success(3)),
          Set.copyOf(Stream.generate(results::next).limit(3).toList()));
      queue.add(4);
      assertEquals(success(4), results.next());
    }
    system.await("the close ends the wait for the source", isReleased::get);
  }

  @Test
  void callerReadsTheItemsIfItSaysSo() {
    Iterable<Thread> readers = () -> Stream.generate(Thread::currentThread).limit(5).iterator();
    assertEquals(
        List.of(success(Thread.currentThread())),
        Task.asyncStream(
                system,
                readers,
                ParallelOptions.limit(4).withoutOrder().withItemsReadByCaller(true),
                it -> it)
            .distinct()
            .toList());
  }

  @Test
  void firstItemMayWaitForAMuchLaterOne() {
    var last = new CompletableFuture<Boolean>();
    List<Integer> items = IntStream.range(0, 3_000).boxed().toList();
    assertEquals(
        3_000,
        Task.asyncStream(
                system,
                items,
                ParallelOptions.limit(4),
                i -> i == 0 ? last.get() : i == 2_999 && last.complete(true))
            .count());
  }
}
