package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Cancellable;
import dev.talma.NodeLostException;
import dev.talma.cluster.Counters.Counter;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests two clusters with the same name. At first, the clusters do not know each other. Later,
/// they meet.
@Tag("long")
class TwoClustersTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  private static Cluster join(String name, String... seeds) {
    return Cluster.join(s ->
        s.withNode(name).withTiming(Timing.local()).withSeeds(seeds).withTypes(Counters.COUNTER));
  }

  private static void add(Cluster node, int amount) {
    node.actor(Counters.COUNTER, "it").send(new Counter.Increment(amount));
  }

  /// Asks the counter for its value. Asks again if a connection is replaced while the two clusters
  /// become one.
  private static int count(Cluster node) {
    while (true) {
      try {
        return node.actor(Counters.COUNTER, "it").ask(new Counter.Get(), LONG);
      } catch (NodeLostException e) {
        Thread.onSpinWait();
      }
    }
  }

  @Test
  @Tag("C-23")
  void youngerClusterJoinsOlderClusterWhoseActorsKeepTheirStates() throws Exception {
    try (Cluster older = join("older")) {
      assertTrue(older.awaitReady(LONG));
      add(older, 1);
      try (Cluster younger = join("younger")) {
        assertTrue(younger.awaitReady(LONG));
        add(younger, 20);
        assertEquals(20, younger.actor(Counters.COUNTER, "it").ask(new Counter.Get(), LONG));
        try (Cluster third =
            join("third", older.address().toString(), younger.address().toString())) {
          for (Cluster node : List.of(older, younger, third)) {
            assertTrue(node.awaitMembers(3, LONG), () -> node + " sees " + node.members());
            assertEquals(1, count(node));
          }
        }
      }
    }
  }

  @Test
  @Tag("C-41")
  void lockOfTheOlderClusterOutlastsTheMergeAndItsNextHolderHasAHigherToken() throws Exception {
    try (Cluster older = join("older")) {
      Lease export = older.lock("export", LONG).orElseThrow();
      try (Cluster younger = join("younger")) {
        long foreign = younger.lock("metrics", LONG).orElseThrow().token();
        assertTrue(foreign > export.token());
        try (Cluster third =
            join("third", older.address().toString(), younger.address().toString())) {
          for (Cluster node : List.of(older, younger, third)) {
            assertTrue(node.awaitMembers(3, LONG));
          }
          // A node that gets this lease has seen the view with the raised tokens.
          assertTrue(older.lock("probe", LONG).orElseThrow().token() > foreign);
          assertTrue(export.isHeld());
          export.close();
          assertTrue(third.lock("export", LONG).orElseThrow().token() > foreign);
        }
      }
    }
  }

  @Test
  @Tag("C-41")
  void leaderAfterTheMergeHasAHigherTokenThanBothFormerLeaders() throws Exception {
    List<Lease> leases = new CopyOnWriteArrayList<>();
    LeaderTask task =
        lease -> {
          leases.add(lease);
          new CountDownLatch(1).await();
        };
    try (Cluster older = join("older")) {
      Cancellable _ = older.lead("work", task);
      Await.until("the older cluster has a leader", LONG, () -> !leases.isEmpty());
      try (Cluster younger = join("younger")) {
        assertTrue(younger.awaitReady(LONG));
        long foreign = younger.lock("work", LONG).orElseThrow().token();
        assertTrue(foreign > leases.getFirst().token());
        try (Cluster _ = join("third", older.address().toString(), younger.address().toString())) {
          Await.until(
              "the leader has a higher token",
              LONG,
              () -> leases.getLast().isHeld() && leases.getLast().token() > foreign);
          assertFalse(leases.getFirst().isHeld());
        }
      }
    }
  }
}
