package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.cluster.internal.link.PeerLink;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.cluster.internal.link.StuckSession;
import dev.talma.cluster.internal.sharding.EnvelopeDispatcher;
import dev.talma.remote.RoutableEnvelope;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the end of an actor with very many links to actors of a slow node. The actor must wait for
/// the slow node, and the connection must stay open.
class ManyLinksTest {
  /// More signals than the queue for a slow node accepts before the sender has to wait.
  private static final int MANY = 100_010;

  private static final Duration LONG = Duration.ofSeconds(20);

  private final ActorType<String> type =
      ActorType.of("type", String.class, () -> Actor.handler(() -> (_, _) -> {}));
  private final OneNode node = new OneNode(type);
  private final StuckSession session = new StuckSession();

  @AfterEach
  void close() {
    session.open();
    node.close();
  }

  /// Reports the end of many actors to one linked actor.
  private void tell(ActorRef<?> linked) {
    ActorRef<?> ended = node.exportedActors().ended(new RemoteTarget.Single(9, "/ended"));
    for (int i = 0; i < MANY; i++) {
      EnvelopeDispatcher.ended(
          node.gateway().signal(RoutableEnvelope.Kind.LINK, Optional.of(linked), Optional.empty()),
          ended);
    }
  }

  private void assertWaitsForIt(Consumer<ActorRef<?>> telling, ActorRef<?> linked)
      throws InterruptedException {
    AtomicReference<Throwable> failed = new AtomicReference<>();
    Thread thread =
        Thread.ofPlatform()
            .uncaughtExceptionHandler((_, failure) -> failed.set(failure))
            .start(() -> {
              Thread.currentThread().interrupt(); // like the thread of a killed actor
              telling.accept(linked);
            });
    long end = System.nanoTime() + LONG.toNanos();
    while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
      assertTrue(System.nanoTime() - end < 0, "the thread does not wait");
      Thread.onSpinWait();
    }
    session.open();
    assertTrue(thread.join(LONG));
    assertEquals(null, failed.get());
    while (session.count() < MANY) {
      assertTrue(System.nanoTime() - end < 0, () -> "only " + session.count());
      Thread.onSpinWait();
    }
    assertEquals(MANY, session.count());
    assertFalse(session.isClosed());
  }

  @Test
  @Tag("C-15")
  void exitsToSpawnedActorsWaitForSlowNode() throws Exception {
    PeerLink _ = node.connect(session, String.class);
    assertWaitsForIt(
        this::tell, node.exportedActors().ref(OneNode.peer(), new RemoteTarget.Single(7, "/x")));
  }

  @Test
  @Tag("C-15")
  void exitsToNamedActorsWaitForSlowNode() throws Exception {
    node.formBoth();
    PeerLink _ = node.connect(session, String.class);
    assertWaitsForIt(this::tell, node.ofPeer(type).ref());
  }
}
