package dev.talma.remote;

import dev.talma.ExitReason;

/// Called when an actor of this system ends or moves.
public interface EndListener {

  /// The actor has ended.
  ///
  /// @param reason the exit reason
  void onEnded(ExitReason reason);

  /// Called when the actor has moved to another node.
  void onMoved();
}
