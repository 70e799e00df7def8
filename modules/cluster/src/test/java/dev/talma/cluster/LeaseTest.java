package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Cancellable;
import dev.talma.SystemClosedException;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests [Cluster#lock] and [Cluster#lead].
class LeaseTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration SHORT = Duration.ofMillis(20);

  /// A node that has become the leader.
  private record Led(String node, long token) {}

  private final BlockingQueue<Led> leaders = new LinkedBlockingQueue<>();

  private static Lease lock(Cluster node) throws InterruptedException {
    return node.lock("work", LONG).orElseThrow();
  }

  /// Makes a node a candidate. If the node becomes the leader, it leads until the leading thread is
  /// interrupted.
  private Cancellable stand(Cluster node) {
    return node.lead(
        "work",
        lease -> {
          leaders.add(new Led(node.name(), lease.token()));
          new CountDownLatch(1).await();
        });
  }

  private Led nextLeader() throws InterruptedException {
    Led next = leaders.poll(LONG.toSeconds(), TimeUnit.SECONDS);
    return Optional.ofNullable(next).orElseThrow(() -> new AssertionError("no node leads"));
  }

  // --- locks

  @Test
  @Tag("C-41")
  void lockTimesOutWhileAnotherNodeOrThreadHasLease() throws Exception {
    try (var cluster = DevelopmentCluster.start(2)) {
      try (Lease lease = lock(cluster.node(0))) {
        assertEquals("work", lease.name());
        assertTrue(lease.isHeld());
        for (Cluster node : cluster.nodes()) {
          assertEquals(Optional.empty(), node.lock("work", SHORT));
          try (Lease other = node.lock("other work", LONG).orElseThrow()) {
            assertTrue(other.isHeld());
          }
        }
        assertTrue(lease.isHeld());
      }
    }
  }

  @Test
  @Tag("C-41")
  void viewShowsHolderOfLease() throws Exception {
    try (var cluster = DevelopmentCluster.start(2);
        Lease lease = lock(cluster.node(1))) {
      ClusterView view = cluster.node(1).view().orElseThrow();
      assertEquals(
          Map.of("work", new ClusterView.Holder(cluster.node(1).id(), lease.token())),
          view.leases());
      assertTrue(view.number() > 0);
      assertEquals(1, view.voters().size());
    }
  }

  @Test
  void closedLeaseGoesToNextNodeWithHigherToken() throws Exception {
    try (var cluster = DevelopmentCluster.start(2)) {
      Lease first = lock(cluster.node(0));
      first.close();
      assertFalse(first.isHeld());
      try (Lease second = lock(cluster.node(1))) {
        first.close(); // has no effect
        assertTrue(second.isHeld());
        assertTrue(second.token() > first.token());
      }
    }
  }

  @Test
  @Tag("C-43")
  void leaseOfCrashedNodeGoesToNextNodeWithHigherToken() throws Exception {
    try (var cluster = DevelopmentCluster.start(2)) {
      Cluster doomed = cluster.node(1);
      Lease first = lock(doomed);
      cluster.crash(doomed);
      assertFalse(first.isHeld());
      try (Lease second = lock(cluster.node(0))) {
        assertTrue(second.token() > first.token());
      }
    }
  }

  @Test
  @Tag("C-41")
  void onlyOneThreadOfAllNodesHasLeaseAtOnce() throws Exception {
    AtomicInteger inside = new AtomicInteger();
    List<Long> tokens = new ArrayList<>(); // only the thread with the lease changes this list
    try (var cluster = DevelopmentCluster.start(3);
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> all = new ArrayList<>();
      for (int i = 0; i < 30; i++) {
        Cluster node = cluster.node(i % 3);
        all.add(
            threads.submit(() -> {
              try (Lease lease = lock(node)) {
                assertEquals(1, inside.incrementAndGet());
                tokens.add(lease.token());
                assertEquals(0, inside.decrementAndGet());
              }
              return null;
            }));
      }
      for (Future<?> each : all) {
        each.get(LONG.toSeconds(), TimeUnit.SECONDS);
      }
    }
    assertEquals(30, tokens.size());
    assertEquals(tokens.stream().distinct().sorted().toList(), tokens);
  }

  @Test
  void leaseIsHeldAtOnceOnNodeThatHasJustStarted() throws Exception {
    try (Cluster alone = Cluster.join(s -> s.withTiming(Timing.local()));
        Lease lease = lock(alone)) {
      assertTrue(lease.isHeld());
    }
  }

  // --- leaders

  @Test
  @Tag("C-42")
  void anotherNodeLeadsAfterLeaderHasCrashed() throws Exception {
    try (var cluster = DevelopmentCluster.start(3)) {
      cluster.nodes().forEach(this::stand);
      Led first = nextLeader();
      cluster.crash(node(cluster, first));
      Led second = nextLeader();
      assertTrue(second.token() > first.token());
      cluster.leave(node(cluster, second));
      Led third = nextLeader();
      assertTrue(third.token() > second.token());
      assertEquals(List.of(third.node()), cluster.nodes().stream().map(Cluster::name).toList());
      assertEquals(List.of(), List.copyOf(leaders));
    }
  }

  private static Cluster node(DevelopmentCluster cluster, Led leader) {
    return cluster.nodes().stream()
        .filter(node -> node.name().equals(leader.node()))
        .findFirst()
        .orElseThrow();
  }

  @Test
  @Tag("C-42")
  void cancelledLeaderIsInterruptedAndAnotherNodeLeads() throws Exception {
    try (var cluster = DevelopmentCluster.start(2)) {
      Cancellable first = stand(cluster.node(0));
      assertEquals("node-1", nextLeader().node());
      stand(cluster.node(1));
      first.cancel();
      assertEquals("node-2", nextLeader().node());
    }
  }

  @Test
  void taskThatReturnsGivesLeaseBackAndDoesNotRunAgain() throws Exception {
    try (var cluster = DevelopmentCluster.start(1)) {
      Cluster node = cluster.node(0);
      node.lead("work", lease -> leaders.add(new Led("once", lease.token())));
      Led once = nextLeader();
      try (Lease next = lock(node)) {
        assertTrue(next.token() > once.token());
      }
      stand(node);
      assertEquals("node-1", nextLeader().node());
    }
  }

  @Test
  void taskThatFailsRunsAgainWithHigherToken() throws Exception {
    try (var cluster = DevelopmentCluster.start(1)) {
      cluster
          .node(0)
          .lead(
              "work",
              lease -> {
                leaders.add(new Led("fails", lease.token()));
                throw new IllegalStateException("made to fail");
              });
      Led first = nextLeader();
      assertTrue(nextLeader().token() > first.token());
    }
  }

  // --- refusals

  @ParameterizedTest
  @ValueSource(ints = {0, 256})
  void nameWithWrongLengthIsRefused(int length) {
    String name = "n".repeat(length);
    try (Cluster node = Cluster.join(s -> s.withTiming(Timing.local()))) {
      var e = assertThrows(IllegalArgumentException.class, () -> node.lock(name, LONG));
      assertEquals(
          "The name of a lease has 1 to 255 characters; this one has " + length, e.getMessage());
      assertThrows(IllegalArgumentException.class, () -> node.lead(name, _ -> {}));
    }
  }

  @Test
  @Tag("C-42")
  void leavingNodeKeepsLeaseUntilTaskHasEnded() throws Exception {
    var release = new CompletableFuture<Void>();
    try (var cluster = DevelopmentCluster.start(2)) {
      Cluster leaver = cluster.node(1);
      Lease lease = leadWithoutEnd(leaver, release);
      Cancellable _ = stand(cluster.node(0));
      Thread leaving = Thread.ofVirtual().start(() -> cluster.leave(leaver));
      Await.until("the task is told to end", () -> !lease.isHeld());
      Await.until("all names have moved", () -> cluster.node(0).shares().size() == 1);
      assertFalse(leaving.join(Duration.ofMillis(300)), "the node waits for the task");
      assertTrue(leaders.isEmpty(), leaders::toString);
      release.complete(null);
      assertTrue(nextLeader().token() > lease.token());
      leaving.join();
    } finally {
      release.complete(null);
    }
  }

  @Test
  @Tag("C-42")
  void leaveTimeoutEndsWaitForTask() throws Exception {
    var release = new CompletableFuture<Void>();
    try (var cluster = DevelopmentCluster.start(1, s -> s.withLeaveTimeout(SHORT))) {
      Lease lease = leadWithoutEnd(cluster.node(0), release);
      cluster.node(0).close();
      assertFalse(lease.isHeld());
    } finally {
      release.complete(null);
    }
  }

  @Test
  void taskThatClosesItsNodeDoesNotWaitForItself() throws Exception {
    Duration endless = Duration.ofHours(1);
    try (var cluster = DevelopmentCluster.start(1, s -> s.withLeaveTimeout(endless))) {
      Cluster node = cluster.node(0);
      var heldAfterClose = new CompletableFuture<Boolean>();
      Cancellable _ =
          node.lead(
              "work",
              lease -> {
                node.close();
                heldAfterClose.complete(lease.isHeld());
              });
      assertFalse(heldAfterClose.get(LONG.toSeconds(), TimeUnit.SECONDS));
    }
  }

  /// Makes a node the leader, with a task that ignores interrupts.
  private static Lease leadWithoutEnd(Cluster node, CompletableFuture<Void> release)
      throws Exception {
    var begun = new CompletableFuture<Lease>();
    Cancellable _ =
        node.lead(
            "work",
            lease -> {
              begun.complete(lease);
              release.join();
            });
    return begun.get(LONG.toSeconds(), TimeUnit.SECONDS);
  }

  @Test
  void closedNodeRefusesLeases() {
    Cluster node = Cluster.join(s -> s.withTiming(Timing.local()));
    node.close();
    assertThrows(SystemClosedException.class, () -> node.lock("work", LONG));
    assertThrows(SystemClosedException.class, () -> node.lead("work", _ -> {}));
  }
}
