package dev.talma.actors.asks;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.AskException;
import dev.talma.Restart;
import dev.talma.TargetStoppedException;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.Style;
import dev.talma.actors.contract.StyledContract;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.Gate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that an ask fails as soon as its target crashes, stops or is killed. The asker does not
/// wait for the end of the target's children, or for the target's clean-up.
@ParameterizedClass
@EnumSource(Style.class)
@FirstSetupIsQuick
class PromptFailureTest extends StyledContract {

  @Test
  @Tag("F-4")
  void crashFailsAllAsksWhileChildrenStop() {
    ActorRef<Cue> parent = start("parent");
    failsWhileTheChildrenStop(parent, ref -> ref.send(Cue.crash("on purpose")));
  }

  @Test
  @Tag("F-4")
  void killFailsAllAsksWhileChildrenStop() {
    ActorRef<Cue> parent = start("parent");
    failsWhileTheChildrenStop(parent, ActorRef::kill);
  }

  @Test
  @Tag("F-5")
  void crashBeforeRestartFailsDeferredAsksWhileChildrenStop() {
    ActorRef<Cue> parent = start("parent", puppet("parent").supervised(Restart.upTo(1)));
    Gate ofChild = hold(startChild(parent, "child"));
    CompletableFuture<String> deferred = defer(parent);
    parent.send(Cue.crash("on purpose"));
    failure(TargetStoppedException.class, deferred);
    var waits = parent.askAsync(Cue.echo("served by the next run"), AGES);
    assertFalse(waits.isDone());
    ofChild.open();
    assertTrue(value(waits).startsWith("served"));
  }

  @Test
  @Tag("F-4")
  void stopFailsAsksBehindItWhileChildrenStop() {
    ActorRef<Cue> parent = start("parent");
    Gate ofChild = hold(startChild(parent, "child"));
    Gate ofParent = hold(parent);
    parent.stop();
    var late = parent.askAsync(Cue.echo("never"), AGES);
    ofParent.open();
    failure(TargetStoppedException.class, late);
    assertTrue(parent.isAlive());
    ofChild.open();
    awaitEnd(parent);
  }

  /// Expects that three asks fail while the children still run. The actor has deferred the reply to
  /// the first ask, and has put the second ask on hold. The third ask waits in the mailbox.
  private void failsWhileTheChildrenStop(ActorRef<Cue> parent, Consumer<ActorRef<Cue>> ending) {
    Gate ofChild = hold(startChild(parent, "child", puppet("child").supervised(Restart.always())));
    CompletableFuture<String> deferred = defer(parent);
    var onHold = parent.askAsync(Cue.question((_, ctx) -> BehaviourContext.of(ctx).hold()), AGES);
    Gate ofParent = hold(parent);
    ending.accept(parent);
    var waiting = parent.askAsync(Cue.echo("never"), AGES);
    ofParent.open();
    for (var ask : List.of(deferred, onHold, waiting)) {
      failure(AskException.class, ask);
    }
    ofChild.open();
    awaitEnd(parent);
  }

  private static CompletableFuture<String> defer(ActorRef<Cue> ref) {
    return ref.askAsync(Cue.question((question, ctx) -> ctx.deferReply(question)), AGES);
  }
}
