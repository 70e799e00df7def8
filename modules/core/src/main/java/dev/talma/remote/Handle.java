package dev.talma.remote;

import dev.talma.ActorRef;
import dev.talma.ExitReason;

/// A reference to an actor on another node, with the methods that only the creator of the reference
/// may call.
///
/// *Threading*: any thread. While a thread holds the lock of this object (`synchronized`), no other
/// thread starts or stops watching the actor.
///
/// @param <M> the type of the messages
public interface Handle<M> {

  /// {@return the reference}
  ActorRef<M> ref();

  /// Tells all monitors, linked actors and waiting callers that the actor has ended, and removes
  /// them. The reference stays usable: the actor may start again, or its node may come back.
  ///
  /// @param reason the exit reason
  void tell(ExitReason reason);

  /// As [#tell(ExitReason)], but in two phases: this method removes the watchers, and the returned
  /// task tells them. So the caller can hold the lock of this object for the first phase, and
  /// release the lock before the second phase.
  ///
  /// @param reason the exit reason
  /// @return the task that tells the removed watchers
  Runnable forget(ExitReason reason);

  /// As [#tell(ExitReason)], for an actor that will not run again. Later messages become dead
  /// letters.
  ///
  /// @param reason the exit reason
  void end(ExitReason reason);

  /// {@return whether this system has a monitor or a waiting caller for the actor}
  boolean isWatched();
}
