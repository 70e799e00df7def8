package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import java.time.Duration;
import java.util.Currency;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests null fields and converted values in the messages between two nodes.
class NullAcrossNodesTest {
  private static final Duration LONG = Duration.ofSeconds(20);

  record Price(@Nullable String label, @Nullable Currency currency) {}

  record Echo(Price price) implements Request<Echo, Price> {}

  private static final ActorType<Echo> ECHO =
      ActorType.of(
          "echo",
          Echo.class,
          () -> Actor.handler(() -> (echo, ctx) -> ctx.reply(echo, echo.price)));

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
  void nodesExchangeNullAndConvertedValues() {
    try (var cluster = DevelopmentCluster.start(2, ECHO)) {
      ActorRef<Echo> echo = actorOn("node-2", cluster.node(0));
      for (Price price :
          List.of(new Price("tea", Currency.getInstance("EUR")), new Price(null, null))) {
        assertEquals(price, echo.ask(new Echo(price), LONG));
      }
    }
  }
}
