package dev.talma.observer;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Restart;
import dev.talma.Supervision;
import dev.talma.admin.Operation;
import dev.talma.observation.ActorSnapshot.State;
import dev.talma.observation.ActorSnapshot.Style;
import dev.talma.plumbing.ActorInspection.Handled;
import dev.talma.plumbing.LiveActor;
import dev.talma.spi.PlainText;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Interrupts, stops and kills an actor for an operator, and says beforehand what that would do.
///
/// *Threading*: any thread.
final class ActorControl {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.observer");

  /// How long an action waits for its effect. The page waits 4 s for the reply.
  private static final Duration FOR_EFFECT = Duration.ofSeconds(2);

  private static final long BETWEEN_CHECKS = Duration.ofMillis(5).toNanos();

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
    int stashed = actor.stashed();
    String all = waiting(actor);
    String stored = storedWork(actor);
    String children =
        below == 0
            ? ""
            : " The actors below it (%s) end when it ends or restarts, and may lose their own messages."
                .formatted(PageStrings.number(below));
    String end = " " + afterEnd(actor) + children;
    return new Effects(
        shown.filter(_ -> actor.isInMessage()).map(it -> idOf(it.delivery())),
        "That code fails, unless it ignores or catches the interrupt. "
            + afterCrash(actor, all)
            + stored
            + children,
        (isReceiving
                ? "The stop ends the actor's selective receive, so the actor does not handle the skipped messages. "
                : "The actor first handles its current and its waiting messages, so a stop does not free a hung actor. ")
            + lost(
                actor.isNamed() ? "0" : isReceiving ? "up to " + all : PageStrings.number(stashed))
            + end
            + " A stop cannot be undone. If the actor hangs, try Interrupt first: after a stop, the actor no longer restarts, so an interrupt may lose all waiting messages.",
        "The actor ends at once, and its current message fails. "
            + lost(all)
            + " Those that arrive until the kill are lost, too."
            + stored
            + end
            + " A kill cannot be undone.");
  }

  /// An actor makes a new [LiveActor.Initialization] for each look, which a weak map would not keep.
  private String idOf(Object delivery) {
    return delivery instanceof LiveActor.Initialization(long actor, int run)
        ? "initialization " + actor + " " + run
        : ids.computeIfAbsent(delivery, _ -> UUID.randomUUID().toString());
  }

  /// {@return the number of the waiting and the stashed messages}
  private static String waiting(LiveActor actor) {
    int waiting = actor.countWaiting(ActorsSnapshot.MAX_COUNTED);
    return (waiting == ActorsSnapshot.MAX_COUNTED ? "at least " : "")
        + PageStrings.number((long) waiting + actor.stashed());
  }

  private static String storedWork(LiveActor actor) {
    return actor.isDurable()
        ? " Stored messages and reminders come again, whether they are among these or not."
        : "";
  }

  private static String lost(String messages) {
    return "Waiting messages that would be lost: " + messages + ".";
  }

  private static String afterCrash(LiveActor actor, String all) {
    Supervision supervision = actor.supervision();
    boolean isLoop = actor.style() == Style.LOOP;
    boolean isStopping = actor.state() == State.STOPPING;
    if (supervision == Supervision.resume() && !isInitializing(actor)) {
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

  private static boolean isInitializing(LiveActor actor) {
    return actor.work().filter(it -> it.delivery() instanceof LiveActor.Initialization).isPresent();
  }

  /// An interrupt is done only when the actor has left its message, because code may ignore interrupts.
  Reply interrupt(Question.Interrupt ask) {
    LiveActor actor = LiveActor.find(system, ask.path()).orElse(null);
    if (actor == null) {
      return new Reply.Failed("There is no actor " + ask.path());
    }
    Optional<Object> delivery =
        actor.work().map(Handled::delivery).filter(it -> ask.delivery().equals(idOf(it)));
    if (delivery.isPresent()) {
      log(ask.by(), "interrupt", system.name() + ":" + actor.path()); // before the crash's line
    }
    String waiting = waiting(actor);
    int restarts = actor.restarts();
    if (delivery.filter(actor::interrupt).isEmpty()) {
      return new Reply.Failed("The actor is no longer in that message, so nothing was interrupted");
    }
    if (!happensSoon(() -> !actor.work().map(Handled::delivery).equals(delivery))) {
      return new Reply.Failed(
          Operation.UNCONFIRMED
              + "the interrupt was sent, but the actor is still in that code. An interrupt does not end a wait for synchronized or for CompletableFuture.join(). Kill frees the actor, but loses its waiting messages");
    }
    if (delivery.get() instanceof LiveActor.Initialization) { // its supervision has yet to decide
      boolean _ = happensSoon(() -> actor.state() != State.RUNNING || actor.restarts() > restarts);
    }
    boolean ends =
        actor.state() == State.STOPPED
            || (actor.state() == State.STOPPING && actor.supervision() != Supervision.resume());
    return Reply.Done.with(
        ends
            ? "The actor has left that code, and ends. Waiting messages that are lost: up to %s.%s"
                .formatted(waiting, storedWork(actor))
            : "The actor has left that code, and has kept its waiting messages.");
  }

  Reply stop(Question.Stop ask) {
    ActorRef<?> reference = system.find(ask.path()).orElse(null);
    LiveActor actor = LiveActor.find(system, ask.path()).orElse(null);
    if (reference == null || actor == null) {
      return new Reply.Failed("There is no actor " + ask.path());
    }
    if (!ask.kill() && actor.state() == State.STOPPING) {
      return new Reply.Failed("The actor is already stopping, so nothing has changed");
    }
    log(ask.by(), ask.kill() ? "kill" : "stop", reference);
    if (ask.kill()) {
      boolean hasChildren = ActorTree.row(actor).children() > 0;
      String current = actor.handling().isPresent() ? " Its current message has failed." : "";
      String waiting = waiting(actor);
      reference.kill();
      return Reply.Done.with(
          "Waiting messages that were lost: %s.%s%s%s"
              .formatted(
                  waiting,
                  current,
                  storedWork(actor),
                  hasChildren ? " This number lacks the messages of the actors below it." : ""));
    }
    boolean isSkipping = !actor.receiveStack().isEmpty();
    String lost =
        actor.isNamed() || (actor.stashed() == 0 && !isSkipping)
            ? ""
            : " Stashed or skipped messages that are lost: up to %s."
                .formatted(isSkipping ? waiting(actor) : PageStrings.number(actor.stashed()));
    reference.stop();
    return Reply.Done.with(
        happensSoon(() -> actor.state() == State.STOPPED)
            ? "The actor has ended." + lost
            : "The actor has been asked to stop, but has not ended yet. It first finishes its current message, and handles the waiting ones: %s.%s"
                .formatted(waiting(actor), lost));
  }

  /// An actor publishes no event when it leaves a message, so this method polls.
  private static boolean happensSoon(BooleanSupplier condition) {
    long end = System.nanoTime() + FOR_EFFECT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - end > 0) {
        return false;
      }
      LockSupport.parkNanos(BETWEEN_CHECKS);
    }
    return true;
  }

  private static void log(Optional<String> by, String verb, Object actor) {
    LOG.info(
        "An operator ({}) has asked to {} {}",
        PlainText.of(by.orElse("the observer")),
        verb,
        actor);
  }
}
