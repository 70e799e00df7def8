package dev.talma.workflow.internal.run;

import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.End;
import dev.talma.workflow.internal.model.Lineage.Undone;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.StepRules;
import dev.talma.workflow.internal.run.ChildWorkflowTracker.Child;
import dev.talma.workflow.internal.type.WorkflowRef;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// The only way from this package to the frozen features: workflows that are not strict, restarts, and
/// forks. Each run has one such object, from the package `frozen`.
///
/// A strict workflow that was never restarted or forked gets the default methods of [Mode] and [Reruns].
/// Its [Checks] ask nothing, unless a child of it was restarted or forked.
public interface NonStrictAndRerunHooks {
  Mode mode(CallRecorder calls, boolean isStrict);

  Reruns reruns();

  Checks checks(CallRecorder calls, UndoRegistry undos);

  /// Where a workflow that is not strict differs. `NonStrict` explains the differences.
  interface Mode {
    Mode STRICT = new Mode() {};

    /// Whether a step that has used up its attempts waits for help, unless its options say otherwise.
    default boolean waitsForHelp() {
      return true;
    }

    /// Whether [FailedCallCompensator] watches a call with these options.
    default boolean compensates(StepRules<?> options) {
      return options.undo().isPresent();
    }

    default boolean needsDeclaredChildren() {
      return true;
    }

    /// Whether a cancellation that the function has caught is thrown again.
    default boolean keepsCancellation() {
      return true;
    }

    default boolean acceptsCancellation(int earlierCancellations) {
      return true;
    }

    /// Whether a wait for calls that the returned function has left behind ignores a cancellation.
    default boolean shieldsCleanUp() {
      return true;
    }

    default boolean cancelsEndedLosers() {
      return false;
    }

    default void requireCompensation() {}

    default void duringWait(Pending wait, Supplier<Optional<Integer>> outcome) {}

    default void functionContinues() {}

    default void functionThrows(Throwable cause) {}
  }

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

  /// Stops for an operator where a frozen feature could make an undo wrong, or could lose one.
  interface Checks {
    void afterStart(Child child, StepRules<?> options);

    void beforePivot(String name);

    void beforeDone();

    /// {@return the same result, with the facts that the checks of a parent need}
    End annotate(End done);

    RollbackChecks ofRollback(Rollback rollback, Phase phase);
  }

  /// The [Checks] of one rollback.
  interface RollbackChecks {
    void afterCancellations();

    /// Calls `run` for each undo, in the order of the plan.
    void forEach(List<RegisteredUndo> plan, Function<RegisteredUndo, Undone> run);
  }
}
