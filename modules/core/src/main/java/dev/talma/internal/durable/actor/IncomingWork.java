package dev.talma.internal.durable.actor;

import dev.talma.ActorStoppingException;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.internal.durable.commit.Step;
import dev.talma.internal.durable.delivery.Deduplicator;
import dev.talma.internal.support.Lazy;
import dev.talma.internal.work.Work;
import dev.talma.remote.AskFailure;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionException;

/// Admits the [Work] in the mailbox of an actor, and notes in each step how far it is handled.
///
/// *Threading*: only the actor.
public final class IncomingWork implements StepPart {

  private final LoadedActor actor;
  private final Deduplicator deduplicator;
  private final Requests requests;
  private final Reminders reminders;

  /// The work that the present step has handled completely.
  private List<Work> finished = Collections.emptyList();

  IncomingWork(
      LoadedActor actor, Deduplicator deduplicator, Requests requests, Reminders reminders) {
    this.actor = actor;
    this.deduplicator = deduplicator;
    this.requests = requests;
    this.reminders = reminders;
  }

  /// {@return whether the actor may handle work now} If not, this method has dealt with the work.
  /// May wait for the store.
  public boolean admit(Work work) {
    try {
      return switch (work) {
        case Work.Message message -> deduplicator.admit(message);
        case Work.Request request -> requests.admit(request);
        case Work.Reminder reminder -> reminders.isWanted((DueReminder) reminder);
      };
    } catch (ActorStoppingException | CompletionException noAnswer) {
      String why = "its store has not said whether it is new";
      if (work instanceof Work.Message message) {
        message.giveBack(actor.host(), why);
      } else if (work instanceof Work.Request request) {
        request.asker.fail(new AskFailure.NotSent(actor.host(), why));
      }
      return false;
    }
  }

  /// See [Deduplicator#hasTaken]. May wait for the store.
  public boolean hasTaken(MessageId message) {
    try {
      return deduplicator.hasTaken(message);
    } catch (ActorStoppingException | CompletionException noAnswer) {
      return false;
    }
  }

  /// Called when the actor has handled work completely.
  public void finish(Work work) {
    finished = Lazy.writable(finished);
    finished.add(work);
  }

  /// Fails the attempt of a message, although the present step is stored.
  public void reject(Work.Message message, RuntimeException cause) {
    if (!message.isFinished) {
      message.isFinished = true;
      deduplicator.failed(message, cause, false);
    }
  }

  List<Work> finished() {
    return finished;
  }

  @Override
  public void endStep(End end) {
    for (Work work : end.own()) {
      record(work, finished.contains(work), end.hasEffects(), end.step());
    }
    finished.clear();
  }

  @Override
  public void discardStep() {
    finished.clear();
  }

  private void record(Work work, boolean isFinished, boolean changes, Step step) {
    if (work.isFinished || (!isFinished && (!changes || work.isBegun))) {
      return;
    }
    work.isFinished = isFinished;
    if (work instanceof Work.Message message) {
      Instant now = actor.time().now();
      if (isFinished) {
        deduplicator.complete(message, step, now);
      } else {
        deduplicator.begin(message, step, now);
      }
    } else if (work instanceof DueReminder reminder) {
      if (isFinished) {
        reminders.complete(reminder, step);
      } else {
        reminders.begin(reminder, step);
      }
    }
  }

  /// Called for the work of a step that was discarded.
  ///
  /// @param isBlameless whether the attempt does not count
  /// @param step gets the failed attempt of a reminder
  void fail(Work work, Throwable thrown, boolean isBlameless, Step step) {
    if (work.isFinished) {
      return;
    }
    work.isFinished = true;
    if (work instanceof Work.Message message) {
      deduplicator.failed(message, thrown, isBlameless);
    } else if (work instanceof DueReminder reminder) {
      reminders.failed(reminder, thrown, isBlameless, step);
    }
  }
}
