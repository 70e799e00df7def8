package dev.talma.examples.distributed;

import static dev.talma.examples.distributed.ServiceRegistry.REGISTRY;
import static dev.talma.examples.distributed.ServiceRegistry.SERVICE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.examples.cluster.ExampleTypes;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ServiceRegistryTest {
  @Test
  @Tag("long")
  void watcherGoesOnWithARegistryThatHasForgottenIt() throws InterruptedException {
    try (var cluster =
        DevelopmentCluster.start(1, s -> ExampleTypes.known(s).withRoles(ExampleTypes.ROLE))) {
      Cluster node = cluster.node(0);
      var watcher = new ServiceRegistry.Watcher(node);
      assertEquals(Map.of("mail", node.name()), watcher.start(Set.of("mail")));

      end(node.actor(SERVICE, "mail"));
      end(node.actor(REGISTRY, "services"));
      watcher.awaitLossOf(node.name());
      assertEquals(Map.of("mail", node.name()), watcher.start(Set.of("mail")));
    }
  }

  private static void end(ActorRef<?> actor) {
    var exit = actor.onExit();
    actor.stop();
    var _ = exit.join();
  }
}
