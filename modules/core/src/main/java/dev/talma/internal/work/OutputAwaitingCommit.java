package dev.talma.internal.work;

import dev.talma.remote.AskFailure;
import org.jspecify.annotations.Nullable;

/// A message, a reply or a signal that waits until the changes of its actor are stored.
public interface OutputAwaitingCommit {

  /// Called when the changes are stored. The call may wait for room in a mailbox.
  void release();

  /// As [#release()], if that can neither wait nor run code of the program.
  ///
  /// @return false if nothing was done
  default boolean tryRelease() {
    return false;
  }

  /// Called when the changes are lost: fails the ask, if an asker waits for this output.
  default void discard(AskFailure failure) {}

  /// Called if the changes are stored, but the output cannot be sent in its order: a message
  /// becomes a dead letter. Other outputs are released.
  default void refuse(AskFailure failure) {
    release();
  }

  /// Whether the actor may produce this output a second time, if a request comes again. That is
  /// true for replies, and for requests whose receiver recognizes their id.
  default boolean isRepeatable() {
    return true;
  }

  /// {@return the identity of the actor that gets
  /// this output; null if there is none}
  default @Nullable Object receiver() {
    return null;
  }

  /// Whether this output may be sent before its own unit of work is stored, so that a blocking ask
  /// does not overtake it. A stored message must not, and neither must a reply, which confirms changes.
  default boolean maySkipCommit() {
    return false;
  }

  /// Whether this output only confirms a stored message, so that no asker waits for it.
  default boolean isConfirmation() {
    return false;
  }
}
