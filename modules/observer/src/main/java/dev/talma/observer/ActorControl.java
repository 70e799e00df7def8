package dev.talma.observer;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Restart;
import dev.talma.Supervision;
import dev.talma.observation.ActorSnapshot.State;
import dev.talma.observation.ActorSnapshot.Style;
import dev.talma.plumbing.ActorInspection.Handled;
import dev.talma.plumbing.LiveActor;
import dev.talma.spi.PlainText;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.WeakHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Interrupts, stops and kills an actor for an operator, and says beforehand what that would do.
///
/// *Threading*: any thread.
final class ActorControl {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.observer");

  private final ActorSystem system;

  /// The id of each delivery that a page has shown. The page names it when it asks for an interrupt.
  private final Map<Object, String> ids = Collections.synchronizedMap(new WeakHashMap<>());

  /// What the three actions would do to an actor, in sentences.
  ///
  /// @param delivery the id of the message that can be interrupted; empty if the actor is in none
  record Effects(Optional<String> delivery, String interrupt, String stop, String kill) {}

  ActorControl(ActorSystem system) {
    this.system = system;
  }

  /// @param shown the message that the page shows
  /// @param below the number of actors below this one
  /// @param isReceiving whether the actor waits in a selective receive, or has skipped messages in one
  Effects effects(LiveActor actor, Optional<Handled> shown, int below, boolean isReceiving) {
    int waiting = actor.countWaiting(ActorsSnapshot.MAX_COUNTED);
    int stashed = actor.stashed();
    String all =
        (waiting == ActorsSnapshot.MAX_COUNTED ? "at least " : "")
            + PageStrings.number((long) waiting + stashed);
    String stored =
        actor.isDurable()
            ? " Stored messages and reminders come again, whether they are among these or not."
            : "";
    String children =
        below == 0
            ? ""
            : " The actors below it (%s) end when it ends or restarts, and may lose their own messages."
                .formatted(PageStrings.number(below));
    String end = " " + afterEnd(actor) + children;
    return new Effects(
        shown
            .filter(_ -> actor.isInMessage())
            .map(it -> ids.computeIfAbsent(it.delivery(), _ -> UUID.randomUUID().toString())),
        "The current message fails, unless its code ignores or catches the interrupt. "
            + afterCrash(actor, all)
            + stored
            + children,
        (isReceiving
                ? "The stop ends the actor's selective receive, so the actor does not handle the skipped messages. "
                : "The actor first handles its current and its waiting messages, so a stop does not free a hung actor. ")
            + lost(
                actor.isNamed() ? "0" : isReceiving ? "up to " + all : PageStrings.number(stashed))
            + end,
        "The actor ends at once, and its current message fails. " + lost(all) + stored + end);
  }

  private static String lost(String messages) {
    return "Waiting messages that would be lost: " + messages + ".";
  }

  private static String afterCrash(LiveActor actor, String all) {
    Supervision supervision = actor.supervision();
    boolean isLoop = actor.style() == Style.LOOP;
    boolean isStopping = actor.state() == State.STOPPING;
    if (supervision == Supervision.resume()) {
      return lost("0")
          + (isStopping
              ? " The actor handles them, and then ends, because it has been asked to stop."
              : " The actor continues with its next message.");
    }
    if (isStopping) {
      return lost(isLoop || supervision instanceof Supervision.ByCause ? "up to " + all : all)
          + " The actor has been asked to stop, so no restart follows. "
          + afterEnd(actor);
    }
    if (supervision instanceof Restart) {
      return lost("0")
          + " The actor comes back, because its supervision restarts it. If it has reached its limit of restarts%s, it ends instead, and the loss is %s."
              .formatted(isLoop ? ", or if its loop catches the interrupt and returns" : "", all);
    }
    if (supervision instanceof Supervision.ByCause) {
      return lost("up to " + all)
          + " Its supervision decides by the exception whether the actor comes back, and keeps them.";
    }
    return lost(isLoop ? "up to " + all : all) // a loop can call ctx.resume
        + (supervision == Supervision.escalate()
            ? " The actor ends, and its supervision escalates the crash to its owner. "
            : " The actor ends, because it has no supervision that restarts it. ")
        + afterEnd(actor);
  }

  private static String afterEnd(LiveActor actor) {
    if (actor.isNamed()) {
      return "It comes back with its next message, "
          + (actor.isDurable() ? "and has its stored state." : "without its state in memory.");
    }
    return actor.path().lastIndexOf('/') == 0
        ? "It does not come back, unless the program spawns it again."
        : "It comes back only if its owner starts it again, as an OTP supervisor may do.";
  }

  Reply interrupt(Question.Interrupt ask) {
    LiveActor actor = LiveActor.find(system, ask.path()).orElse(null);
    if (actor == null) {
      return new Reply.Failed("There is no actor " + ask.path());
    }
    Optional<Object> delivery =
        actor.handling().map(Handled::delivery).filter(it -> ask.delivery().equals(ids.get(it)));
    if (delivery.isPresent()) {
      log(ask.by(), "interrupt", system.name() + ":" + actor.path()); // before the crash's line
    }
    return delivery.filter(actor::interrupt).isPresent()
        ? new Reply.Done()
        : new Reply.Failed("The actor is no longer in that message, so nothing was interrupted");
  }

  Reply stop(Question.Stop ask) {
    ActorRef<?> actor = system.find(ask.path()).orElse(null);
    if (actor == null) {
      return new Reply.Failed("There is no actor " + ask.path());
    }
    log(ask.by(), ask.kill() ? "kill" : "stop", actor);
    if (ask.kill()) {
      actor.kill();
    } else {
      actor.stop();
    }
    return new Reply.Done();
  }

  private static void log(Optional<String> by, String verb, Object actor) {
    LOG.info(
        "An operator ({}) has asked to {} {}",
        PlainText.of(by.orElse("the observer")),
        verb,
        actor);
  }
}
