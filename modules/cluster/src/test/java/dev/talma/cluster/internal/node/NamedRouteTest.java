package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.cluster.internal.sharding.NamedActorRouter;
import dev.talma.remote.Handle;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests the route to an actor whose type this node does not know.
class NamedRouteTest {
  private static final RemoteTarget.Named TARGET = new RemoteTarget.Named("unknown", "a");

  @Test
  void roleFromReferenceCountsEvenAfterEarlierMessage() {
    try (var cluster = DevelopmentCluster.start(1)) {
      NamedActorRouter actors = ((ClusterNode) cluster.node(0)).wiring().router;
      Handle<?> first = actors.handle(TARGET);
      assertEquals("", actors.route(first).key().role());
      Handle<?> then = actors.handle(TARGET, Optional.of("back"));
      assertSame(first, then);
      assertEquals("back", actors.route(first).key().role());
      assertEquals(Optional.of("back"), actors.route(first).type().role());
      assertSame(first, actors.handle(TARGET));
      assertEquals("back", actors.route(actors.handle(TARGET)).key().role());
    }
  }
}
