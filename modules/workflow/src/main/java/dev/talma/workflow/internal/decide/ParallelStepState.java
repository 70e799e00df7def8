package dev.talma.workflow.internal.decide;

import dev.talma.workflow.internal.model.Branch;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.ExecutionState;
import dev.talma.workflow.internal.model.ExecutionStateParser;
import dev.talma.workflow.internal.model.Frontier;
import dev.talma.workflow.internal.model.Frontier.Next;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.Permit;
import dev.talma.workflow.internal.model.Timing;
import java.time.Instant;
import java.util.Optional;

/// An open parallel step.
final class ParallelStepState {
  final int number;
  final String label;
  Pending pending;
  Next next;
  ExecutionState executionState;
  Optional<Frontier.Finishing> finishing;

  /// The limit for which the step is queued.
  Optional<Permit.Wanted> wanted;

  /// The queue of a limit that the step has just left.
  Optional<Permit.Queue> served = Optional.empty();

  boolean isCancelled;

  /// Whether its cancellation also interrupts an attempt that is not interruptible.
  boolean isInterrupted;

  boolean hasRun;

  /// Whether its run may have missed the offer of a permit.
  boolean hasOffer;

  ParallelStepState(int number, Branch.Stored stored) {
    this.number = number;
    this.label = Branch.label(number, stored.pending().toCall().name());
    this.pending = stored.pending();
    this.next = stored.next();
    this.executionState = ExecutionStateParser.of(stored);
    this.finishing = stored.finishing();
    this.wanted = stored.wanted();
  }

  /// Whether an attempt runs here, or is due.
  boolean isActive() {
    return executionState instanceof ExecutionState.Running;
  }

  boolean isQueued() {
    return executionState instanceof ExecutionState.AwaitingPermit;
  }

  /// {@return when the pause ends by itself}
  Optional<Instant> until() {
    return finishing.map(Frontier.Finishing::until).or(executionState::until);
  }

  /// Lets the next attempt begin.
  void wake(Instant now) {
    executionState = new ExecutionState.Running(Optional.of(pending.toCall()));
    finishing = Optional.empty();
    served = wanted.map(it -> new Permit.Queue(pending.key(), it));
    wanted = Optional.empty();
    pending = pending.with(Optional.of(now));
  }

  /// {@return the end of a cancelled step}
  Entry cancelled(Instant now) {
    return new Entry(
        new Call(Kind.ENDED, label),
        next == Next.NOT_BEGUN ? Encoded.CANCELLED_BEFORE : Encoded.CANCELLED,
        Optional.of(Timing.of(pending.since().orElse(now), now, pending.attempts())));
  }
}
