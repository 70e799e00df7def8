package dev.talma.otp;

import dev.talma.ExitReason;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// The result of [GenStateMachine#handleEvent]. Methods of [GenStateMachine] create the
/// transitions.
///
/// @param <S> the type of the states
/// @param <D> the type of the data
public sealed interface Transition<S, D> {

  /// The machine goes to a state. If this state equals the current state, the transition has the
  /// same effect as a [KeepState].
  ///
  /// @param state the next state
  /// @param data the next data; empty to keep the current data
  /// @param actions the actions, in their order
  /// @param <S> the type of the states
  /// @param <D> the type of the data
  record NextState<S, D>(S state, Optional<D> data, List<Action> actions)
      implements Transition<S, D> {
    /// Rejects null.
    public NextState {
      Objects.requireNonNull(state, "state");
      Objects.requireNonNull(data, "data");
      actions = List.copyOf(actions);
    }
  }

  /// The machine stays in its state. Postponed events stay postponed, and the timeout of the state
  /// continues.
  ///
  /// @param data the next data; empty to keep the current data
  /// @param actions the actions, in their order
  /// @param <S> the type of the states
  /// @param <D> the type of the data
  record KeepState<S, D>(Optional<D> data, List<Action> actions) implements Transition<S, D> {
    /// Rejects null.
    public KeepState {
      Objects.requireNonNull(data, "data");
      actions = List.copyOf(actions);
    }
  }

  /// As [KeepState], but the machine gets an [Event.Enter] for its state again.
  ///
  /// @param data the next data; empty to keep the current data
  /// @param actions the actions, in their order
  /// @param <S> the type of the states
  /// @param <D> the type of the data
  record RepeatState<S, D>(Optional<D> data, List<Action> actions) implements Transition<S, D> {
    /// Rejects null.
    public RepeatState {
      Objects.requireNonNull(data, "data");
      actions = List.copyOf(actions);
    }
  }

  /// The machine ends. Asks that have no reply yet fail with the exit reason.
  ///
  /// @param reason the exit reason; [ExitReason.Crashed] counts as a crash
  /// @param data the data that `terminate` gets; empty for the current data
  /// @param replies the replies to send before the end
  /// @param <S> the type of the states
  /// @param <D> the type of the data
  record Stop<S, D>(ExitReason reason, Optional<D> data, List<Action.Reply> replies)
      implements Transition<S, D> {
    /// Rejects null.
    public Stop {
      Objects.requireNonNull(reason, "reason");
      Objects.requireNonNull(data, "data");
      replies = List.copyOf(replies);
    }
  }
}
