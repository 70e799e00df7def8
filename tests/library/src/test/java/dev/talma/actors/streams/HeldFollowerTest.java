package dev.talma.actors.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.actors.streams.Reading.Lost;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.streams.ActorStream;
import dev.talma.streams.SlowSubscriberException;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSettings;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the events that pile up while the hidden follower of a stream cannot run.
@ParameterizedClass
@EnumSource(Distance.class)
@FirstSetupIsQuick
class HeldFollowerTest {
  private final FollowerBrake brake = new FollowerBrake();
  private final CompletableFuture<ActorRef<?>> follower = new CompletableFuture<>();
  private final DevelopmentCluster cluster;
  private final Cluster readers;
  private final ActorStream<Reading> stream;

  HeldFollowerTest(Distance distance) {
    cluster =
        DevelopmentCluster.start(
            1, node -> node.withTypes(Device.STATEFUL).withSystem(it -> it.withTimeSource(brake)));
    readers =
        distance == Distance.LOCAL ? cluster.node(0) : cluster.add(ClusterSettings::withClient);
    stream =
        ActorStream.of(
            readers,
            Device.STATEFUL,
            "door",
            to -> {
              follower.complete(to);
              return new Device.Watch(to);
            });
  }

  @AfterEach
  void close() {
    brake.release();
    cluster.close();
  }

  private void heat(int times) {
    IntStream.range(0, times)
        .forEach(_ -> cluster.actor(Device.STATEFUL, "door").send(new Device.Heat(1)));
    settle();
  }

  private void settle() {
    new ClockDriver(new VirtualTime(), TestSettings.defaults().patience(), cluster::nodes)
        .advanceUntil(Duration.ZERO, () -> {});
  }

  /// {@return a viewer that has read 20} Its follower stood still during a burst from 21 on.
  private Viewer afterBurst(ActorStream<Reading> events, int burst) {
    Viewer viewer = Viewer.of(events, 1);
    viewer.expect(20);
    Gate held = brake.hold(follower.join());
    heat(1);
    held.awaitArrival();
    heat(burst - 1);
    brake.release();
    settle();
    return viewer;
  }

  @Test
  @Tag("ST-23")
  void readerHasTheRoomOfTheMailboxAndTheBufferUntilItHasCaughtUp() {
    Viewer viewer = afterBurst(stream, 2_000);
    viewer.subscription().request(2_000);
    viewer.expect(IntStream.range(21, 2_021).toArray());
    heat(1);
    heat(999);
    assertEquals(0, viewer.unread());
    heat(1);
    viewer.expectError(SlowSubscriberException.class);
  }

  @Test
  @Tag("ST-23")
  void streamFailsBeyondThatRoom() {
    afterBurst(stream, 2_001).expectError(SlowSubscriberException.class);
  }

  @Test
  @Tag("ST-23")
  void markCountsEachDroppedEvent() {
    Viewer viewer = afterBurst(stream.withBuffer(2).droppingOldest(Lost::new), 3_000);
    viewer.subscription().request(9);
    viewer.expect(new Lost(2_998));
    viewer.expect(3_019, 3_020);
    assertEquals(0, readers.counters().deadLettersTotal());
  }

  @Test
  @Tag("ST-15")
  @Tag("ST-23")
  void latestOnlyKeepsTheNewestEventInABoundedMailbox() {
    Viewer viewer = afterBurst(stream.latestOnly(), 3_000);
    viewer.subscription().request(9);
    viewer.expect(3_020);
    long handled = cluster.nodes().stream().mapToLong(node -> node.counters().handled()).sum();
    // The device and its child handle each event, and the follower only what its mailbox has kept.
    assertTrue(handled < 2 * 3_000 + 1_100, handled + " messages were handled");
  }
}
