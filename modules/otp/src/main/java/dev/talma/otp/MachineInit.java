package dev.talma.otp;

import dev.talma.ExitReason;
import java.util.List;
import java.util.Objects;

/// The result of [GenStateMachine#init()].
///
/// @param <S> the type of the states
/// @param <D> the type of the data
public sealed interface MachineInit<S, D> {

  /// See [GenStateMachine#ok].
  ///
  /// @param state the first state
  /// @param data the first data
  /// @param actions the actions, in their order
  /// @param <S> the type of the states
  /// @param <D> the type of the data
  record Ok<S, D>(S state, D data, List<Action> actions) implements MachineInit<S, D> {
    /// Rejects null.
    public Ok {
      Objects.requireNonNull(state, "state");
      Objects.requireNonNull(data, "data");
      actions = List.copyOf(actions);
    }
  }

  /// See [GenStateMachine#ignore()].
  ///
  /// @param <S> the type of the states
  /// @param <D> the type of the data
  record Ignore<S, D>() implements MachineInit<S, D> {}

  /// See [GenStateMachine#stopInit(ExitReason)].
  ///
  /// @param reason why the machine cannot run
  /// @param <S> the type of the states
  /// @param <D> the type of the data
  record Stop<S, D>(ExitReason reason) implements MachineInit<S, D> {
    /// Rejects null.
    public Stop {
      Objects.requireNonNull(reason, "reason");
    }
  }
}
