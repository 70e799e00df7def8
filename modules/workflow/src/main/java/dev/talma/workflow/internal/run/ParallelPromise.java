package dev.talma.workflow.internal.run;

import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.WorkflowInbox;
import dev.talma.workflow.internal.run.ChildWorkflowTracker.Child;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/// The promise of a parallel step or a child.
///
/// *Threading*: the runner.
final class ParallelPromise<T> extends BasePromise<T> implements CallOutcome {
  /// Its name in a cancellation.
  final String target;

  /// The name of the entry with its result.
  final String end;

  private final CallRecorder calls;
  private final Call call;
  private final Optional<Child> child;
  private final boolean isInterruptible;
  private final Function<Encoded, T> decode;

  /// Whether the function has cancelled it before a wait has shown its end.
  private boolean wasCancelled;

  // Up to release 12, some functions could use the result of a call after they had cancelled it.
  private boolean isSeenByLegacyCall;
  private boolean isCancelledByLegacyCall;

  /// Present if [FailedCallCompensator] watches it.
  private Optional<Runnable> beforeEndIsSeen = Optional.empty();

  /// A parallel step may read a result that the function has waited for, but not the inbox.
  private Encoded seen = Encoded.NOTHING;

  private volatile Optional<T> decoded = Optional.empty();

  ParallelPromise(
      PromiseCoordinator owner,
      Call call,
      String target,
      Optional<Child> child,
      boolean isInterruptible,
      Function<Encoded, T> decode) {
    super(owner, call.name());
    this.calls = owner.calls;
    this.call = call;
    this.target = target;
    this.child = child;
    this.end = child.map(Child::key).orElse(target);
    this.isInterruptible = isInterruptible;
    this.decode = decode;
    if (calls.context.isDry()) { // the function may read a stored result only later
      Optional<T> _ = value().filter(it -> !it.isMark()).map(decode);
    }
  }

  /// Says that an undo runs if this call fails, or if its promise is cancelled.
  void compensateWith(Runnable beforeEndOfChildIsSeen) {
    beforeEndIsSeen = Optional.of(beforeEndOfChildIsSeen);
  }

  boolean hasWatchedUndo() {
    return beforeEndIsSeen.isPresent();
  }

  /// The undo of a cancelled call will run, so the function must not use its result.
  boolean isGivenUp() {
    return hasWatchedUndo() && wasCancelled && !isSeenByLegacyCall;
  }

  /// Whether a [legacy call][CallRecorder#isLegacy] has cancelled this promise, or has shown its end.
  boolean isHandledByLegacyCall() {
    return isSeenByLegacyCall || isCancelledByLegacyCall;
  }

  /// Whether the function can no longer expect anything of this call.
  boolean isLeftBehind() {
    return wasCancelled || hasFailed() || isOfFailedAll() || (isHandled() && place().isPresent());
  }

  boolean hasUnusedEffect() {
    return value().filter(Encoded::mayHaveHadEffect).isPresent() && (hasFailed() || isCancelled());
  }

  @Override
  public Optional<Encoded> value() {
    return calls.context.inbox().end(end);
  }

  @Override
  public Optional<Instant> time() {
    return calls.context.inbox().entryOfEnd(end).flatMap(Entry::endTime);
  }

  @Override
  public boolean isCancelled() {
    return wasCancelled && decoded.isEmpty();
  }

  @Override
  public boolean hasLeftWork() {
    return child.isPresent() && calls.context.inbox().hasLeftWork(end);
  }

  @Override
  Optional<Child> child() {
    return child;
  }

  @Override
  Optional<WorkflowInbox.Place> place() {
    return calls.context.inbox().placeOfEnd(end);
  }

  @Override
  boolean hasFailed() {
    return value().filter(it -> it.isMark() || isGivenUp()).isPresent();
  }

  @Override
  void resolve() {
    super.resolve();
    isSeenByLegacyCall = calls.isLegacy(calls.replay.made());
    seen =
        value()
            .orElseThrow(() -> calls.mismatch("a wait for other promises", "one for the " + call));
    if (child.isPresent()) {
      owner.waits.finished(call);
      calls.children.markSeen(child.get());
      beforeEndIsSeen
          .filter(_ -> !calls.cancellationScope.isRollingBack())
          .ifPresent(Runnable::run);
    }
  }

  @Override
  T result() {
    if (seen.is(Encoded.CANCELLED) || (isGivenUp() && !seen.isMark())) {
      throw ApiAccess.get().failed(call, Failure.of("it was cancelled"));
    }
    T result = decoded.orElseGet(() -> decode.apply(calls.successful(call, seen)));
    decoded = Optional.of(result);
    return result;
  }

  @Override
  public void cancel() {
    cancel(true);
  }

  private void cancel(boolean interrupts) {
    calls.requireOwnThread(new Call(Kind.CANCEL, target));
    markHandled();
    if (!isResolved()) {
      Encoded _ = calls.stored(calls.call(Kind.CANCEL, target), () -> Encoded.plain(interrupts));
      isCancelledByLegacyCall |= calls.isLegacy(calls.replay.made());
      wasCancelled |= !calls.cancellationScope.isRollingBack();
    }
  }

  /// As [#cancel()], but a running attempt finishes unless its step is interruptible.
  void cancelGracefully() {
    cancel(isInterruptible);
  }
}
