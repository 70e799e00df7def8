package dev.talma.actors.paths;

/// What happens to an actor that has a tie. The actor is a named `Handler` in memory, unless its event or
/// its [origin][TieOrigin] says otherwise.
enum TieEvent {
  /// The actor's node leaves, and another node takes over.
  MOVE,
  DURABLE_MOVE,
  /// `TestActors.moving` moves the actor.
  TRIAL,
  /// A later message crashes, and the actor resumes.
  RESUME,
  /// A later message crashes, and the actor restarts.
  RESTART,
  /// A durable actor rejects a later message. A `Handler` then begins again.
  REJECTION,
  /// A durable server rejects the message that has set up the tie, and a later message.
  ROLLBACK,
  /// The idle timeout of a durable actor passes.
  IDLE,
  /// `close()` on real time. The tie fires if the shutdown waits for it.
  CLOSE,
  /// `close()` on virtual time. The tie never fires.
  CLOSE_HUNG;

  boolean isDurable() {
    return this == DURABLE_MOVE || this == REJECTION || this == ROLLBACK || this == IDLE;
  }

  boolean isMove() {
    return this == MOVE || this == DURABLE_MOVE;
  }
}
