package dev.talma.workflow;

import java.util.Optional;

/// What a [Runner] tells its [Keeper]. The keeper first appends the new entries of the [Run].
sealed interface Report {

  /// The function goes on when the entries are stored.
  record Stepped() implements Report {}

  /// The function goes on when its call may have a result.
  ///
  /// @param awaited the workflow whose end the call awaits
  record Waiting(Pending pending, Optional<WorkflowHandle<?, ?>> awaited) implements Report {}

  /// An attempt has passed its time limit. The keeper kills the runner.
  record Overdue(Pending pending) implements Report {}

  /// The run has ended, and the workflow is stuck.
  ///
  /// @param cause the tag for the metrics
  record Stuck(String detail, String cause) implements Report {}

  record Finished(End end) implements Report {}
}
