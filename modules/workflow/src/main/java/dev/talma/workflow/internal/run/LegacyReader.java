package dev.talma.workflow.internal.run;

import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.End;
import dev.talma.workflow.internal.model.Lineage.Undone;
import dev.talma.workflow.internal.type.WorkflowRef;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The only way from this package to the readers of what earlier releases have stored: restarted or
/// forked runs, and questions to an operator. Each run has one such object, from the package `legacy`.
public interface LegacyReader {
  Reruns reruns();

  /// {@return the names of the workflows whose place this one has taken, by forks or by starting over}
  List<String> origins();

  Checks checks(CallRecorder calls, UndoRegistry undos);

  /// What a workflow has done before its restart or fork. `EarlierRuns` explains each answer.
  interface Reruns {
    Reruns NONE = new Reruns() {};

    /// {@return the idempotency key that a call has now}
    default String key(String firstKey) {
      return firstKey;
    }

    default Optional<String> firstName() {
      return Optional.empty();
    }

    default boolean hasBegunAnyStep() {
      return false;
    }

    default boolean hasBegunLast(Call call, Replay replay) {
      return false;
    }

    default boolean hasBegunNext(Call call, Replay replay) {
      return false;
    }

    default boolean hasSucceeded(String key) {
      return false;
    }

    default Optional<Instant> firstUse(String key) {
      return Optional.empty();
    }

    default Optional<Encoded> keptRejection(String key) {
      return Optional.empty();
    }

    default Optional<Encoded> keptResult(String key) {
      return Optional.empty();
    }

    default boolean hasPassed(Replay replay) {
      return false;
    }

    default Optional<Boolean> keptAnswer(Call change, Replay replay) {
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
    void beforePivot(String name);

    void beforeDone();

    /// {@return the same result, with the facts that the checks of a parent need}
    End annotate(End done);

    RollbackChecks ofRollback(Rollback rollback);
  }

  /// The [Checks] of one rollback.
  interface RollbackChecks {
    /// Calls `run` for each undo, in the order of the plan.
    void forEach(List<RegisteredUndo> plan, Function<RegisteredUndo, Undone> run);
  }
}
