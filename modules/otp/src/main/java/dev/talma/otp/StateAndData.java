package dev.talma.otp;

import java.util.Objects;

/// The state and the data of a [GenStateMachine], as [Sys#getState(dev.talma.ActorRef)] returns
/// them and [Sys#replaceState] takes them.
///
/// @param state the state
/// @param data the data
/// @param <S> the type of the state
/// @param <D> the type of the data
public record StateAndData<S, D>(S state, D data) {
  /// Rejects null.
  public StateAndData {
    Objects.requireNonNull(state, "state");
    Objects.requireNonNull(data, "data");
  }
}
