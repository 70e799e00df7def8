package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two nodes join the only seed. They become members first, and get their votes afterwards.
@Tag("long")
class NewVotersTest {
  private static final Duration LONG = Duration.ofSeconds(40);

  @Test
  @Tag("C-56")
  void waitForThreeMembersLastsUntilAllOfThemVote() throws InterruptedException {
    try (Cluster seed = Cluster.join(s -> local(s, "seed"));
        Cluster _ = Cluster.join(s -> local(s, "b").withSeeds(seed.address().toString()));
        Cluster _ = Cluster.join(s -> local(s, "c").withSeeds(seed.address().toString()))) {
      assertTrue(seed.awaitMembers(3, LONG));
      assertEquals(3, seed.view().orElseThrow().voters().size());
    }
  }

  /// The only voter of a development cluster is its engine, which is no member.
  @Test
  void developmentClusterWaitsForNoVote() {
    try (var cluster = DevelopmentCluster.start(3)) {
      assertTrue(
          assertTimeoutPreemptively(
              LONG, () -> cluster.node(0).awaitMembers(3, Duration.ofDays(1))));
    }
  }

  private static ClusterSettings local(ClusterSettings settings, String name) {
    return settings.withNode(name).withBind("127.0.0.1", 0).withTiming(Timing.local());
  }
}
