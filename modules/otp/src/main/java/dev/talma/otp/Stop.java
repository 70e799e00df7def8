package dev.talma.otp;

import dev.talma.ExitReason;
import java.util.Objects;

/// The server ends. See [GenServer#stop(ExitReason, Object)].
///
/// @param reason the exit reason; [ExitReason.Crashed] counts as a crash
/// @param state the state that `terminate` gets
/// @param <S> the type of the state
public record Stop<S>(ExitReason reason, S state) implements CallResult<S>, CastResult<S> {
  /// Rejects null.
  public Stop {
    Objects.requireNonNull(reason, "reason");
    Objects.requireNonNull(state, "state");
  }
}
