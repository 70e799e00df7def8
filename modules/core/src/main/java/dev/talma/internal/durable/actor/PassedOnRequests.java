package dev.talma.internal.durable.actor;

import dev.talma.ExitReason;
import dev.talma.durable.StoredFailure;
import dev.talma.internal.durable.commit.UnitOfWork;
import dev.talma.internal.durable.delivery.StoredFailureFactory;
import dev.talma.internal.support.LazyCollections;
import dev.talma.internal.work.DurableWork;
import dev.talma.internal.work.PassedOnRequest;
import dev.talma.remote.AskFailure;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Parks a [PassedOnRequest] whose work fails after its handler has returned. Only an operator retries it,
/// because the work may have had an effect.
///
/// If the handler has stored nothing, nothing but the request knows of that work. The store then keeps a
/// *marker* until the answer comes, and the next load parks each marker that it finds. For example, a
/// mailer forwards a stored job to its pool, and the process is killed: the job is parked. A mailer that
/// has saved the job in its state resumes the job itself, and gets no marker.
///
/// *Threading*: only the actor.
public final class PassedOnRequests implements UnitOfWorkChangeSource {
  private final DurableActorDependencies actor;
  private final Reminders reminders;

  /// The requests with a marker, and the forwarded ones. A deferred request without a marker is not
  /// here, because its answer may never come.
  private Map<DurableWork.Message, Optional<StoredFailure>> open = Collections.emptyMap();

  /// The requests that the current unit of work ends, and whether their outcomes count. They do not if
  /// the answer can no longer come, or if a rollback has dropped the changes that it confirms.
  private Map<DurableWork.Message, Boolean> ending = Collections.emptyMap();

  PassedOnRequests(DurableActorDependencies actor, Reminders reminders) {
    this.actor = actor;
    this.reminders = reminders;
  }

  /// Called in the unit of work that completes a stored message.
  ///
  /// @param hasStored whether its handler has stored anything
  void onHandled(DurableWork.Message work, boolean hasStored, UnitOfWork unit) {
    PassedOnRequest passed = work.passedOn;
    work.mayBeRejected = passed != null && work.rejection == null;
    if (passed == null || !work.mayBeRejected || isSuccess(passed.outcome())) {
      return;
    }
    Optional<StoredFailure> marker =
        hasStored
            ? Optional.empty()
            : Optional.of(
                StoredFailureFactory.marker(actor.id(), text(passed), actor.time().now()));
    if (marker.isPresent() || !passed.isDeferred()) {
      open = LazyCollections.writable(open);
      open.put(work, marker);
    }
    marker.ifPresent(it -> {
      unit.put(it);
      reminders.countMarkers(1);
    });
  }

  private String text(PassedOnRequest passed) {
    return actor.translator().writeMessage(passed.request());
  }

  /// Called when a request has its outcome.
  public void onAnswered(DurableWork.Message work) {
    if (work.mayBeRejected && (open.containsKey(work) || passedOn(work).isDeferred())) {
      end(work, true);
    }
  }

  private void end(DurableWork.Message work, boolean counts) {
    ending = LazyCollections.writable(ending);
    ending.putIfAbsent(work, counts);
  }

  /// Called when the children of the actor may have ended. The actor takes no further signal, so it looks
  /// at the outcomes itself: a pool that has finished its jobs during a deploy must not leave them parked.
  public void collectOutcomes() {
    for (DurableWork.Message work : open.keySet()) {
      if (passedOn(work).outcome() != null) {
        end(work, true);
      }
    }
  }

  /// Called before a restart, which loses each `ReplyTo` of the run.
  public void endRun() {
    for (DurableWork.Message work : open.keySet()) {
      if (passedOn(work).isDeferred()) {
        end(work, passedOn(work).outcome() != null);
      }
    }
  }

  /// Whether the actor waits for the answer to a request that it has not stored anywhere else, or has
  /// forwarded.
  public boolean isWaiting() {
    return !open.isEmpty();
  }

  /// Whether a restart would park a request.
  public boolean hasDeferred() {
    return open.keySet().stream().anyMatch(it -> passedOn(it).isDeferred());
  }

  private static PassedOnRequest passedOn(DurableWork.Message work) {
    return Objects.requireNonNull(work.passedOn);
  }

  @Override
  public void endUnitOfWork(End end) {
    if (!ending.isEmpty()) {
      List.copyOf(ending.entrySet()).forEach(it -> close(it.getKey(), it.getValue(), end.unit()));
      ending = Collections.emptyMap();
    }
  }

  private void close(DurableWork.Message work, boolean counts, UnitOfWork unit) {
    PassedOnRequest passed = passedOn(work);
    StoredFailure marker = open.getOrDefault(work, Optional.empty()).orElse(null);
    open.remove(work);
    work.mayBeRejected = false;
    Throwable failure = failureIn(passed);
    if (marker != null) {
      reminders.countMarkers(-1);
      unit.end(marker);
    }
    if (failure != null) {
      reminders.retries.park(
          StoredFailureFactory.rejectedLater(actor.id(), text(passed), failure, actor.time().now()),
          unit);
    } else if (marker != null && !(counts && isSuccess(passed.outcome()))) {
      reminders.retries.park(reminders.retries.partlyDone(marker, marker.error()), unit);
    }
  }

  /// A worker that returns without a reply has succeeded.
  private static boolean isSuccess(@Nullable Object outcome) {
    return outcome instanceof AskFailure.NotAnswered
        || (outcome != null && !(outcome instanceof AskFailure));
  }

  /// {@return why the work has failed; null if it has succeeded, or was only cut off}
  private static @Nullable Throwable failureIn(PassedOnRequest passed) {
    return switch (passed.outcome()) {
      case AskFailure.Failed(Throwable cause) -> cause;
      case AskFailure.Stopped(_, ExitReason.Crashed(Throwable cause)) -> cause;
      case AskFailure.NoProcess(_, ExitReason.Crashed(Throwable cause)) -> cause;
      case AskFailure failure when isNotTaken(failure) ->
          failure.exception(passed.request(), "its worker", Duration.ZERO);
      case null, default -> null;
    };
  }

  private static boolean isNotTaken(AskFailure failure) {
    return failure instanceof AskFailure.Full
        || failure instanceof AskFailure.Refused
        || failure instanceof AskFailure.NotUnderstood;
  }

  @Override
  public void discardUnitOfWork() {
    ending.replaceAll((_, _) -> false);
  }
}
