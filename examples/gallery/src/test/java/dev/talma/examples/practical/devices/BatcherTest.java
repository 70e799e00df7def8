package dev.talma.examples.practical.devices;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class BatcherTest {
  private final List<Integer> sizes = new CopyOnWriteArrayList<>();

  @Test
  void readingsThatComeDuringAWriteShareBatchesAndAreConfirmedAfterwards(
      TestSystem system, Gate sink) {
    var batcher = start(system, sink);
    var stored = IntStream.range(0, 1_201).mapToObj(_ -> write(batcher)).toList();
    system.await("the batcher has all readings", () -> batcher.waiting() == 0);
    assertFalse(stored.stream().anyMatch(Future::isDone));
    sink.open();
    assertTrue(stored.stream().allMatch(CompletableFuture::join));
    assertEquals(List.of(1, 1_000, 200), sizes);
  }

  @Test
  void writeThatHangsFailsOnlyItsOwnBatch(TestSystem system, Gate sink) {
    var batcher = start(system, sink);
    var first = write(batcher);
    var second = write(batcher);
    sink.awaitArrival();
    system.await("the batcher has both readings", () -> batcher.waiting() == 0);
    system.time().advance(Batcher.WRITE_TIMEOUT);
    assertFalse(first.join());
    sink.open();
    assertTrue(second.join());
  }

  @Test
  void batcherDropsAReadingWhoseCallerHasLeft(TestSystem system, Gate sink) {
    var batcher = start(system, sink);
    write(batcher);
    var left = write(batcher);
    var last = write(batcher);
    system.await("the batcher has all readings", () -> batcher.waiting() == 0);
    left.cancel(false);
    sink.open();
    assertTrue(last.join());
    assertEquals(List.of(1, 1), sizes);
  }

  private ActorRef<Batcher> start(TestSystem system, Gate sink) {
    return system.spawn(
        Batcher.actor(readings -> {
          sink.pass();
          sizes.add(readings.size());
        }));
  }

  private static CompletableFuture<Boolean> write(ActorRef<Batcher> batcher) {
    var reading = new Sink.Reading("hall/door", 1, 20);
    return batcher.askAsync(new Batcher.Write(reading), Duration.ofMinutes(1));
  }
}
