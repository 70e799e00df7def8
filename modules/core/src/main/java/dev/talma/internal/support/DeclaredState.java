package dev.talma.internal.support;

import dev.talma.ActorType;
import java.util.Optional;

/// Compares a state with the class that its type declares. No store and no other node reads another class.
public final class DeclaredState {
  private DeclaredState() {}

  /// {@return what is wrong, and what to do; empty if the state fits, or the type declares none}
  public static Optional<String> mismatch(ActorType<?> type, Object state) {
    Class<?> declared = type.state().orElse(Object.class);
    return declared.isInstance(state)
        ? Optional.empty()
        : Optional.of(
            "it saves another class than its type declares: %s instead of %s. Nothing was saved. Save the declared class, or correct withState. The state of a GenStateMachine is a StateAndData, which needs withGenericState(StateAndData.class, State.class, Data.class)"
                .formatted(state.getClass().getName(), declared.getName()));
  }
}
