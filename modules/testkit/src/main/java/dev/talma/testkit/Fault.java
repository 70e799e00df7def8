package dev.talma.testkit;

/// The kinds of faults in a [Simulation].
public enum Fault {
  /// The system dies just before a commit, which is lost. A new system starts 1 to 5 s later.
  CRASH_BEFORE_COMMIT,
  /// The system dies just after a commit, before it replies. A new system starts 1 to 5 s later.
  CRASH_AFTER_COMMIT,
  /// The store makes a commit, and its answer is lost, 1 to 5 times in a row.
  LOST_STORE_ANSWER,
  /// The store is down for 6 to 10 s, which is longer than the default timeout of an ask.
  STORE_OUTAGE,
  /// An actor gets a new owner while it still runs. The store rejects its commit, and it starts
  /// again from its stored state.
  MOVE,
  /// The system shuts down gracefully, as at a deploy. A new system starts 1 to 5 s later.
  RESTART,
  /// The answer to a [request][Trial#request] is lost, so the client sends the request again.
  REPEATED_REQUEST,
  /// A call of a [service][Trial#service] has its effect, and then throws.
  LOST_SERVICE_ANSWER,
  /// All calls of a [service][Trial#service] throw for 1 to 5 minutes, and have no effect. That is
  /// longer than the default attempts of a step.
  SERVICE_OUTAGE
}
