package dev.talma.workflow.internal.run;

import dev.talma.workflow.Promise;
import dev.talma.workflow.internal.model.WorkflowInbox;
import dev.talma.workflow.internal.run.ChildWorkflowTracker.Child;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What all promises share: parallel steps, children, messages and timers.
///
/// *Threading*: the runner.
abstract class BasePromise<T> implements Promise<T> {
  final PromiseCoordinator owner;
  final String name;
  private boolean isResolved;
  private boolean isHandled;
  private boolean isOfFailedAll;

  BasePromise(PromiseCoordinator owner, String name) {
    this.owner = owner;
    this.name = name;
  }

  /// Whether a stored wait has shown the end to the function. `flow.any` shows only its winner.
  final boolean isResolved() {
    return isResolved;
  }

  /// Whether the function has waited for this promise, or has cancelled it.
  final boolean isHandled() {
    return isHandled;
  }

  final void markHandled() {
    isHandled = true;
  }

  /// Whether a `flow.all` with this promise has failed.
  final boolean isOfFailedAll() {
    return isOfFailedAll;
  }

  final void markFailedAll() {
    isOfFailedAll = true;
  }

  Optional<Child> child() {
    return Optional.empty();
  }

  /// {@return the place of its end in the order of arrival; empty if it has not ended}
  abstract Optional<WorkflowInbox.Place> place();

  abstract T result();

  boolean hasFailed() {
    return false;
  }

  Optional<Instant> deadline() {
    return Optional.empty();
  }

  boolean isMessage() {
    return false;
  }

  void resolve() {
    isResolved = true;
  }

  @Override
  public final T get() {
    return (isResolved ? this : owner.any(List.<BasePromise<T>>of(this))).result();
  }

  @Override
  public void cancel() {}
}
