package dev.talma.actors.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests events that find no room in the connection to the node of their reader.
@Tag("gate")
class FullConnectionTest {
  sealed interface Feed {}

  record Watch(ActorRef<Integer> to) implements Feed, Subscribe<Feed, Integer> {}

  record Burst(int events) implements Feed {}

  record LastBurst(int events, boolean completes) implements Feed {}

  private static final ActorType<Feed> FEED =
      ActorType.of("feed", Feed.class, () -> Actor.handler(() -> FullConnectionTest::feed));

  private static final int EVENTS = 20_000;
  private static final int GAP = -1;

  private final List<Integer> seen = new ArrayList<>();
  private final FollowerBrake brake = new FollowerBrake();
  private final CompletableFuture<ActorRef<?>> follower = new CompletableFuture<>();

  private static void feed(Feed message, Context<Feed> ctx) {
    var readers = Subscribers.of(ctx, Watch.class);
    switch (message) {
      case Watch watch -> readers.add(watch, 0);
      case Burst(int events) -> IntStream.rangeClosed(1, events).forEach(readers::send);
      case LastBurst(int events, boolean completes) -> {
        IntStream.rangeClosed(1, events).forEach(readers::send);
        if (completes) {
          readers.complete();
        }
        ctx.stopNow(completes ? ExitReason.shutdown() : ExitReason.normal());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"WAIT,false", "FAIL,false", "DROP,false", "WAIT,true", "DROP,true"})
  @Tag("ST-23")
  void streamFailsAlthoughItsSourceEndsNormally(Outbound.WhenFull whenFull, boolean isDurable) {
    ExitReason end = read(whenFull, isDurable, false, it -> it);
    assertInstanceOf(SlowSubscriberException.class, end.failure().orElse(null), end.toString());
  }

  @ParameterizedTest
  @CsvSource({"WAIT,false,true", "DROP,false,false", "WAIT,true,false", "DROP,true,true"})
  @Tag("ST-23")
  void latestOnlyCompletesWithTheNewestEvent(
      Outbound.WhenFull whenFull, boolean isDurable, boolean completes) {
    ExitReason end = read(whenFull, isDurable, completes, ActorStream::latestOnly);
    assertTrue(end.isOrderly(), end::toString);
    assertEquals(EVENTS, seen.getLast());
  }

  @ParameterizedTest
  @CsvSource({"WAIT,false", "DROP,true"})
  @Tag("ST-23")
  void droppingOldestMarksExactlyTheGapsAndCompletes(
      Outbound.WhenFull whenFull, boolean completes) {
    ExitReason end = read(whenFull, false, completes, it -> it.droppingOldest(_ -> GAP));
    assertTrue(end.isOrderly(), end::toString);
    assertEquals(EVENTS, seen.getLast());
    assertTrue(seen.contains(GAP));
    int previous = 0;
    boolean isMarked = false;
    for (int event : seen) {
      if (event != GAP) {
        assertEquals(isMarked, event != previous + 1, event + " after " + previous);
        previous = event;
      }
      isMarked = event == GAP;
    }
  }

  @Test
  @Tag("ST-8")
  void readersOnAnUnreachableNodeDelayNoOtherReader() throws IOException {
    ActorType<Feed> type = FEED.withRole(Nodes.SOURCES);
    var outbound = Outbound.defaults().withBytes(1_000).withPatience(Duration.ofHours(1));
    try (var nodes = new Nodes(ClusterSettings.defaults().withTypes(type).withOutbound(outbound))) {
      nodes.start(Nodes.SOURCES, false);
      nodes.start(Nodes.READERS, false);
      Cluster home = nodes.of(Nodes.SOURCES);
      Probe<Integer> near = readLatest(home, type, "near");
      List<Probe<Integer>> far =
          IntStream.range(0, 30)
              .mapToObj(i -> readLatest(nodes.of(Nodes.READERS), type, "far-" + i))
              .toList();

      nodes.withoutConnections(() -> {
        home.actor(type, "a").send(new Burst(100));
        Await.until("the near reader has the last event", () -> near.drain().contains(100));
      });
      far.forEach(it -> Await.until(it + " has an event", () -> !it.drain().isEmpty()));
    }
  }

  private static Probe<Integer> readLatest(Cluster node, ActorType<Feed> type, String name) {
    ActorStream<Integer> stream = ActorStream.of(node, type, "a", Watch::new);
    Probe<Integer> reader = Probe.in(node, name, stream.latestOnly());
    reader.expect(0);
    return reader;
  }

  /// {@return how the reader has ended} The buffer has room for the burst, but the connection and the
  /// reader's node take only 1 kB.
  private ExitReason read(
      Outbound.WhenFull whenFull,
      boolean isDurable,
      boolean completes,
      UnaryOperator<ActorStream<Integer>> policy) {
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
      Probe<Integer> reader = Probe.in(front, "reader", policy.apply(stream.withBuffer(50_000)));
      reader.expect(0);
      try {
        Gate _ = brake.hold(follower.join());
        cluster.actor(type, "a").send(new LastBurst(EVENTS, completes));
        Await.until("the source has ended", () -> cluster.node(0).find("/feed:a").isEmpty());
      } finally {
        brake.release();
      }
      Await.until("the stream has ended", () -> !reader.ref().isAlive());
      seen.addAll(reader.drain());
      return reader.ref().exitReason().orElseThrow();
    }
  }
}
