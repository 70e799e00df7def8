package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.cluster.internal.node.ClusterNode;
import dev.talma.postgres.FreePort;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests a cluster of many nodes that vote about their members. Nodes join, leave and crash while a
/// client increments counters. `-Dtalma.nodes=N` sets the number of nodes, at least 12.
@Tag("long")
@Timeout(300)
class ManyNodesTest {
  private static final int NODES = Integer.getInteger("talma.nodes", 12);
  private static final int COUNTERS = 300;
  private static final Duration LONG = Duration.ofMinutes(2);

  record Add(int amount) implements Request<Add, Integer> {}

  private static final ActorType<Add> COUNTER =
      ActorType.of("counter", Add.class, () -> Actor.handler(Counter::new))
          .withState(Integer.class);

  private static final class Counter implements Handler<Add> {
    private int count;

    @Override
    public void init(Context<Add> ctx) {
      count = ctx.saved(Integer.class).orElse(0);
    }

    @Override
    public void handle(Add add, Context<Add> ctx) {
      count += add.amount();
      ctx.reply(add, count);
    }

    @Override
    public void terminate(ExitReason reason, Context<Add> ctx) {
      ctx.save(count);
    }
  }

  private final Map<Integer, Cluster> nodes = new LinkedHashMap<>();
  private final int[] acknowledged = new int[COUNTERS];
  private String[] seeds = {};

  @AfterEach
  void close() {
    nodes.values().forEach(node -> ((ClusterNode) node).crash());
  }

  @Test
  void countersKeepAcknowledgedIncrementsWhileNodesJoinLeaveAndCrash() throws Exception {
    int[] ports = {FreePort.find(), FreePort.find(), FreePort.find()};
    seeds = IntStream.of(ports).mapToObj(port -> "127.0.0.1:" + port).toArray(String[]::new);
    for (int i = 0; i < NODES; i++) {
      join(i, i < ports.length ? ports[i] : 0);
    }
    awaitMembers();
    Cluster client = nodes.get(NODES - 1);

    whileAdding(
        client,
        () -> {
          IntStream.range(0, 4).forEach(i -> join(NODES + i, 0));
          awaitMembers();
          IntStream.range(0, 4).forEach(i -> nodes.remove(i).close()); // some of these are voters
          awaitMembers();
        });
    assertNothingLost(client, Set.of());

    Set<Integer> lost = new HashSet<>();
    for (int crashing : new int[] {4, NODES / 2}) {
      NodeId id = nodes.get(crashing).id();
      for (int i = 0; i < COUNTERS; i++) {
        if (client.owner(COUNTER, "n" + i).orElseThrow().id().equals(id)) {
          lost.add(i);
        }
      }
    }
    whileAdding(
        client,
        () -> {
          ((ClusterNode) nodes.remove(4)).crash();
          ((ClusterNode) nodes.remove(NODES / 2)).crash();
          awaitMembers();
        });
    assertNothingLost(client, lost);
  }

  private void join(int number, int port) {
    nodes.put(
        number,
        Cluster.join(settings ->
            settings
                .withNode("node-" + number)
                .withBind("127.0.0.1", port)
                .withSeeds(seeds)
                .withTiming(Timing.local())
                .withTypes(COUNTER)));
  }

  /// Waits until each node sees exactly the running nodes as members.
  private void awaitMembers() {
    for (Cluster node : nodes.values()) {
      Await.until(
          node + " sees all members",
          LONG,
          () ->
              node.members().size() == nodes.size()
                  && node.awaitMembers(nodes.size(), Duration.ZERO));
    }
  }

  private void whileAdding(Cluster client, Runnable changes) throws InterruptedException {
    AtomicBoolean over = new AtomicBoolean();
    Thread adding =
        Thread.startVirtualThread(() -> {
          do {
            add(client);
          } while (!over.get());
        });
    try {
      changes.run();
    } finally {
      over.set(true);
      adding.join();
    }
  }

  /// Asks each counter to add 1. If the reply does not arrive in time, `acknowledged` does not
  /// include this increment.
  private void add(Cluster client) {
    List<CompletableFuture<Integer>> replies = ask(client, 1, Duration.ofSeconds(5));
    for (int i = 0; i < COUNTERS; i++) {
      if (replies.get(i).handle((_, failure) -> failure == null).join()) {
        acknowledged[i]++;
      }
    }
  }

  private static List<CompletableFuture<Integer>> ask(Cluster client, int amount, Duration limit) {
    List<CompletableFuture<Integer>> replies = new ArrayList<>();
    for (int i = 0; i < COUNTERS; i++) {
      replies.add(client.actor(COUNTER, "n" + i).askAsync(new Add(amount), limit));
    }
    return replies;
  }

  /// @param afresh the counters that may have begun at zero again, because their nodes have crashed
  private void assertNothingLost(Cluster client, Set<Integer> afresh) {
    List<CompletableFuture<Integer>> counts = ask(client, 0, LONG);
    assertAll(
        IntStream.range(0, COUNTERS)
            .mapToObj(i ->
                () -> {
                  int count = counts.get(i).join();
                  assertTrue(
                      count >= acknowledged[i] || afresh.contains(i),
                      () -> "n" + i + " has " + count + " of " + acknowledged[i]);
                }));
  }
}
