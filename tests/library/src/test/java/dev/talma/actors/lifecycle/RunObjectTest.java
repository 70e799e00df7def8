package dev.talma.actors.lifecycle;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.talma.ActorRef;
import dev.talma.Restart;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.plumbing.BehaviourContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the objects that a library keeps for one run of an actor.
@BothStyles
class RunObjectTest extends StyledContract {

  private static Object object(ActorRef<Cue> actor, Object key) {
    return in(actor, ctx -> BehaviourContext.of(ctx).ofRun(key, Object::new));
  }

  @Test
  @Tag("L-12")
  void eachRunHasOneObjectForEachKey() {
    ActorRef<Cue> actor = start("actor", puppet("actor").supervised(Restart.always()));
    Object first = object(actor, "first");
    assertSame(first, object(actor, "first"));
    assertNotSame(first, object(actor, "second"));
    assertNotSame(first, object(start("other"), "first"));
    actor.send(
        Cue.act(_ -> {
          throw new IllegalStateException("on purpose");
        }));
    assertNotSame(first, object(actor, "first"));
  }
}
