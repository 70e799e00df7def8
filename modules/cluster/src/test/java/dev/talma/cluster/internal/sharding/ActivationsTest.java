package dev.talma.cluster.internal.sharding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.cluster.internal.link.RemoteTarget;
import java.util.List;
import org.junit.jupiter.api.Test;

class ActivationsTest {
  private static final Actor<String> IDLE = (mailbox, _) -> mailbox.forEach(_ -> {});

  /// Otherwise an actor would not recognize its own name during its first message.
  @Test
  void actorIsFoundWhileItGetsTheMessagesThatHaveWaitedForItsStart() {
    var name = new RemoteTarget.Named("cart", "ann");
    var route =
        new NamedRoute(/* actors= */ null, ActorType.of("cart", String.class, () -> IDLE), name);
    var activations = new Activations(/* desk= */ null, /* relatives= */ null);
    Activation activation = activations.enter(route);
    ShardEnvelope waiting = new ShardEnvelope.OfState(route, "one lamp");
    assertEquals(
        Activation.Taken.KEPT, activation.take(waiting, /* open= */ true, /* patient= */ false));
    assertTrue(activation.claim(/* wanted= */ true));
    assertNull(activations.actor(name));

    try (ActorSystem system = ActorSystem.create("shop")) {
      ActorRef<String> cart = system.spawn(IDLE);
      assertEquals(List.of(waiting), activation.started(cart));
      assertSame(cart, activations.actor(name));

      assertEquals(List.of(), activation.end());
      assertNull(activations.actor(name));
    }
  }
}
