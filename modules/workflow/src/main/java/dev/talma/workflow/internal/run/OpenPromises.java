package dev.talma.workflow.internal.run;

import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.run.Parallel.Join;
import dev.talma.workflow.internal.run.Parallel.Task;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Awaits or cancels the parallel steps and children that are open when the function ends, or runs undos.
///
/// *Threading*: the runner.
record OpenPromises(Calls calls, Parallel parallel) {
  /// Called when the function has returned. The deadline only ends the wait for the losers: the
  /// steps that the function has waited for, and has left behind.
  void finish() {
    calls.hasReturned = true;
    boolean waits = !openSteps().isEmpty() || !compensatedChildren().isEmpty();
    if (waits && !calls.context.has(Encoded.RETURNED) && !calls.replay.hasEnding()) {
      calls.context.add(Entry.note(Encoded.RETURNED, "function"));
    }
    List<Object> _ = parallel.all(parallel.steps.stream().filter(it -> !it.isHeeded).toList());
    if (awaitSteps(true) == Parallel.OVERDUE) {
      openSteps().forEach(this::cancelLoser);
      int _ = awaitSteps(false);
    }
    List<Task<?>> open = compensatedChildren();
    List<Task<?>> losers = open.stream().filter(it -> it.isHeeded).toList();
    if (awaitEnds(losers, true) == Parallel.OVERDUE) {
      losers.forEach(this::cancelLoser);
    }
    int _ = awaitEnds(open.stream().filter(it -> !it.isHeeded).toList(), false);
  }

  /// In a strict workflow, a cancellation would compensate a loser that has succeeded in time.
  private void cancelLoser(Task<?> loser) {
    if (!calls.isStrict
        || calls.replay.takes(new Call(Kind.CANCEL, loser.target), () -> loser.place().isEmpty())) {
      loser.cancel(loser.isInterruptible);
    }
  }

  /// {@return the children that a strict workflow compensates, and has not seen end}
  private List<Task<?>> compensatedChildren() {
    return parallel.children.stream()
        .filter(it -> calls.isStrict && it.tied.isPresent() && !it.isResolved)
        .toList();
  }

  /// Waits for the ends of the cancelled calls whose undos have not run.
  void awaitCancelled() {
    List<Task<?>> cancelled =
        Stream.concat(parallel.steps.stream(), parallel.children.stream())
            .filter(it -> it.isGivenUp() && !it.tied.orElseThrow().isSettled)
            .toList();
    Supplier<Optional<Integer>> outcome = () -> Parallel.allEnded(cancelled);
    // An earlier run had no wait here if its code lacked this pivot.
    if (!cancelled.isEmpty()
        && calls.replay.takes(Parallel.joinCall(cancelled, Join.ALL), () -> true)) {
      int _ = parallel.join(cancelled, Join.ALL, outcome, () -> !calls.hasReturned);
    }
  }

  /// Called before the undos. A strict workflow also waits for the compensated children before its
  /// pivot, because they can still fail.
  ///
  /// @param pivot the place of the last pivot, which protects the children before it
  void cancelAll(int pivot) {
    for (Task<?> each : parallel.children) {
      if (calls.replay.takes(
          new Call(Kind.CANCEL, each.target),
          () -> each.child.filter(it -> it.place > pivot && !it.isDetached).isPresent())) {
        each.cancel(false);
      }
    }
    cancelSteps();
    int _ = awaitEnds(compensatedChildren(), false);
    boolean asksChildren = !calls.isStrict || calls.context.lineage.past().isPresent();
    if (asksChildren && calls.replay.isAtEnd() && !calls.context.isDry()) {
      calls.children.awaitEnds(pivot);
    }
  }

  private void cancelSteps() {
    parallel.steps.forEach(it -> it.cancel(it.isInterruptible));
    int _ = awaitSteps(false);
  }

  private List<Task<?>> openSteps() {
    return parallel.steps.stream().filter(it -> !it.isResolved).toList();
  }

  private int awaitSteps(boolean untilDeadline) {
    List<Task<?>> open = openSteps();
    int outcome = awaitEnds(open, untilDeadline);
    if (outcome == Parallel.ALL_ENDED) {
      Parallel.resolve(open);
    }
    return outcome;
  }

  private int awaitEnds(List<Task<?>> open, boolean untilDeadline) {
    Supplier<Optional<Integer>> overdue =
        () ->
            Optional.of(Parallel.OVERDUE)
                .filter(_ -> untilDeadline && calls.context.cancel().isOverdue());
    return open.isEmpty()
        ? Parallel.ALL_ENDED
        : parallel.join(
            open, Join.ALL, () -> Parallel.allEnded(open).or(overdue), () -> !onlyCleansUp(open));
  }

  /// Whether a wait at the end of a strict function has only calls that the function has given up.
  /// For example, an order cancels a slow card, pays from the wallet, and delivers. The wait for the
  /// end of that card must not let a cancellation refund the delivery.
  private boolean onlyCleansUp(List<Task<?>> open) {
    return calls.isStrict && open.stream().allMatch(OpenPromises::isLeftBehind);
  }

  private static boolean isLeftBehind(Task<?> call) {
    return call.isCancelled
        || call.hasFailed()
        || call.isOfFailedAll
        || (call.isHeeded && call.place().isPresent());
  }
}
