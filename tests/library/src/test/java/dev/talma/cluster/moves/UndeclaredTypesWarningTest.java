package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.support.LoggedErrors;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A development cluster runs actors with local variables, and says that production would not.
class UndeclaredTypesWarningTest {
  record Count() implements Request<Count, Integer> {}

  private static ActorType<Count> counter(String name) {
    return ActorType.of(
        name,
        Count.class,
        () ->
            (mailbox, ctx) -> {
              int count = 0;
              for (Count request : mailbox) {
                ctx.reply(request, ++count);
              }
            });
  }

  @Test
  @Tag("C-72")
  void developmentClusterRunsUndeclaredTypesAndNamesThemOnce() {
    ActorType<Count> cart = counter("cart");
    ActorType<?>[] types = {cart, counter("cache").withConstantInitialState(), counter("tab")};
    try (var log = new LoggedErrors(Level.WARN);
        var cluster = DevelopmentCluster.start(2, types)) {
      assertEquals(1, cluster.actor(cart, "ada").ask(new Count(), Duration.ofSeconds(30)));
      List<String> lines = log.all("Cluster.join would reject");
      assertEquals(1, lines.size(), lines::toString);
      assertTrue(lines.getFirst().contains("no state: \"cart\", \"tab\"."), lines::toString);
    }
  }
}
