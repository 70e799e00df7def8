package dev.talma.internal;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorScope;
import dev.talma.ExitReason;
import dev.talma.internal.stored.CommitWaits;
import dev.talma.internal.support.ActorNames;
import dev.talma.internal.support.Nanos;
import dev.talma.plumbing.OutputGuard;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The [ActorScope] that users get. The scope itself is an actor without messages.
final class ActorScopeHandle implements ActorScope {
  private final ActorCell<?> cell;

  ActorScopeHandle(ActorCell<?> cell) {
    this.cell = cell;
  }

  @Override
  public <M> ActorRef<M> spawn(String name, Actor<M> actor) {
    return start(ActorNames.checkedSegment(name), actor);
  }

  @Override
  public <M> ActorRef<M> spawn(Actor<M> actor) {
    return start(null, actor);
  }

  private <M> ActorRef<M> start(@Nullable String name, Actor<M> actor) {
    return cell.system.spawnIn(cell, name, actor);
  }

  @Override
  public boolean awaitTermination(Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + Nanos.notNegative(timeout, "The timeout");
    for (List<ActorCell<?>> left = cell.childList(); !left.isEmpty(); left = cell.childList()) {
      for (ActorCell<?> child : left) {
        long nanos = Math.max(0, deadline - System.nanoTime());
        if (!child.awaitTermination(Duration.ofNanos(nanos))) {
          return false;
        }
      }
    }
    return true;
  }

  @Override
  public void close() {
    if (!OutputGuard.current().allowsStop("ActorScope.close", this)) {
      return;
    }
    cell.requireOutside(); // throws before any actor stops
    if (ActorThreadLookup.currentCell() instanceof ActorRuntime<?> self) {
      try {
        DurableAskCheck.requireNothingToStore(self, "the close of a scope");
        self.endUnitOfWork(); // sends the caller's messages to the actors of the scope
      } catch (Throwable failed) {
        cell.stopAtOnce(ExitReason.shutdown()); // nobody else closes the scope
        throw failed;
      }
      boolean _ = CommitWaits.awaitSettled(self, null);
    }
    cell.closeChildren();
    ActorCell<?> owner = ActorThreadLookup.currentCell() == cell.owner ? cell.owner : null;
    if (owner != null) {
      ChildStopDeadlockGuard.begin(owner, cell);
    }
    try {
      cell.stopAtOnce(ExitReason.shutdown());
      ShutdownWaiter.await(cell, Nanos.MAX);
    } finally {
      if (owner != null) {
        ChildStopDeadlockGuard.end(owner);
      }
    }
  }
}
