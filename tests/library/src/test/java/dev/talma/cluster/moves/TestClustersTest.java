package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.ExpectationError;
import dev.talma.testkit.TestClusters;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Each test checks its result right after `settle`, without a further wait.
class TestClustersTest {
  private final List<String> names = IntStream.range(0, 20).mapToObj(i -> "name-" + i).toList();
  private final Queue<String> shipped = new ConcurrentLinkedQueue<>();

  private final ActorType<String> parcels =
      ActorType.statefulFrom(
          "parcel",
          String.class,
          String.class,
          "new",
          (_, message, ctx) -> {
            if (message.equals("ordered")) {
              ctx.timers().start("ship", "shipped", Duration.ofDays(1));
            } else {
              shipped.add(ctx.self().name());
            }
            return message;
          });

  private final AtomicInteger hops = new AtomicInteger();

  /// Passes a number on to another name, until the number is zero.
  private ActorType<Integer> relays =
      ActorType.statefulFrom(
          "relay",
          Integer.class,
          Integer.class,
          0,
          (count, left, ctx) -> {
            hops.incrementAndGet();
            if (left > 0) {
              ctx.system().actor(this.relays, names.get(left % names.size())).send(left - 1);
            }
            return count + 1;
          });

  @Test
  @Tag("C-82")
  void settleWaitsForMessagesThatActorsSendBetweenNodes() {
    try (var cluster = DevelopmentCluster.start(2, relays)) {
      cluster.actor(relays, "first").send(300);
      TestClusters.settle(cluster.nodes());
      assertEquals(301, hops.get());
    }
  }

  @Test
  @Tag("C-82")
  void settleWaitsForStoredMessages() {
    relays = relays.durable();
    var store = new MemoryStore();
    try (var cluster =
        DevelopmentCluster.start(2, c -> c.withTypes(relays).withSystem(s -> s.withStore(store)))) {
      cluster.actor(relays, "first").send(100);
      TestClusters.settle(cluster.nodes());
      assertEquals(101, hops.get());
    }
  }

  @Test
  void settleLetsATestMoveAVirtualClock() {
    var time = new VirtualTime();
    try (var cluster =
        DevelopmentCluster.start(
            2, c -> c.withTypes(parcels).withSystem(s -> s.withTimeSource(time)))) {
      names.forEach(name -> cluster.actor(parcels, name).send("ordered"));
      TestClusters.settle(cluster.nodes()); // each parcel has set its timer
      time.advance(Duration.ofDays(1));
      TestClusters.settle(cluster.nodes());
      assertEquals(Set.copyOf(names), Set.copyOf(shipped));
    }
  }

  @Test
  @Tag("C-82")
  void settleWaitsUntilACrashedNodeIsRemoved() {
    try (var cluster = DevelopmentCluster.start(2, relays)) {
      cluster.crash(cluster.node(1));
      TestClusters.settle(cluster.nodes());
      assertFalse(cluster.node(0).shares().isEmpty());
      assertEquals(Set.of(cluster.node(0).id()), cluster.node(0).shares().keySet());
    }
  }

  @Test
  void errorNamesABusyActorAndAMissingNode() {
    var release = new CountDownLatch(1);
    Duration patience = Duration.ofMillis(50);
    try (var cluster = DevelopmentCluster.start(2, relays)) {
      var error =
          assertThrows(
              ExpectationError.class,
              () -> TestClusters.settle(List.of(cluster.node(0)), patience));
      assertTrue(error.getMessage().contains("not among the given nodes"), error.getMessage());

      cluster.node(1).spawn("blocked", (_, _) -> release.await());
      error =
          assertThrows(
              ExpectationError.class, () -> TestClusters.settle(cluster.nodes(), patience));
      release.countDown();
      assertTrue(error.getMessage().contains("not idle on node-2: /blocked"), error.getMessage());
    }
  }

  @Test
  void settleRejectsAnEmptyList() {
    assertThrows(IllegalArgumentException.class, () -> TestClusters.settle(List.of()));
  }
}
