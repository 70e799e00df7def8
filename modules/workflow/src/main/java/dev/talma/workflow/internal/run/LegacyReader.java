package dev.talma.workflow.internal.run;

import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.End;
import dev.talma.workflow.internal.model.Lineage.Undone;
import dev.talma.workflow.internal.type.WorkflowRef;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The only way from this package to the readers of what release 12 and earlier have stored: restarted or
/// forked runs, and questions to an operator. Each run has one such object, from the package `legacy`.
/// Without such data, it answers with [Reruns#NONE] and [Checks#NONE].
public interface LegacyReader {
  Reruns reruns();

  /// {@return the checks that the workflow's own data need}
  Checks checks(CallRecorder calls, UndoRegistry undos);

  /// {@return the checks for a return or a rollback, when the children have ended} A new workflow can have
  /// an old child, which passes its doubts on.
  ///
  /// @param own the result of [#checks]
  Checks finalChecks(Checks own, CallRecorder calls, UndoRegistry undos);

  /// What a workflow has done before its restart or fork. `EarlierRuns` explains each answer.
  interface Reruns {
    Reruns NONE = new Reruns() {};

    default boolean hasBegunAnyStep() {
      return false;
    }

    default boolean hasBegunLast(Call call, Replay replay) {
      return false;
    }

    default boolean hasBegunNext(Call call, Replay replay) {
      return false;
    }

    default Optional<Encoded> keptRejection(String key) {
      return Optional.empty();
    }

    default boolean hadResultFor(RegisteredUndo undo, Replay replay) {
      return false;
    }

    default Optional<Encoded> resultFor(RegisteredUndo undo, Replay replay) {
      return Optional.empty();
    }

    default void afterRepeatedStart(CallRecorder calls, Start start, Command.Answer answer) {}
  }

  /// An attempt to start another workflow.
  ///
  /// @param end the name of the entry with the other workflow's end
  /// @param mayKeepInput whether the function is its parent, and has not got its end yet
  record Start(
      WorkflowRef<?, ?> other, String key, String end, boolean isChild, boolean mayKeepInput) {}

  /// Stops for an operator where an earlier run or release could make an undo wrong, or could lose one.
  interface Checks {
    Checks NONE = new Checks() {};

    default void beforePivot(String name) {}

    default void beforeDone() {}

    /// {@return the same result, with the facts that the checks of a parent need}
    default End annotate(End done) {
      return done;
    }

    default RollbackChecks ofRollback(Rollback rollback) {
      return rollback::forEach;
    }
  }

  /// The [Checks] of one rollback.
  interface RollbackChecks {
    /// Calls `run` for each undo, in the order of the plan.
    void forEach(List<RegisteredUndo> plan, Function<RegisteredUndo, Undone> run);
  }
}
