package dev.talma.micrometer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.DevelopmentCluster;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterMetricsTest {
  record Visit() implements Request<Visit, Integer> {}

  private static final ActorType<Visit> VISITS =
      ActorType.of("visits", Visit.class, ClusterMetricsTest::visits).withState(Integer.class);

  private static Actor<Visit> visits() {
    return Actor.stateful(
        Visit.class,
        ctx -> ctx.saved(Integer.class).orElse(0),
        (count, visit, ctx) -> {
          ctx.reply(visit, count + 1);
          return count + 1;
        });
  }

  @Test
  void scrapeShowsEachNode() {
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    var metrics = new TalmaMetrics(registry);
    try (var cluster =
        DevelopmentCluster.start(
            2, c -> c.withTypes(VISITS).withSystem(s -> s.withMetrics(metrics)))) {
      for (int i = 0; i < 20; i++) {
        int _ = cluster.actor(VISITS, "page " + i).ask(new Visit());
      }
      Scrape scrape = Scrape.of(registry);
      assertEquals(Set.of("node-1", "node-2"), scrape.labels("talma_cluster_view", "system"));
      assertEquals(2, scrape.value("talma_cluster_members", "system", "node-1"));
      assertEquals(1, scrape.value("talma_cluster_ready", "system", "node-1"));
      long view = scrape.value("talma_cluster_view", "system", "node-1");
      assertTrue(view > 0);
      assertEquals(view, scrape.value("talma_cluster_view", "system", "node-2"));
      assertTrue(scrape.value("talma_cluster_messages_sent_total", "system", "node-1") > 0);
      assertTrue(scrape.value("talma_cluster_messages_received_total", "system", "node-1") > 0);
      assertEquals(
          20, scrape.value("talma_asks_seconds", "system", "node-1", "outcome", "answered"));

      cluster.leave(cluster.node(1));
      assertEquals(Set.of("node-1"), Scrape.of(registry).labels("talma_cluster_view", "system"));
      long moved = cluster.node(0).clusterCounters().movedIn();
      assertTrue(moved > 0);
      assertEquals(
          moved, Scrape.of(registry).value("talma_cluster_moves_total", "direction", "in"));
    }
  }
}
