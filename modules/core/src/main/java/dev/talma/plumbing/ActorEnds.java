package dev.talma.plumbing;

import dev.talma.ActorRef;
import dev.talma.internal.AbstractActorRef;
import java.time.Duration;

/// Lets Talma itself wait for the end of an actor.
public final class ActorEnds {
  private ActorEnds() {}

  /// As [ActorRef#awaitTermination], for an actor whose end needs none of the caller's messages to
  /// other actors, such as a task whose work is over. So the handler of a durable caller commits only
  /// if it could not make a blocking ask, for example after a save.
  ///
  /// @param actor the actor
  /// @param timeout the longest wait
  /// @return false if the time is over
  /// @throws InterruptedException if the thread is interrupted
  public static boolean await(ActorRef<?> actor, Duration timeout) throws InterruptedException {
    return AbstractActorRef.of(actor).awaitEnd(timeout, false);
  }
}
