package dev.talma.otp;

import dev.talma.ExitReason;
import java.util.Objects;

/// The result of [GenServer#init()].
///
/// @param <S> the type of the state
public sealed interface InitResult<S> {

  /// See [GenServer#ok(Object, After)].
  ///
  /// @param state the first state
  /// @param after what the server does before it handles the first message
  /// @param <S> the type of the state
  record Ok<S>(S state, After after) implements InitResult<S> {
    /// Rejects null.
    public Ok {
      Objects.requireNonNull(state, "state");
      Objects.requireNonNull(after, "after");
    }
  }

  /// See [GenServer#ignore()].
  ///
  /// @param <S> the type of the state
  record Ignore<S>() implements InitResult<S> {}

  /// See [GenServer#stopInit(ExitReason)].
  ///
  /// @param reason why the server cannot run
  /// @param <S> the type of the state
  record Stop<S>(ExitReason reason) implements InitResult<S> {
    /// Rejects null.
    public Stop {
      Objects.requireNonNull(reason, "reason");
    }
  }
}
