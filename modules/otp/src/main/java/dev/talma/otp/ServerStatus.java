package dev.talma.otp;

/// Describes a server at one moment. Immutable. Two instances are never equal.
///
/// @see Sys#getStatus(dev.talma.ActorRef)
public final class ServerStatus {
  private final Class<?> behaviour;
  private final boolean suspended;
  private final int waiting;
  private final Object state;

  ServerStatus(Class<?> behaviour, boolean suspended, int waiting, Object state) {
    this.behaviour = behaviour;
    this.suspended = suspended;
    this.waiting = waiting;
    this.state = state;
  }

  /// {@return the class that has the callbacks}
  public Class<?> behaviour() {
    return behaviour;
  }

  /// {@return whether the server is suspended}
  public boolean isSuspended() {
    return suspended;
  }

  /// {@return how many messages wait, approximately}
  public int waiting() {
    return waiting;
  }

  /// {@return the state, as the last callback returned it}
  public Object state() {
    return state;
  }

  /// {@return the class, the state and the other values, in one line}
  @Override
  public String toString() {
    return "%s (%s, %d waiting, state %s)"
        .formatted(behaviour.getSimpleName(), suspended ? "suspended" : "running", waiting, state);
  }
}
