package dev.talma.otp;

import dev.talma.TalmaException;

/// Thrown when a supervisor rejects a call about one of its children. Nothing was changed.
/// [#problem()] says why.
public final class ChildException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Why a supervisor rejects a call.
  public enum Problem {
    /// The supervisor has no such child.
    NOT_FOUND,
    /// The supervisor already has a child with this id, which runs or waits for its restart.
    ALREADY_STARTED,
    /// The supervisor already has a child with this id, which does not run: restart this child, or
    /// delete it first.
    ALREADY_PRESENT,
    /// The child runs: terminate it first.
    RUNNING,
    /// The child waits for its restart: terminate it first.
    RESTARTING,
    /// The supervisor has the maximum number of children.
    MAX_CHILDREN
  }

  /// See [#problem()].
  private final Problem problem;

  ChildException(Problem problem, String message) {
    super(message);
    this.problem = problem;
  }

  /// {@return why the supervisor rejected the call}
  public Problem problem() {
    return problem;
  }
}
