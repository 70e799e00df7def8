package dev.talma.otp;

import dev.talma.ActorRef;
import java.util.Optional;

/// Describes a child of a supervisor at one moment. Immutable. Two instances are never equal.
public final class ChildInfo {
  private final String id;
  private final ChildType type;
  private final State state;
  private final Optional<ActorRef<?>> ref;

  ChildInfo(String id, ChildType type, State state, Optional<ActorRef<?>> ref) {
    this.id = id;
    this.type = type;
    this.state = state;
    this.ref = ref;
  }

  /// Whether a child runs.
  public enum State {
    /// The child runs.
    RUNNING,
    /// The supervisor is going to restart the child, because of the end of this child or a sibling.
    RESTARTING,
    /// The child has no actor: it has ended and is not restarted, it was terminated, or its `init`
    /// returned `ignore()`.
    STOPPED
  }

  /// {@return the id in the spec of the child}
  public String id() {
    return id;
  }

  /// {@return whether the child is a supervisor}
  public ChildType type() {
    return type;
  }

  /// {@return whether the child runs}
  public State state() {
    return state;
  }

  /// {@return the actor of the child; empty if the child does not run}
  public Optional<ActorRef<?>> ref() {
    return ref;
  }

  /// {@return the id, the type and the state}
  @Override
  public String toString() {
    return id + " (" + type + ", " + state + ")";
  }
}
