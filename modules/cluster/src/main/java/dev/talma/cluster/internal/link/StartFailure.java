package dev.talma.cluster.internal.link;

import dev.talma.SystemClosedException;
import dev.talma.observation.DeadLetter;
import dev.talma.remote.AskFailure;

/// Thrown if a named actor cannot start: its factory has thrown an exception, or its system is
/// closing. The caller converts the exception to a dead letter or to a failed ask, because the
/// sender is mostly on another node.
public final class StartFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Throwable thrown;
  private final DeadLetter.Reason reason;

  public StartFailure(RemoteTarget.Named target, Throwable thrown) {
    super(target.path() + " could not be started: " + thrown, thrown);
    this.thrown = thrown;
    this.reason = DeadLetter.Reason.CRASHED;
  }

  /// Called if this node does not know the type of the actor.
  public StartFailure(RuntimeException unknown) {
    super(unknown.getMessage(), unknown);
    this.thrown = unknown;
    this.reason = DeadLetter.Reason.NO_PROCESS;
  }

  /// {@return whether a closed system has prevented the start}
  public boolean isFromClosedSystem() {
    return thrown instanceof SystemClosedException;
  }

  /// {@return the reason for the dead letters}
  public DeadLetter.Reason reason() {
    return reason;
  }

  /// {@return the failure for the askers}
  public AskFailure told() {
    return new AskFailure.Failed(thrown);
  }
}
