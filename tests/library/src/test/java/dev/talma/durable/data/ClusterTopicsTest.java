package dev.talma.durable.data;

import static dev.talma.durable.data.TopicsTest.PATIENCE;
import static dev.talma.durable.data.TopicsTest.PRICES;
import static dev.talma.durable.data.TopicsTest.awaitPrices;
import static dev.talma.durable.data.TopicsTest.subscribe;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.NodeId;
import dev.talma.durable.data.TopicsTest.Price;
import dev.talma.durable.data.TopicsTest.Seen;
import dev.talma.streams.Topic;
import dev.talma.testkit.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the traffic of a topic, its moves, and the loss of its node.
class ClusterTopicsTest {
  private static Cluster ownerOf(DevelopmentCluster cluster, String topic) {
    NodeId owner = cluster.node(0).owner(PRICES.actors(), topic).orElseThrow().id();
    return cluster.nodes().stream()
        .filter(node -> node.id().equals(owner))
        .findFirst()
        .orElseThrow();
  }

  @Test
  @Tag("DA-14")
  void messageCrossesNetworkOnceForEachNode() {
    try (var cluster = DevelopmentCluster.start(3, PRICES.actors())) {
      Cluster owner = ownerOf(cluster, "gold");
      Cluster other =
          cluster.nodes().stream().filter(node -> node != owner).findFirst().orElseThrow();
      List<List<Seen>> all =
          IntStream.range(0, 20).mapToObj(_ -> subscribe(other, "gold")).toList();
      long before = owner.clusterCounters().sent();
      List<Integer> prices = IntStream.range(0, 200).boxed().toList();
      prices.forEach(cents -> PRICES.on(owner, "gold").publish(new Price(cents)));
      all.forEach(seen -> awaitPrices(prices, seen));
      long sent = owner.clusterCounters().sent() - before;
      assertTrue(sent >= 200 && sent < 220, () -> sent + " messages were sent");
    }
  }

  @Test
  @Tag("DA-14")
  @Tag("long")
  void moveLosesNothingAndSubscriptionOutlivesLostNode() throws Exception {
    try (var cluster = DevelopmentCluster.start(4, PRICES.actors())) {
      Cluster first = ownerOf(cluster, "gold");
      Cluster client = cluster.add(node -> node.withClient());
      List<Seen> seen = subscribe(client, "gold");
      Topic<Price> gold = PRICES.on(client, "gold");
      var leaving = CompletableFuture.runAsync(() -> cluster.leave(first));
      List<Integer> prices = new ArrayList<>();
      for (int afterwards = 0; afterwards < 100; afterwards += leaving.isDone() ? 1 : 0) {
        gold.publish(new Price(prices.size()));
        prices.add(prices.size());
        if (prices.size() % 200 == 0) {
          Await.until("the subscriber keeps up", PATIENCE, () -> seen.size() > prices.size() - 200);
        }
      }
      leaving.get();
      awaitPrices(prices, seen);

      cluster.crash(ownerOf(cluster, "gold"));
      Await.untilPasses(
          PATIENCE,
          () -> {
            gold.publish(new Price(-1));
            assertEquals(-1, seen.getLast().price().cents());
          });
    }
  }
}
