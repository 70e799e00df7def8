package dev.talma.otp;

/// Says whether the child of a supervisor is a supervisor, too.
public enum ChildType {
  /// Any actor that is not a supervisor.
  WORKER,

  /// A [Supervisor] or [DynamicSupervisor].
  SUPERVISOR
}
