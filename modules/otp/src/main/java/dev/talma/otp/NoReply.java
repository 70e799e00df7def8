package dev.talma.otp;

import java.util.Objects;

/// The server continues, and the callback sends no reply. See [GenServer#noReply(Object, After)].
///
/// @param state the next state
/// @param after what the server does before the next message
/// @param <S> the type of the state
public record NoReply<S>(S state, After after) implements CallResult<S>, CastResult<S> {
  /// Rejects null.
  public NoReply {
    Objects.requireNonNull(state, "state");
    Objects.requireNonNull(after, "after");
  }
}
