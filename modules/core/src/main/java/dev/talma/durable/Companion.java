package dev.talma.durable;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// The one object that a system keeps for a [type][dev.talma.ActorType#withCompanion] of durable
/// actors. A library uses it for work that belongs to no single actor. Workflows keep their queue
/// and their running steps in it.
///
/// *Threading*: the system calls the methods on background threads.
public interface Companion {

  /// Looks for work in the store. Called at the start, after the members of a cluster have changed,
  /// and every 5 s. The call may block.
  ///
  /// @param hasNewActors whether actors may belong to this system that did not at the last call
  void search(boolean hasNewActors);

  /// {@return how long the running work may take at a shutdown}
  Duration stopTimeout();

  /// Lets the running work finish, and begins no other work. `close()` waits for that before it
  /// stops or moves any actor. The call must not block.
  ///
  /// @param timeout the [#stopTimeout()], or a shorter [shutdown
  ///   timeout][dev.talma.SystemSettings#withShutdownTimeout] that the program has set
  /// @return completes when no work runs; at the latest after the timeout
  CompletableFuture<?> drain(Duration timeout);
}
