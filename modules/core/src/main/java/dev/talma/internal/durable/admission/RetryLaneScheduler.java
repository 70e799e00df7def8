package dev.talma.internal.durable.admission;

import dev.talma.ActorType;
import dev.talma.admin.Bound;
import dev.talma.admission.RetryGate;
import dev.talma.durable.RetryLanes;
import dev.talma.internal.durable.admission.RetryLaneQueue.Decision;
import dev.talma.internal.support.GuardedBy;
import dev.talma.internal.support.Nanos;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/// Runs the [RetryLaneQueue] of one type: this class has the lock and the clock, and sends the
/// invitations.
///
/// *Threading*: any thread. An invitation is sent outside of the lock.
final class RetryLaneScheduler implements RetryGate {
  private static final int MAX_OUTCOMES = 20;

  private final String type;
  private final AdmissionControl admission;

  @GuardedBy("this")
  private final RetryLaneQueue queue = new RetryLaneQueue();

  /// Whether each of the last retries has succeeded. Only operators use this; it decides nothing.
  @GuardedBy("this")
  private final Deque<Boolean> outcomes = new ArrayDeque<>();

  RetryLaneScheduler(String type, AdmissionControl admission) {
    this.type = type;
    this.admission = admission;
  }

  private Optional<RetryLanes> ownRule() {
    ActorType<?> known = admission.host.type(type);
    return known != null && known.hasOwnRetryLanes()
        ? Optional.of(known.retryLanes())
        : Optional.empty();
  }

  private RetryLanes rule() {
    return ownRule().orElse(admission.defaultLanes);
  }

  private long now() {
    return admission.host.time().nanoTime();
  }

  @Override
  public Answer enter(String name, String id, int attemptsLeft, Runnable invite) {
    RetryLanes rule = rule();
    Decision decision;
    synchronized (this) {
      decision = queue.enter(rule, new RetryLaneQueue.Key(name, id), attemptsLeft, invite, now());
    }
    return switch (decision) {
      case Decision.Wait(long nanos) -> {
        admission.ticker.start();
        yield new Wait(Duration.ofNanos(nanos));
      }
      case Decision.Start(boolean isServed) -> {
        var isOver = new AtomicBoolean();
        yield (Running)
            hasSucceeded -> {
              if (!isOver.getAndSet(true)) {
                ended(isServed, hasSucceeded);
              }
            };
      }
    };
  }

  private void ended(boolean isServed, boolean hasSucceeded) {
    synchronized (this) {
      queue.ended(isServed && hasSucceeded, now());
      outcomes.add(hasSucceeded);
      if (outcomes.size() > MAX_OUTCOMES) {
        outcomes.removeFirst();
      }
    }
    invite();
  }

  @Override
  public synchronized Set<String> invited(String name) {
    return queue.invited(name);
  }

  @Override
  public void withdraw(String name, String id) {
    synchronized (this) {
      queue.withdraw(new RetryLaneQueue.Key(name, id));
    }
    invite();
  }

  synchronized void excuse(String name) {
    queue.excuse(name);
  }

  /// Starts the retries that were already waiting at a time.
  void release(Instant time) {
    Duration ago = Duration.between(time, admission.host.time().now());
    if (!ago.isNegative()) { // the clock of another node may be ahead
      synchronized (this) {
        queue.excuseUpTo(now() - Nanos.of(ago));
      }
      invite();
    }
  }

  /// Invites the retries whose lane has room, or whose wait is over.
  void invite() {
    RetryLanes rule = rule();
    List<Runnable> due;
    synchronized (this) {
      due = queue.invitations(rule, now());
    }
    due.forEach(Runnable::run);
  }

  /// {@return the bound, if a retry waits}
  Optional<Bound> bound() {
    RetryLanes rule = rule();
    synchronized (this) {
      int running = queue.running();
      int waiting = queue.waiting();
      return queue
          .bound(rule)
          .map(width -> new Bound(type, Bound.Reason.LANE, width, running, waiting));
    }
  }

  /// {@return what an operator needs to know, if a retry waits}
  Optional<String> advice() {
    String setting =
        ownRule().isPresent()
            ? "give the type withRetryLanes(RetryLanes.off())"
            : "set talma.default-retry-lanes=false";
    return bound()
        .map(_ ->
            "%s. To turn the lanes off, %s. To bound the calls of a workflow's step, use a Limit. To start the waiting retries now, run: talma retries release %s"
                .formatted(successes(), setting, type));
  }

  private synchronized String successes() {
    return outcomes.isEmpty()
        ? "No retry has ended yet"
        : "%d of the last %d retries have succeeded"
            .formatted(Collections.frequency(outcomes, true), outcomes.size());
  }
}
