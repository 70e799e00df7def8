package dev.talma.actors.streams;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.Outbound;
import dev.talma.store.MemoryStore;
import dev.talma.streams.ActorStream;
import dev.talma.streams.SlowSubscriberException;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.Probe;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests events that find no room in the connection to the node of their reader.
@Tag("gate")
class FullConnectionTest {
  sealed interface Feed {}

  record Watch(ActorRef<Integer> to) implements Feed, Subscribe<Feed, Integer> {}

  record LastBurst(int events) implements Feed {}

  private static final ActorType<Feed> FEED =
      ActorType.of("feed", Feed.class, () -> Actor.handler(() -> FullConnectionTest::feed));

  private final FollowerBrake brake = new FollowerBrake();
  private final CompletableFuture<ActorRef<?>> follower = new CompletableFuture<>();

  private static void feed(Feed message, Context<Feed> ctx) {
    var readers = Subscribers.of(ctx, Watch.class);
    switch (message) {
      case Watch watch -> readers.add(watch, 0);
      case LastBurst(int events) -> {
        IntStream.rangeClosed(1, events).forEach(readers::send);
        ctx.stopNow(ExitReason.normal());
      }
    }
  }

  /// The buffer has room for the burst, but the connection and the reader's node take only 1 kB.
  @ParameterizedTest
  @CsvSource({"WAIT,false", "FAIL,false", "DROP,false", "WAIT,true", "DROP,true"})
  @Tag("ST-23")
  void streamFailsAlthoughItsSourceEndsNormally(Outbound.WhenFull whenFull, boolean isDurable) {
    ActorType<Feed> type = isDurable ? FEED.withState(Integer.class).durable() : FEED;
    var store = new MemoryStore();
    try (var cluster =
        DevelopmentCluster.start(
            1,
            node ->
                node.withTypes(type)
                    .withOutbound(Outbound.defaults().withBytes(1_000).withWhenFull(whenFull))
                    .withSystem(it -> it.withStore(store).withTimeSource(brake)))) {
      Cluster front = cluster.add(ClusterSettings::withClient);
      ActorStream<Integer> stream =
          ActorStream.of(
              front,
              type,
              "a",
              to -> {
                follower.complete(to);
                return new Watch(to);
              });
      Probe<Integer> reader = Probe.in(front, "reader", stream.withBuffer(50_000));
      reader.expect(0);
      try {
        Gate _ = brake.hold(follower.join());
        cluster.actor(type, "a").send(new LastBurst(20_000));
        Await.until("the source has ended", () -> cluster.node(0).find("/feed:a").isEmpty());
      } finally {
        brake.release();
      }
      Await.until("the stream has ended", () -> !reader.ref().isAlive());
      ExitReason end = reader.ref().exitReason().orElseThrow();
      assertInstanceOf(SlowSubscriberException.class, end.failure().orElse(null), end.toString());
    }
  }
}
