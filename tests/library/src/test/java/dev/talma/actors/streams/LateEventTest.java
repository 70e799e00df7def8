package dev.talma.actors.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.observation.Counters;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import dev.talma.testkit.Gate;
import dev.talma.testkit.Probe;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests an event that reaches the node of a reader after that reader has left.
@Tag("gate")
class LateEventTest {
  private static final AtomicReference<Gate> DECODING = new AtomicReference<>();

  /// The reader's node calls the constructor before it looks for the reader.
  record Slow(int number) {
    Slow {
      try {
        if (DECODING.get() != null) {
          DECODING.get().pass();
        }
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }
  }

  record Watch(ActorRef<Slow> to) implements Subscribe<Watch, Slow> {}

  private static final Slow EVENT = new Slow(1);
  private static final ActorType<Watch> FEED =
      ActorType.of(
          "feed",
          Watch.class,
          () ->
              Actor.handler(
                  () -> (watch, ctx) -> Subscribers.of(ctx, Watch.class).add(watch, EVENT)));

  private final CompletableFuture<ActorRef<?>> follower = new CompletableFuture<>();

  @Test
  @Tag("ST-17")
  void eventOnItsWayToAReaderThatHasLeftIsNoDeadLetter() throws InterruptedException {
    try (Ends ends = Distance.REMOTE.open(FEED)) {
      Gate decoding = ends.gate("decoding");
      DECODING.set(decoding);
      Probe<Slow> reader =
          Probe.in(
              ends.readers(),
              "reader",
              ActorStream.<Watch, Slow>of(
                  ends.readers(),
                  FEED,
                  "a",
                  to -> {
                    follower.complete(to);
                    return new Watch(to);
                  }));
      decoding.awaitArrival();
      reader.stop();
      assertTrue(follower.join().awaitTermination(Duration.ofSeconds(30)));
      decoding.open();
      ends.settle();
      assertEquals(0, ends.count(Counters::deadLettersTotal));
    }
  }
}
