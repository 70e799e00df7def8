package dev.talma.workflow.internal.run;

import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Misuse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The calls with a tied undo that have failed, or whose promises were cancelled, in one execution of
/// the function. A strict workflow compensates them. Any other workflow only names them.
///
/// For example, a card is charged, but the answer is lost, so the step fails. The function catches
/// that, and pays from the wallet. Before its pivot, a strict workflow runs the undo of the card.
///
/// *Threading*: the runner.
final class FailedCalls {
  private final Calls calls;
  private final Parallel parallel;
  private final Undos undos;

  /// The calls that may still fail or be cancelled, or have not been compensated yet.
  private final List<Tied> all = new ArrayList<>();

  /// A call with a tied undo.
  final class Tied {
    private final Call call;
    private final String key;
    private final Undos.Registered undo;
    private final Supplier<Optional<Encoded>> end;

    Optional<Children.Child> child = Optional.empty();

    /// Whether its promise was cancelled before the function saw its end.
    boolean isCancelled;

    /// Whether its undo has run, or an operator has stood in for that undo.
    boolean isSettled;

    private Tied(Call call, Undos.Registered undo, Supplier<Optional<Encoded>> end) {
      this.call = call;
      this.key = calls.replay.keyOf(call);
      this.undo = undo;
      this.end = end;
    }

    /// Called before the function sees the end of a child. A fallback could pay a second time beside
    /// the work that nobody has undone, so the operator comes first.
    void seen() {
      if (calls.isStrict && needsHelp()) {
        settle(this);
      }
    }

    /// A parallel step that the failure of its workflow has cut off has no result either.
    private boolean hasFailed() {
      return !isSettled && end.get().filter(it -> isCancelled || it.isMark()).isPresent();
    }

    private boolean needsHelp() {
      return !isSettled
          && child.filter(it -> calls.context.inbox().hasLeftWork(it.key)).isPresent();
    }
  }

  FailedCalls(Calls calls, Parallel parallel, Undos undos) {
    this.calls = calls;
    this.parallel = parallel;
    this.undos = undos;
  }

  /// Called for the last call of the function.
  ///
  /// @param end empty while the call is open
  Tied add(Call call, Undos.Registered undo, Supplier<Optional<Encoded>> end) {
    var tied = new Tied(call, undo, end);
    boolean isPromise = call.kind() == Kind.ASYNC || call.kind() == Kind.START;
    if (isPromise || end.get().filter(it -> it.isMark() && it.mayHaveHadEffect()).isPresent()) {
      all.add(tied);
    }
    return tied;
  }

  /// See `Workflow.compensate()`.
  void compensateNow() {
    Call _ = calls.call(Call.FAILED_CALLS.kind(), Call.FAILED_CALLS.name());
    if (!calls.isStrict && !calls.self.type().isStrict()) {
      throw calls.context.fault(
          new Misuse("flow.compensate() needs a type with WorkflowType.strict()"));
    }
    calls.requireNotCancelled();
    compensate();
  }

  /// Called before a pivot and at the return. If there is anything to compensate before a pivot, this
  /// is a wait: a cancellation that comes meanwhile must not be lost at the pivot.
  void compensate() {
    if (calls.isStrict && !all.isEmpty()) {
      new OpenPromises(calls, parallel).awaitCancelled();
      boolean hasWaited = false;
      while (compensate(Tied::hasFailed, hasWaited)) {
        hasWaited = true;
      }
    }
  }

  /// Called before the undos of a failed or cancelled workflow, which include the calls after the
  /// last pivot.
  void compensateBeforeUndos(int pivot) {
    if (calls.isStrict) {
      new OpenPromises(calls, parallel).awaitCancelled();
      boolean _ =
          compensate(it -> it.needsHelp() || (it.undo.place() <= pivot && it.hasFailed()), false);
    }
  }

  /// {@return false if nothing was due} The questions to the operator come first, and then the undos
  /// in reverse order.
  private boolean compensate(Predicate<Tied> isDue, boolean hasWaited) {
    if (!calls.replay.takes(
        Call.FAILED_CALLS, () -> (hasWaited && isCancelDue()) || all.stream().anyMatch(isDue))) {
      return false;
    }
    Encoded choice =
        calls.resultOf(
            calls.call(Call.FAILED_CALLS.kind(), Call.FAILED_CALLS.name()),
            () ->
                isCancelDue()
                    ? Encoded.CANCELLED
                    : Encoded.plain(
                        all.stream().filter(isDue).map(it -> it.undo.place()).toList()));
    Set<Integer> places = choice.places();
    all.reversed().stream()
        .filter(it -> places.contains(it.undo.place()))
        .sorted(Comparator.comparing(it -> !it.needsHelp()))
        .toList()
        .forEach(this::settle);
    return true;
  }

  /// After the return, a cancellation is too late: the last step may have delivered the goods.
  private boolean isCancelDue() {
    if (calls.hasReturned && !calls.isEnding) {
      return false;
    }
    if (!calls.context.isDry()) {
      calls.context.flush(); // brings the cancellation that came during the last step or undo
    }
    return calls.isCancelDue();
  }

  private void settle(Tied tied) {
    Undos.Registered undo =
        tied.needsHelp()
            ? Undos.question(
                tied.undo.name(),
                "This child has failed past its point of no return, or was abandoned, so nobody has undone its work. To continue, take that work back by hand, and skip this undo. To keep that work, abandon this workflow")
            : tied.undo;
    tied.isSettled = true;
    all.remove(tied);
    calls.isCompensating = !calls.isEnding;
    try {
      undos.runEarly(tied.undo.place(), tied.key, undo);
    } finally {
      calls.isCompensating = false;
    }
  }

  /// {@return the detail for the status of a workflow that is done; usually the empty text}
  String unusedUndos() {
    List<Call> unused =
        all.stream()
            .filter(it -> it.isCancelled || it.end.get().filter(Encoded::isMark).isPresent())
            .filter(it -> it.undo.isNeeded().getAsBoolean())
            .map(it -> it.call)
            .toList();
    return unused.isEmpty()
        ? ""
        : "these calls have failed or were cancelled, and their undos have not run: "
            + Call.inWords(unused);
  }
}
