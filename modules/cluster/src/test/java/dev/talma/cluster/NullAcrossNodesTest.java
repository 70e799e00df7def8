package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.internal.node.ClusterNode;
import dev.talma.cluster.internal.transport.Versions;
import java.time.Duration;
import java.util.Currency;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests null fields in a cluster of which one node has the protocol of the first release.
class NullAcrossNodesTest {
  private static final Duration LONG = Duration.ofSeconds(20);

  record Price(@Nullable String label, @Nullable Currency currency) {}

  record Echo(Price price) implements Request<Echo, Price> {}

  private static final ActorType<Echo> ECHO =
      ActorType.of(
          "echo",
          Echo.class,
          () -> Actor.handler(() -> (echo, ctx) -> ctx.reply(echo, echo.price)));

  private static Cluster start(String name, Versions versions, String... seeds) {
    return ClusterNode.join(
        ClusterSettings.defaults()
            .withNode(name)
            .withTiming(Timing.local())
            .withSeeds(seeds)
            .withTypes(ECHO),
        null,
        versions);
  }

  private static ActorRef<Echo> actorOn(String owner, Cluster from) {
    return from.actor(
        ECHO,
        IntStream.range(0, 1000)
            .mapToObj(i -> "n" + i)
            .filter(name -> from.owner(ECHO, name).orElseThrow().name().equals(owner))
            .findFirst()
            .orElseThrow());
  }

  @Test
  @Tag("CC-1")
  void newNodesExchangeNullBesideAnOlderNode() throws InterruptedException {
    try (Cluster old = start("old", new Versions(1, 2));
        Cluster a = start("a", Versions.KNOWN, old.address().toString());
        Cluster b = start("b", Versions.KNOWN, old.address().toString())) {
      for (Cluster node : List.of(old, a, b)) {
        assertTrue(node.awaitMembers(3, LONG));
      }
      Price full = new Price("tea", Currency.getInstance("EUR"));
      Price empty = new Price(null, null);
      assertEquals(empty, actorOn("b", a).ask(new Echo(empty), LONG));
      assertEquals(full, actorOn("old", a).ask(new Echo(full), LONG));
      assertEquals(full, actorOn("b", old).ask(new Echo(full), LONG));
      var refused =
          assertThrows(
              NotSendableException.class, () -> actorOn("old", a).ask(new Echo(empty), LONG));
      assertTrue(
          String.valueOf(refused.getMessage()).contains("old runs an older release"),
          refused::getMessage);
    }
  }
}
