package dev.talma.cluster.internal.agreement;

/// Why a node thinks that a member has failed.
public enum SuspicionReason {
  /// The member has answered neither a direct probe nor the probes of other nodes. An overloaded
  /// member looks the same.
  SILENT,
  /// The session with the member has ended, and its address has refused a new connection, or
  /// another node has answered there. A killed process looks like this.
  REFUSED
}
