package dev.talma.internal;

import dev.talma.internal.TieKind.Close;
import dev.talma.internal.TieKind.Idle;
import dev.talma.internal.TieKind.Move;
import dev.talma.internal.TieKind.Rejection;
import dev.talma.plumbing.ActorRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Applies the [table][TieKind] to the [Ties] of an actor, for moves, rejections, passivation and the shutdown.
///
/// *Threading*: only the actor, unless a method says otherwise.
final class TieRules {
  private TieRules() {}

  private static boolean has(ActorCell<?> cell, Predicate<TieKind> kinds, Predicate<Tie> test) {
    for (TieKind kind : TieKind.ALL) {
      if (kinds.test(kind) && Ties.has(cell, kind, test)) {
        return true;
      }
    }
    return false;
  }

  // --- moves

  /// Notes that the current message has set up such a tie, for [#endMessage].
  static void onCreated(ActorRuntime<?> cell, TieKind kind) {
    if (cell.moveStage == HandoffUnmovableChecks.RUNNING) {
      Ties.of(cell).ofMessage.add(kind);
    }
  }

  /// A child of the initialization code is a loss if the actor has a state, which may refer to that child.
  static void onChildCreated(ActorRuntime<?> cell, ActorRole role) {
    if (cell.moveStage != HandoffUnmovableChecks.STARTING) {
      onCreated(cell, TieKind.CHILD);
    } else if (role != ActorRole.ROUTER
        && role != ActorRole.AGENT
        && HandoffUnmovableChecks.typeOf(cell).state().isPresent()) {
      Ties.of(cell).ofMessage.add(TieKind.CHILD);
    }
  }

  /// {@return the kinds that a message has left behind, and that a move would lose} A task that the message
  /// has started and awaited is gone, for example.
  static List<TieKind> endMessage(ActorRuntime<?> cell) {
    Ties ties = Ties.ifAny(cell);
    if (ties == null || ties.ofMessage.isEmpty()) {
      return List.of();
    }
    List<TieKind> lost = new ArrayList<>(0);
    ties.ofMessage.removeIf(kind -> {
      if (kind.move == Move.FAILS && delayMove(cell)) {
        return false; // the outcome of that work may give the reply, so check again later
      }
      boolean isChecked =
          kind.move == Move.FAILS
              || (kind.move == Move.REPORTED && !cell.resources().hasRestoreHook);
      if (isChecked && Ties.has(cell, kind, Tie::isMissed)) {
        lost.add(kind);
      }
      return true;
    });
    return lost;
  }

  /// Whether a message has opened work for which a move waits. Any thread may call this.
  static boolean delayMove(ActorCell<?> cell) {
    return has(cell, kind -> kind.move == Move.WAITS, it -> it.atMove() == Move.WAITS);
  }

  /// Whether the successor has to start at once, so that its initialization code sets the ties up again.
  static boolean wakeSuccessor(ActorCell<?> cell) {
    return has(cell, TieRules::canSend, _ -> true);
  }

  private static boolean canSend(TieKind kind) {
    return kind.move != Move.FAILS && kind.move != Move.IGNORED;
  }

  /// Whether the actor has begun something that will certainly send it one message. A timer counts only in a
  /// message that has set one.
  static boolean willAnswer(ActorCell<?> cell) {
    Ties ties = Ties.ifAny(cell);
    return delayMove(cell)
        || Ties.has(cell, TieKind.ASYNC_WORK, _ -> true)
        || (ties != null
            && ties.ofMessage.contains(TieKind.TIMER)
            && Ties.has(cell, TieKind.TIMER, it -> it instanceof Timer timer && timer.isPause()));
  }

  /// Whether a tie may send the actor a message, but perhaps never does.
  static boolean mayAnswer(ActorCell<?> cell) {
    return has(
        cell,
        kind -> canSend(kind) && kind.move != Move.WAITS && kind != TieKind.LINK,
        it -> !(it instanceof Timer timer) || timer.canAnswer());
  }

  // --- rejections

  /// Remembers what the initialization code of a durable actor has set up, because it will do so again.
  static void onStarted(ActorRuntime<?> cell, List<Timer> stillCancelled) {
    if (cell.hasChildren() || Ties.ifAny(cell) != null) {
      List<Timer> timers = Ties.all(cell, TieKind.TIMER, Timer.class);
      timers.addAll(stillCancelled);
      Ties.of(cell).timersOfStart = List.copyOf(timers);
      Ties.of(cell).ofStart =
          TieKind.ALL.stream()
              .filter(kind -> canBeLost(kind, false))
              .flatMap(kind -> Ties.all(cell, kind, Tie.class).stream().map(TieRules::idOf))
              .collect(Collectors.toUnmodifiableSet());
    }
  }

  /// {@return the timers without a key that the initialization code has set, and a message has cancelled}
  static List<Timer> cancelledAfterStart(ActorCell<?> cell) {
    Ties ties = Ties.ifAny(cell);
    return ties == null
        ? List.of()
        : ties.timersOfStart.stream().filter(Timer::isCancelled).toList();
  }

  /// {@return a kind of which a message has set up a tie that the next run would lack}
  static Optional<TieKind> lostByRejection(ActorCell<?> cell) {
    Ties ties = Ties.ifAny(cell);
    Set<Object> again = ties == null ? Set.of() : ties.ofStart;
    Predicate<Tie> isLost =
        it -> it.atRejection() != Rejection.ENDS && it.isMissed() && !again.contains(idOf(it));
    return TieKind.ALL.stream()
        .filter(kind -> canBeLost(kind, cell.resources().hasRestoreHook))
        .filter(kind -> Ties.has(cell, kind, isLost))
        .findFirst();
  }

  private static Object idOf(Tie tie) {
    return List.of(tie.kind, tie.subject);
  }

  private static boolean canBeLost(TieKind kind, boolean hasRestoreHook) {
    return kind.rejection == Rejection.LOST
        || (kind.rejection == Rejection.RESTORED && !hasRestoreHook);
  }

  // --- passivation

  static boolean keepAwake(ActorCell<?> cell) {
    return has(cell, kind -> kind.idle != Idle.PINNED, Tie::isOpen);
  }

  /// Whether an eviction is out of the question until the actor wakes again.
  static boolean keepInMemory(ActorCell<?> cell) {
    return Ties.ifAny(cell) != null
        && has(cell, kind -> kind.idle != Idle.AWAKE_FOR_NOW, Tie::isOpen);
  }

  // --- the shutdown: any thread

  /// Whether a shutdown that waits for these messages has to wait for a tie of an actor.
  static boolean delayClose(ActorCell<?> cell, Predicate<Envelope> messages) {
    Predicate<Tie> isAwaited = it -> it.atClose() == Close.WAITS && it.isAwaited(messages);
    return has(cell, kind -> kind.close == Close.WAITS, isAwaited);
  }

  /// {@return what a shutdown does with the worker of a `ctx.async`} For other actors, that is [Close#TASK].
  static Close ofWorker(ActorCell<?> actor) {
    Tie work = actor.owner == null ? null : Ties.get(actor.owner, TieKind.ASYNC_WORK, actor);
    return work == null ? Close.TASK : work.atClose();
  }
}
