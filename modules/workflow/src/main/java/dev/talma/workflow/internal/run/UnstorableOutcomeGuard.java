package dev.talma.workflow.internal.run;

import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.RunReport;
import java.util.Optional;

/// Keeps the code of one call from running again after an attempt without a storable outcome: see
/// [Pending.Halt].
///
/// *Threading*: the runner.
record UnstorableOutcomeGuard(CallRecorder calls, Call call) {
  /// Ends the run if an earlier attempt has left no outcome that could be stored.
  void requireNone(Pending pending) {
    RunContext context = calls.context;
    if (pending.halted().isPresent()) {
      Failure why = pending.failure().orElseThrow();
      String cause = why.exception().replaceFirst(".*[.$]", "");
      throw context.stopWith(new RunReport.Stuck(why.toString(), cause, why, Optional.of(pending)));
    }
    Optional<String> rejection = context.runs.rejectedOutcomes.of(calls.self.name(), pending);
    if (rejection.isPresent()) {
      context.haltOnFault(pending);
      throw context.fault(
          new IllegalStateException(
              "The %s has run, but its outcome cannot be stored. %s"
                  .formatted(call, rejection.get())));
    }
  }

  /// Called before an outcome goes to the store. Only the code of the program has effects that a repeat could double.
  void leavesOutcome(Pending attempt) {
    if (call.kind() == Kind.STEP || call.kind() == Kind.UNDO) {
      calls.context.run.uncommitted.leaves(RejectedOutcomes.idOf(attempt));
    }
  }
}
