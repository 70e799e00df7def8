package dev.talma.internal;

import dev.talma.ExitReason;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What an actor does after a run: it ends, or it runs again.
sealed interface RestartDecision {

  /// {@return why the run ended}
  ExitReason reason();

  /// The actor ends.
  ///
  /// @param escalated the crash to pass to the owner; empty if the crash is not escalated
  /// @param fatal an error to throw again after the end, such as an `OutOfMemoryError`
  /// @param completed whether the actor has finished its current messages
  record End(
      ExitReason reason, Optional<Throwable> escalated, @Nullable Error fatal, boolean completed)
      implements RestartDecision {

    /// {@return the end of an actor that has not finished its current message}
    static End as(ExitReason reason) {
      return new End(reason, Optional.empty(), null, /* completed= */ false);
    }
  }

  /// The actor runs again after a delay.
  record Again(ExitReason reason, Duration delay) implements RestartDecision {}
}
