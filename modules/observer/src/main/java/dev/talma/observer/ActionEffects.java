package dev.talma.observer;

import dev.talma.Restart;
import dev.talma.Supervision;
import dev.talma.observation.ActorSnapshot.State;
import dev.talma.observation.ActorSnapshot.Style;
import dev.talma.plumbing.LiveActor;

/// Writes the dialogs of Interrupt, Stop and Kill. A dialog says how many messages wait, and what would lose
/// them. It never promises that none is lost, because the actor's next message may crash it.
///
/// A line break separates two paragraphs.
final class ActionEffects {
  private final LiveActor actor;
  private final int count;
  private final String waiting;
  private final String others;

  ActionEffects(LiveActor actor) {
    this.actor = actor;
    this.count = actor.countWaiting(ActorsSnapshot.MAX_COUNTED);
    this.waiting = waiting(actor, count, ActorsSnapshot.MAX_COUNTED);
    this.others = AffectedActors.describe(actor, /* mayCrash= */ true);
  }

  /// {@return the number of the waiting and the stashed messages}
  static String waiting(LiveActor actor) {
    int limit = ActorsSnapshot.MAX_COUNTED;
    return waiting(actor, actor.countWaiting(limit), limit);
  }

  /// As [#waiting(LiveActor)], for a count that has stopped at a limit.
  static String waiting(LiveActor actor, int count, int limit) {
    return (count == limit ? "at least " : "") + PageStrings.number((long) count + actor.stashed());
  }

  static String storedWork(LiveActor actor) {
    return actor.isDurable() ? " Stored messages and reminders come again." : "";
  }

  String kill() {
    return "A kill interrupts the actor in its current message. A kill cannot end code that ignores interrupts, such as CompletableFuture.join(). Such code runs on, and may still do its work.\n"
        + allAreLost()
        + storedWork(actor)
        + " "
        + afterEnd()
        + AffectedActors.describe(actor, /* mayCrash= */ false)
        + "\nA kill cannot be undone.";
  }

  /// @param isReceiving whether the actor waits in a selective receive, or has skipped messages in one
  String stop(boolean isReceiving) {
    return stopLoss(isReceiving)
        + storedWork(actor)
        + " "
        + afterEnd()
        + others
        + "\nA stop cannot be undone, and does not free a hung actor. If the actor hangs, try Interrupt first: after a stop, the actor no longer restarts, so an interrupt may lose all waiting messages.";
  }

  private String stopLoss(boolean isReceiving) {
    if (actor.isNamed()) {
      return mayBeLost(
          "The actor finishes its current message. It handles the waiting ones, or leaves them to the next actor of its name. They are lost if it is killed first, or if a crash ends it.");
    }
    if (actor.state() == State.RESTARTING) {
      return "The actor waits for a restart, which the stop calls off. " + allAreLost();
    }
    int stashed = actor.stashed();
    return mayBeLost(
            (isReceiving
                    ? "The stop ends the actor's selective receive, so the skipped ones are lost."
                    : "The actor first handles its current and its waiting messages.")
                + " If it crashes on the way%s, the rest are lost, because a stopping actor does not restart."
                    .formatted(resumes() ? " and cannot resume" : ""))
        + (stashed == 0
            ? ""
            : " The stashed ones (%s) are lost, unless it unstashes them first."
                .formatted(PageStrings.number(stashed)))
        + " Messages that arrive after the stop are lost.";
  }

  String interrupt() {
    return "That code fails, unless it ignores or catches the interrupt.\n"
        + afterCrash()
        + storedWork(actor)
        + others;
  }

  private String afterCrash() {
    Supervision supervision = actor.supervision();
    boolean isStopping = actor.state() == State.STOPPING;
    boolean isLoop = actor.style() == Style.LOOP;
    if (resumes()) {
      return mayBeLost(
          isStopping
              ? "The actor has been asked to stop, so it handles them and then ends. They are lost if it cannot resume."
              : "Its supervision lets the actor continue with them. They are lost if it cannot resume.");
    }
    if (isStopping) {
      return "The actor has been asked to stop, so no restart follows. "
          + (isLoop || actor.isNamed() || supervision instanceof Supervision.ByCause
              ? mayBeLost("They can be lost when it ends.")
              : allAreLost())
          + " "
          + afterEnd();
    }
    if (supervision instanceof Restart restart) {
      return mayBeLost("The actor comes back with them if its supervision restarts it.")
          + (restart.limit().isPresent()
              ? " They are lost if it has reached its limit of restarts. That limit is %d, and its restarts so far are %d."
                  .formatted(restart.limit().getAsInt(), actor.restarts())
              : " They are lost if it is stopped or killed before its restart.")
          + (isLoop ? " They are also lost if its loop catches the interrupt and returns." : "");
    }
    if (supervision instanceof Supervision.ByCause) {
      return mayBeLost(
          "Its supervision decides by the exception. They are lost unless it restarts or resumes the actor.");
    }
    return (supervision == Supervision.escalate()
            ? "The actor ends, and its supervision escalates the crash to its owner. "
            : "The actor ends, because it has no supervision that restarts it. ")
        + (isLoop ? mayBeLost("They are lost, unless its loop resumes.") : allAreLost())
        + " "
        + afterEnd();
  }

  private boolean resumes() {
    return actor.supervision() == Supervision.resume()
        && actor.work().filter(it -> it.delivery() instanceof LiveActor.Initialization).isEmpty();
  }

  private String allAreLost() {
    return count + actor.stashed() == 0
        ? "No message waits now, but those that arrive until its end are lost."
        : "Waiting messages that would be lost: %s. Those that arrive until its end are lost, too."
            .formatted(waiting);
  }

  private String mayBeLost(String how) {
    return "Waiting messages: " + waiting + ". " + how;
  }

  private String afterEnd() {
    if (actor.isNamed()) {
      return "It comes back with its next message, "
          + (actor.isDurable() ? "and has its stored state." : "without its state in memory.");
    }
    return actor.owner().isEmpty()
        ? "It does not come back, unless the program spawns it again."
        : "It comes back only if its owner starts it again, as an OTP supervisor may do.";
  }
}
