package dev.talma.workflow.internal.decide;

import dev.talma.spi.PlainText;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Cancels;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.End;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Frontier;
import dev.talma.workflow.internal.model.Progress;
import java.util.Optional;

/// Decides on the cancellations of a caller, a parent and the deadline.
record CancellationDecider(
    WorkflowState state,
    FunctionScheduler function,
    ParallelScheduler parallel,
    LifecycleDecider lifecycle) {
  /// {@return the refusal}
  Optional<String> byCaller() {
    if (state.phase() == Phase.NOT_STARTED) {
      return Optional.of(state.explainEnd());
    }
    return state.isOpen() ? cancel(false) : Optional.empty();
  }

  /// Called when a parent's undos wait for this workflow. A restart may have dropped the parent's
  /// cancellation since it came.
  void byWaitingParent() {
    if (state.isOpen() && (!state.progress().isCancelled() || hasStaleRefusal())) {
      Optional<String> _ = cancel(false); // the parent hears of a pivot in its answer
    }
  }

  void byDeadline() {
    if (state.isOpen()
        && !state.journalCache.hasEnding()
        && !state.journalCache.has(Encoded.OVERDUE)) {
      Optional<String> _ = cancel(true); // after the point of no return, the workflow goes on
    }
  }

  private Optional<String> cancel(boolean isDeadline) {
    Cancels before = state.cancels();
    if (isDeadline) {
      Entry _ = state.append(Entry.note(Encoded.OVERDUE, "deadline"));
    }
    boolean isAgain = hasStaleRefusal();
    if (isAgain) {
      function.arrive(Entry.endOfRefusal());
    }
    Optional<String> refusal = pivot();
    Cancels open =
        !isDeadline && isSpent() ? new Cancels(0, before.byDeadline(), before.isForced()) : before;
    Cancels after =
        refusal.isPresent() ? before : open.and(isDeadline, state.journalCache.cancellations());
    if (before.isCancelled() && (isDeadline || !after.equals(before))) {
      state.changeExtras(it -> it.withCancels(Optional.of(after.forced(false))));
    }
    boolean isStuck = state.phase() == Phase.STUCK;
    if (refusal.isEmpty() && (isStuck || isAgain || !after.equals(before))) {
      state.change(Progress::cancelled);
      if (isStuck) {
        state.changeFrontier(Frontier::cancelledStuck);
      }
      bringToFunction();
    }
    return refusal.map(why -> "The workflow " + state.rules.name() + " was not cancelled: " + why);
  }

  /// Whether the function has caught a cancellation under release 12, and has continued. The next
  /// cancellation then counts as a new one.
  private boolean isSpent() {
    return !state.journalCache.has(Encoded.STRICT)
        && !state.journalCache.hasEnding()
        && outcome() == Cancellation.SWALLOWED;
  }

  private boolean hasStaleRefusal() {
    return state.journalCache.hasStaleRefusal(state.progress().id());
  }

  /// {@return the pivot that refuses a cancellation, in words} A pivot holds (law 4).
  private Optional<String> pivot() {
    return state
        .journalCache
        .note(Encoded.PIVOT)
        .map(it -> "it has passed its point of no return \"%s\"".formatted(PlainText.of(it)))
        .or(() ->
            state
                .journalCache
                .note(Encoded.TOO_LATE)
                .map(it ->
                    "its child "
                        + PlainText.of(it)
                        + " has passed a point of no return. Cancel it again when that child has ended"));
  }

  /// Only a workflow that has no effect may end without its function (law 2).
  private void bringToFunction() {
    if (function.hasNotBegun()) {
      lifecycle.finish(End.CANCELLED_IN_QUEUE);
      return;
    }
    if (state.isCancelDue()) {
      function
          .run()
          .ifPresent(_ ->
              state.emit(
                  new MachineAction.Signal(
                      MachineEvent.FUNCTION, MachineAction.Signal.Kind.CANCEL)));
      parallel.cancel();
    }
    function.resume();
  }

  /// {@return what has become of a caller's cancellation}
  Cancellation outcome() {
    return state.isOpen()
            && state.isCancelDue()
            && state.cancels().byCaller() > state.journalCache.cancellations()
        ? Cancellation.PENDING
        : state.journalCache.cancellation(state.phase());
  }

  /// Whether a caller's cancellation would reach the function, and is no mere repeat.
  boolean canCancel() {
    Cancels cancels = state.cancels();
    boolean forces = state.phase() == Phase.STUCK && !cancels.isForced();
    return state.isOpen()
        && (hasStaleRefusal()
            || (pivot().isEmpty()
                && !state.journalCache.hasEnding()
                && (forces || cancels.byCaller() == 0 || isSpent())));
  }
}
