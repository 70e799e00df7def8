package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.SystemClosedException;
import dev.talma.cluster.internal.node.ClusterNode;
import dev.talma.cluster.internal.transport.ProtocolVersions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests a cluster whose nodes run different releases of Talma.
@Tag("long")
class RollingUpgradeTest {
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final int COUNTERS = 200;
  private static final ProtocolVersions OLD =
      new ProtocolVersions(ProtocolVersions.KNOWN.oldest(), ProtocolVersions.KNOWN.oldest());
  private static final ProtocolVersions NEW = new ProtocolVersions(OLD.newest(), OLD.newest() + 1);
  private static final ProtocolVersions NEWEST =
      new ProtocolVersions(NEW.newest(), NEW.newest() + 1);

  record Add(int amount) implements Request<Add, Integer> {}

  private static final ActorType<Add> COUNTER =
      ActorType.<Add>of(
              "counter",
              Add.class,
              () ->
                  (mailbox, ctx) -> {
                    int count = ctx.saved(Integer.class).orElse(0);
                    for (Add add : mailbox) {
                      count += add.amount();
                      ctx.reply(add, count);
                    }
                    ctx.save(count);
                  })
          .withState(Integer.class);

  private final Map<String, Cluster> nodes = new LinkedHashMap<>();
  private int added;
  private Timing timing = Timing.local();

  @AfterEach
  void close() {
    nodes.values().forEach(Cluster::close);
  }

  /// Starts a node whose seeds are the running nodes.
  private Cluster start(String name, ProtocolVersions versions) {
    String[] seeds =
        nodes.values().stream().map(node -> node.address().toString()).toArray(String[]::new);
    return ClusterNode.join(
        ClusterSettings.defaults()
            .withNode(name)
            .withTiming(timing)
            .withSeeds(seeds)
            .withTypes(COUNTER),
        null,
        versions);
  }

  private void join(String name, ProtocolVersions versions) throws InterruptedException {
    nodes.put(name, start(name, versions));
    for (Cluster node : nodes.values()) {
      assertTrue(node.awaitMembers(nodes.size(), LONG), () -> node + " sees " + node.members());
    }
  }

  /// Replaces a node, while the other nodes send requests to all counters. No reply may be missing,
  /// and each counter must have the right value.
  private void replace(String name, ProtocolVersions versions) throws InterruptedException {
    var replies = new ArrayList<CompletableFuture<Integer>>();
    Cluster leaver = nodes.remove(name);
    replies.addAll(add());
    leaver.close();
    replies.addAll(add());
    Cluster next = start(name, versions);
    replies.addAll(add());
    nodes.put(name, next);
    replies.addAll(add());
    for (Cluster node : nodes.values()) {
      assertTrue(node.awaitMembers(nodes.size(), LONG), () -> node + " sees " + node.members());
    }
    replies.forEach(CompletableFuture::join);
    List<Integer> counts = add().stream().map(CompletableFuture::join).toList();
    for (int i = 0; i < counts.size(); i++) {
      int count = counts.get(i);
      assertTrue(
          count > added - nodes.size() && count <= added,
          () -> count + " instead of " + added + " after " + name + " has got " + versions);
    }
  }

  /// Each node adds 1 to each counter.
  private List<CompletableFuture<Integer>> add() {
    List<CompletableFuture<Integer>> replies = new ArrayList<>();
    for (Cluster node : nodes.values()) {
      added++;
      for (int i = 0; i < COUNTERS; i++) {
        replies.add(node.actor(COUNTER, "n" + i).askAsync(new Add(1), LONG));
      }
    }
    return replies;
  }

  private int ownedBy(String name) {
    int count = 0;
    for (int i = 0; i < COUNTERS; i++) {
      count += nodes.get(name).owner(COUNTER, "n" + i).orElseThrow().name().equals(name) ? 1 : 0;
    }
    return count;
  }

  @Test
  @Tag("C-50")
  void actorsMoveBetweenOldAndNewNodesAndLoseNothing() throws InterruptedException {
    for (String name : List.of("a", "b", "c")) {
      join(name, OLD);
    }
    replace("a", NEW);
    assertTrue(ownedBy("a") > 0);
    replace("a", OLD); // the operator goes back, so actors move from the new release to the old one
    for (String name : List.of("a", "b", "c")) {
      replace(name, NEW);
      assertTrue(ownedBy(name) > 0);
    }
  }

  @Test
  @Tag("C-50")
  void nodeWithoutCommonVersionIsRefusedWithAdvice() throws InterruptedException {
    join("a", OLD);
    try (Cluster newer = start("b", NEWEST)) {
      var refused = assertThrows(SystemClosedException.class, () -> newer.awaitReady(LONG));
      NodeId old = nodes.get("a").id();
      String why = String.valueOf(refused.getMessage());
      assertTrue(why.contains(old + " is too old for " + newer.id()), why);
      assertTrue(why.endsWith("give all nodes each release in between"), why);
      assertTrue(newer.awaitTermination(LONG));
    }
    assertEquals(1, nodes.get("a").members().size());
  }

  /// The new node has a version in common with one member, but not with the other member.
  @Test
  @Tag("C-50")
  void nodeIsRefusedIfItDoesNotFitOneOfTheMembers() throws InterruptedException {
    timing = timing.withLease(Duration.ofSeconds(2)); // the new node waits three times as long
    join("a", NEW);
    join("b", OLD);
    Cluster member = nodes.remove("b"); // so that the new node has only one seed
    try (member;
        Cluster newer = start("c", NEWEST)) {
      var refused = assertThrows(SystemClosedException.class, () -> newer.awaitReady(LONG));
      assertTrue(
          refused.getMessage().contains(member.id() + " is too old for " + newer.id()),
          refused::getMessage);
      assertEquals(2, member.members().size());
    }
  }
}
