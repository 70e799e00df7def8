package dev.talma.durable.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.durable.Retries;
import dev.talma.durable.Spy;
import dev.talma.durable.Store;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A reminder crashes its actor. A background thread starts the actor again for each retry, and
/// `advanceThrough` has to wait for that thread.
class RetryTimesTest {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final VirtualTime time = new VirtualTime();
  private final List<Long> attempts = new CopyOnWriteArrayList<>();
  private final AtomicInteger reads = new AtomicInteger();
  private volatile boolean holdsStarts;

  enum Bill {
    OPEN,
    CHARGE
  }

  /// Holds the start until the clock has run away, or the testkit evidently polls the store.
  private Actor<Bill> newActor() {
    Duration begin = time.elapsed();
    int before = reads.get();
    Await.until(
        "the testkit waits or has moved on",
        PATIENCE,
        () -> !holdsStarts || reads.get() > before + 20 || !time.elapsed().equals(begin));
    return Actor.stateful(() -> 0, this::handle);
  }

  private Integer handle(Integer state, Bill message, Context<Bill> ctx) {
    if (message == Bill.CHARGE) {
      attempts.add(time.elapsed().toMillis());
      throw new IllegalStateException("on purpose");
    }
    ctx.remind("charge", Duration.ZERO, Bill.CHARGE);
    return state;
  }

  /// {@return a system in which the first of three attempts has failed}
  private TestSystem start(long backoffMillis) {
    var bills =
        ActorType.of("bill", Bill.class, this::newActor)
            .withState(Integer.class)
            .durable()
            .withRetries(new Retries(3, Backoff.fixed(Duration.ofMillis(backoffMillis))));
    Store store =
        Spy.on(
            new MemoryStore(),
            (method, _, call) -> {
              reads.addAndGet(method.equals("failures") ? 1 : 0);
              return call.run();
            });
    var system =
        TestSystem.create(
            "bills",
            test ->
                test.withTime(time)
                    .withPatience(PATIENCE)
                    .toleratingCrashes()
                    .withSystem(s -> s.withStore(store).withTypes(bills)));
    system.actor(bills, "ada").send(Bill.OPEN);
    system.settle();
    return system;
  }

  private void advanceWithSlowStarts(TestSystem system, long millis) {
    holdsStarts = true;
    system.advanceThrough(Duration.ofMillis(millis));
    holdsStarts = false;
  }

  /// A timer starts the actor after a short back-off, and a search of the store after a long one.
  @ParameterizedTest
  @ValueSource(longs = {10, 1_000, 3_600_000})
  @Tag("DU-12")
  void clockStopsAtEachRetry(long backoff) {
    try (var system = start(backoff)) {
      advanceWithSlowStarts(system, 2 * backoff);
      assertEquals(List.of(0L, backoff, 2 * backoff), attempts);
      assertEquals(1, system.parkedWork().count());
    }
  }

  @Test
  @Tag("DU-12")
  void clockStopsAtEachRetryOfAReminderThatWasParked() {
    try (var system = start(1_000)) {
      system.advanceThrough(Duration.ofSeconds(10));
      assertTrue(system.parkedWork().retry(system.parkedWork().list(1).getFirst().id()));
      system.settle();
      advanceWithSlowStarts(system, 10_000);
      assertEquals(List.of(0L, 1_000L, 2_000L, 10_000L, 11_000L, 12_000L), attempts);
    }
  }
}
