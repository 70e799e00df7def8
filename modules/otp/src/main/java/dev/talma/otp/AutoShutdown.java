package dev.talma.otp;

/// Whether a [Supervisor] ends after its [significant][ChildSpec#withSignificant(boolean)] children
/// have ended by themselves.
public enum AutoShutdown {
  /// The supervisor continues after the end of a child. A supervisor with this setting rejects
  /// significant children.
  NEVER,

  /// The supervisor ends after the first significant child has ended.
  ANY_SIGNIFICANT,

  /// The supervisor ends after the last significant child has ended.
  ALL_SIGNIFICANT
}
