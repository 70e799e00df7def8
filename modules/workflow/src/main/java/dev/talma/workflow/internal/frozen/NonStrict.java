package dev.talma.workflow.internal.frozen;

import dev.talma.workflow.WorkflowCancelledException;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Misuse;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.StepRules;
import dev.talma.workflow.internal.run.CallRecorder;
import dev.talma.workflow.internal.run.ChildWorkflowTracker.Child;
import dev.talma.workflow.internal.run.NonStrictAndRerunHooks;
import dev.talma.workflow.internal.run.RunContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// One execution of a workflow that is not strict. Such a workflow compensates no failed call that
/// its function catches, gets each cancellation only once, and need not declare what its children mean.
///
/// *Threading*: the runner.
final class NonStrict implements NonStrictAndRerunHooks.Mode {
  private final CallRecorder calls;
  private final ChildPivots children;
  private final Memory memory;

  /// The cancellation of a wait for children, which the function gets on trial. If the function
  /// catches it, it is stored, and the children continue. Otherwise the function is executed again, and
  /// the wait cancels the children first, so that it can still return their results.
  private Optional<Entry> trial = Optional.empty();

  /// What all executions of one run share, so that the children get each request once.
  static final class Memory {
    private List<Long> askedAt = List.of();
    private int uncaughtAt = -1;
    private int cancelledAt = -1;

    /// The children are asked again for each cancellation, and when a child no longer rejects one.
    boolean beginAsking(long cancellations, List<Entry> journal) {
      List<Long> before = askedAt;
      askedAt = List.of(cancellations, journal.stream().filter(Entry::isEndOfRefusal).count());
      return !askedAt.equals(before);
    }

    void markUncaught(int wait) {
      uncaughtAt = wait;
    }

    void markChildrenCancelled(int wait) {
      cancelledAt = wait;
    }
  }

  NonStrict(CallRecorder calls, ChildPivots children, Memory memory) {
    this.calls = calls;
    this.children = children;
    this.memory = memory;
  }

  @Override
  public boolean waitsForHelp() {
    return calls.self.type().waitsForHelp();
  }

  @Override
  public boolean compensates(StepRules<?> options) {
    return false;
  }

  @Override
  public boolean needsDeclaredChildren() {
    return false;
  }

  @Override
  public boolean keepsCancellation() {
    return false;
  }

  /// A cancellation ends each wait after the return, also one for calls that the function has given up.
  @Override
  public boolean shieldsCleanUp() {
    return false;
  }

  /// The cancellation of a promise runs no undo, so the deadline need not spare the losers that have ended.
  @Override
  public boolean cancelsEndedLosers() {
    return true;
  }

  /// If the type has become strict since the start of this workflow, `flow.compensate()` does nothing.
  @Override
  public void requireCompensation() {
    if (!calls.self.type().isStrict()) {
      throw calls.context.fault(
          new Misuse("flow.compensate() needs a type with WorkflowType.strict()"));
    }
  }

  /// A cancellation is too late if an open child is past its pivot. A child that does not answer is
  /// asked again before the undos.
  @Override
  public boolean acceptsCancellation(int earlierCancellations) {
    RunContext context = calls.context;
    List<Child> open = context.has(Encoded.TOO_LATE) ? List.of() : children.openOrMissed();
    if (!open.isEmpty()
        && !context.isDry()
        && memory.beginAsking(earlierCancellations, context.journal())) {
      context.outsideTransaction(() -> children.lookForPivot(open));
    }
    return !context.has(Encoded.TOO_LATE);
  }

  /// Lets the awaited children finish their running steps, unless the function catches its
  /// cancellation.
  @Override
  public void duringWait(Pending wait, Supplier<Optional<Integer>> outcome) {
    if (!calls.cancellationScope.isCancelDue() || outcome.get().isPresent()) {
      return;
    }
    List<Child> open = calls.children.awaited().stream().filter(children::isOpen).toList();
    int place = calls.replay.made();
    if (open.isEmpty() || memory.cancelledAt == place) {
      return;
    }
    if (memory.uncaughtAt != place) {
      trial = Optional.of(calls.entry(wait.toCall(), Encoded.CANCELLED));
      throw calls.cancellationScope.cancelAt(wait.toCall());
    }
    memory.markChildrenCancelled(place);
    calls.context.outsideTransaction(() -> children.awaitResults(open, wait));
  }

  @Override
  public void functionContinues() {
    if (trial.isPresent()) {
      calls.context.add(trial.get());
      trial = Optional.empty();
    }
  }

  @Override
  public void functionThrows(Throwable cause) {
    if (trial.isPresent()
        && (cause instanceof WorkflowCancelledException
            || cause instanceof WorkflowFailedException)) {
      memory.markUncaught(calls.replay.made());
      throw calls.context.again();
    }
    functionContinues();
  }
}
