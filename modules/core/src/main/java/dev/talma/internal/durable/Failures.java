package dev.talma.internal.durable;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredTimer;
import dev.talma.internal.work.Work;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// Makes the entries for failed work.
final class Failures {
  /// Nothing but the store has told what has interrupted partly done work.
  static final String INTERRUPTED = "It was interrupted after a part of its effects was stored";

  private static final int LONGEST_ERROR = 4_000;
  private static final int MOST_CAUSES = 10;
  private static final int MOST_FRAMES = 25;

  private Failures() {}

  /// {@return the entry of a message that has not failed yet}
  static StoredFailure of(ActorId sender, StoredMessage message) {
    return first(
        Work.hash("message/" + message.number() + "/" + sender),
        sender,
        message.target(),
        Optional.empty(),
        message.number(),
        message.sent(),
        message.message());
  }

  /// {@return the entry of a reminder that has not failed yet}
  static StoredFailure of(ActorId actor, ReminderEntry reminder) {
    return of(actor, reminder, 0);
  }

  /// {@return the entry of the period after one that has failed for good}
  static StoredFailure following(StoredFailure failed, ReminderEntry next) {
    StoredFailure fresh = of(failed.owner(), next, failed.number() + 1);
    return changed(fresh, fresh.status(), 0, 0, fresh.time(), failed.error());
  }

  private static StoredFailure of(ActorId actor, ReminderEntry reminder, long failedPeriods) {
    String occurrence = reminder.occurrence();
    StoredTimer timer = reminder.timer();
    return first(
        Work.hash("reminder/" + occurrence.length() + "/" + occurrence + "/" + actor),
        actor,
        actor,
        Optional.of(timer.key()),
        failedPeriods,
        timer.due(),
        timer.message());
  }

  private static StoredFailure first(
      String id,
      ActorId owner,
      ActorId receiver,
      Optional<String> reminder,
      long number,
      Instant origin,
      String message) {
    return new StoredFailure(
        id,
        owner,
        receiver,
        reminder,
        number,
        origin,
        message,
        StoredFailure.Status.FAILING,
        0,
        0,
        origin,
        "");
  }

  /// {@return an entry after a failed attempt}
  static StoredFailure after(StoredFailure before, Fate fate, Instant now, String error) {
    return switch (fate) {
      case Fate.Again(Duration pause, int attempts) ->
          changed(before, before.status(), attempts, before.retries(), now.plus(pause), error);
      case Fate.Parked(StoredFailure.Status status, int attempts) ->
          changed(before, status, attempts, before.retries(), now, error);
    };
  }

  /// {@return the entry of a reminder that has stored a first part of its effects}
  static StoredFailure begun(StoredFailure before, Instant now) {
    return changed(
        before, StoredFailure.Status.BEGUN, before.attempts(), before.retries(), now, INTERRUPTED);
  }

  /// {@return the entry of parked work that comes again}
  static StoredFailure retried(StoredFailure parked, Instant now) {
    StoredFailure.Status status =
        parked.reminder().isPresent()
            ? StoredFailure.Status.RELEASED
            : StoredFailure.Status.FAILING;
    return changed(parked, status, 0, parked.retries() + 1, now, parked.error());
  }

  private static StoredFailure changed(
      StoredFailure work,
      StoredFailure.Status status,
      int attempts,
      int retries,
      Instant time,
      String error) {
    return new StoredFailure(
        work.id(),
        work.owner(),
        work.receiver(),
        work.reminder(),
        work.number(),
        work.origin(),
        work.message(),
        status,
        attempts,
        retries,
        time,
        error);
  }

  /// {@return an exception and its causes as text, with a limit} Never throws an exception, even if
  /// the methods of the exception do.
  static String text(Throwable thrown) {
    StringBuilder text = new StringBuilder();
    try {
      Throwable each = thrown;
      for (int i = 0; each != null && i < MOST_CAUSES; i++, each = each.getCause()) {
        text.append(i == 0 ? "" : "; caused by ").append(each);
      }
    } catch (RuntimeException | StackOverflowError unprintable) {
      text.append(thrown.getClass().getName());
    }
    return text.length() <= LONGEST_ERROR
        ? text.toString()
        : text.substring(0, LONGEST_ERROR) + "…";
  }

  /// {@return the [#text] and the first frames of each cause} See [StoredFailure#trace()].
  static String withTrace(Throwable thrown) {
    try {
      StringBuilder all = new StringBuilder(text(thrown));
      Throwable each = thrown;
      for (int i = 0; each != null && i < MOST_CAUSES; i++, each = each.getCause()) {
        all.append(i == 0 ? "\nStack trace: " : "\nCaused by: ").append(each.getClass().getName());
        Stream.of(each.getStackTrace())
            .limit(MOST_FRAMES)
            .forEach(frame -> all.append("\n\tat ").append(frame));
      }
      return all.toString();
    } catch (RuntimeException | StackOverflowError unprintable) {
      return text(thrown);
    }
  }
}
