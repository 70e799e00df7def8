package dev.talma.actors.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorOwner;
import dev.talma.ActorRef;
import dev.talma.ActorScope;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests methods that start actors for their caller. The caller passes an `ActorOwner`, which then
/// owns the started actors.
@BothStyles
class OwnerTest extends StyledContract {

  private ActorRef<Cue> startIn(ActorOwner owner) {
    ActorRef<Cue> unnamed = owner.spawn(puppet("unnamed"));
    ActorRef<Cue> ref = owner.spawn("helper", puppet("helper"));
    assertTrue(unnamed.isAlive());
    return ref;
  }

  @Test
  @Tag("L-9")
  void systemActorAndScopeAreOwners() {
    assertEquals("/helper", startIn(system).path());
    ActorRef<Cue> actor = start("actor");
    ActorRef<Cue> child = in(actor, this::startIn);
    assertEquals("/actor/helper", child.path());
    ActorRef<Cue> scoped;
    try (ActorScope scope = system.scope()) {
      scoped = startIn(scope);
      settled(scoped);
    }
    awaitEnd(scoped);
    actor.stop();
    awaitEnd(child);
  }
}
