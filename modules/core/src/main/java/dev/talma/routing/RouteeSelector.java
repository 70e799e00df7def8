package dev.talma.routing;

import dev.talma.ActorRef;
import dev.talma.plumbing.BehaviourContext;
import java.util.List;

/// Chooses a routee for each message of one router. A selector has the state that a [Routing] needs
/// for one router.
interface RouteeSelector<M> {

  /// Called when the router starts.
  default void init(BehaviourContext<M> router) {}

  /// Sets the routees. Called before the first choice and after each change of the routees.
  default void over(List<ActorRef<M>> routees) {}

  /// {@return the index of the routee that gets the message}
  ///
  /// @param routees the routees of the last call of [#over(List)], at least one
  int choose(M message, List<ActorRef<M>> routees);

  /// {@return whether the message may go to another routee if the chosen routee is full}
  default boolean anyWillDo() {
    return true;
  }
}
