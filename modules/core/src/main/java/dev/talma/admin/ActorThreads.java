package dev.talma.admin;

import dev.talma.ActorRef;
import dev.talma.internal.Inspections;
import java.util.Optional;

/// Tells the testkit which actor a blocked thread belongs to.
public final class ActorThreads {
  private ActorThreads() {}

  /// {@return the thread that runs the code of an actor now; empty if no thread of this JVM does}
  ///
  /// @param actor the actor
  public static Optional<Thread> of(ActorRef<?> actor) {
    return Inspections.thread(actor);
  }
}
