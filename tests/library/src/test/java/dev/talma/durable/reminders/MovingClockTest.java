package dev.talma.durable.reminders;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.spi.TimeSource;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A test moves its clock while an actor compares its reminders with the time of day.
class MovingClockTest {
  private static final Duration DELAY = Duration.ofSeconds(8);

  private final VirtualTime time = new VirtualTime();
  private final Gate beforeTimer = Gate.closed("the second timer of the reminder");
  private final CompletableFuture<Runnable> search = new CompletableFuture<>();
  private final AtomicInteger rings = new AtomicInteger();

  sealed interface Bell {
    record Wind() implements Bell, Request<Bell, Done> {}

    record Look() implements Bell, Request<Bell, Done> {}

    record Ring() implements Bell {}
  }

  /// Holds up the actor that sets a new timer for the due time.
  private final class SlowClock implements TimeSource {
    @Override
    public long nanoTime() {
      return time.nanoTime();
    }

    @Override
    public Cancellable scheduleSearch(Duration period, Runnable task) {
      search.complete(task);
      return () -> {};
    }

    @Override
    public Instant now() {
      return time.now();
    }

    @Override
    public Cancellable schedule(Duration delay, Runnable task) {
      if (time.elapsed().isPositive() && time.elapsed().plus(delay).equals(DELAY)) {
        assertDoesNotThrow(beforeTimer::pass);
      }
      return time.schedule(delay, task);
    }
  }

  private int handle(int state, Bell message, Context<Bell> ctx) {
    switch (message) {
      case Bell.Wind wind -> {
        ctx.remind("ring", DELAY, new Bell.Ring());
        ctx.reply(wind, Done.DONE);
      }
      case Bell.Look look -> ctx.reply(look, Done.DONE);
      case Bell.Ring() -> rings.incrementAndGet();
    }
    return state;
  }

  @Test
  @Tag("DA-15")
  void reminderComesAtItsTime() {
    var type =
        ActorType.of("bell", Bell.class, () -> Actor.<Bell, Integer>stateful(() -> 0, this::handle))
            .withState(Integer.class)
            .durable();
    try (var system =
        ActorSystem.create(
            "test",
            s -> s.withStore(new MemoryStore()).withTimeSource(new SlowClock()).withTypes(type))) {
      system.actor(type, "a").ask(new Bell.Wind());
      time.advance(Duration.ofSeconds(5));
      search.join().run(); // finds the bell, which is due soon
      beforeTimer.awaitArrival();
      time.advance(Duration.ofSeconds(1));
      beforeTimer.open();
      system.actor(type, "a").ask(new Bell.Look());
      time.advance(Duration.ofSeconds(2));
      Await.until("the bell has rung", () -> rings.get() == 1);
    }
  }
}
