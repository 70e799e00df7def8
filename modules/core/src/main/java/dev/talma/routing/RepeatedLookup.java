package dev.talma.routing;

import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.plumbing.BehaviourContext;
import java.util.List;
import java.util.Optional;

/// A routee that a group has received as a reference by lookup, such as the child of a supervisor.
/// When the actor that the lookup has found ends, the lookup may find its successor.
final class RepeatedLookup<M> {
  /// A lookup may be slow, and a missing actor must not cost a lookup for each message.
  private static final long PAUSE_NANOS = 100_000_000;

  private final ActorRef<M> lookup;
  private ActorRef<M> actor;
  private boolean wasRepeated;
  private long repeatedAt;

  /// @param actor the actor that the lookup has found at the start of the group
  RepeatedLookup(ActorRef<M> lookup, ActorRef<M> actor) {
    this.lookup = lookup;
    this.actor = actor;
  }

  /// {@return the actor that the lookup has found last}
  ActorRef<M> actor() {
    return actor;
  }

  /// {@return another actor that the lookup finds now; empty if it was repeated a moment ago}
  ///
  /// @param others the present routees. While one of them lives, an actor that is still starting does not
  ///   count, because its jobs would be lost if its start failed
  Optional<ActorRef<M>> repeat(Context<M> ctx, List<ActorRef<M>> others) {
    long now = ctx.system().settings().timeSource().nanoTime();
    if (wasRepeated && now - repeatedAt < PAUSE_NANOS) {
      return Optional.empty();
    }
    wasRepeated = true;
    repeatedAt = now;
    ActorRef<M> found = BehaviourContext.of(ctx).resolve(lookup);
    // A new reference to an actor on another node does not know yet that this actor has ended.
    if (found.equals(actor) || !RouterHandler.lives(found)) {
      return Optional.empty();
    }
    if (BehaviourContext.of(ctx).isStarting(found)
        && others.stream().anyMatch(RouterHandler::lives)) {
      return Optional.empty();
    }
    actor = found;
    return Optional.of(found);
  }
}
