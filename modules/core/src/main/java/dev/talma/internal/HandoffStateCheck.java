package dev.talma.internal;

import dev.talma.ExitReason;
import dev.talma.internal.stored.TransientOutputs;
import dev.talma.internal.support.DeclaredState;
import dev.talma.plumbing.ClassCheck;
import dev.talma.plumbing.SneakyThrow;
import dev.talma.remote.AskFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Refuses a message that leaves a behaviour in memory with a state that cannot move. For example, a
/// customer puts a subclass into her cart. That choice fails, instead of emptying the cart at the next
/// deploy.
///
/// The [ClusterLeaseGate] holds the replies of a message here, until its state has passed. Only
/// [some types][HandoffUnmovableChecks#transferToCheck] have this check.
///
/// *Threading*: only the actor.
final class HandoffStateCheck {
  private final ActorRuntime<?> cell;
  private final ClassCheck.Transfer transfer;
  private final Supplier<?> state;
  private final Consumer<Object> restore;

  /// Not null while a message is handled.
  private @Nullable List<TransientOutputs.Reply> held;

  /// Null until a state has passed.
  private @Nullable Passed last;

  /// A state that could move, and its content at that time.
  private record Passed(Object state, Object snapshot) {}

  private HandoffStateCheck(
      ActorRuntime<?> cell,
      ClassCheck.Transfer transfer,
      Supplier<?> state,
      Consumer<Object> restore) {
    this.cell = cell;
    this.transfer = transfer;
    this.state = state;
    this.restore = restore;
  }

  /// {@return the check for a run of a behaviour in memory; null if that run needs none}
  static @Nullable HandoffStateCheck create(
      ActorRuntime<?> cell, Supplier<?> state, @Nullable Consumer<Object> restore) {
    if (restore == null
        || cell.gate == null
        || cell.moveStage == HandoffUnmovableChecks.UNWATCHED) {
      return null;
    }
    return HandoffUnmovableChecks.transferToCheck(cell, state.get())
        .map(it -> new HandoffStateCheck(cell, it, state, restore))
        .orElse(null);
  }

  /// {@return the check of an actor; null if it has none} Any thread may call this.
  static @Nullable HandoffStateCheck of(ActorCell<?> actor) {
    ActorResources has = actor.gate == null ? null : actor.resourcesIfAny();
    return has == null ? null : has.stateCheck;
  }

  /// {@return the check of an actor whose message the calling thread handles; otherwise null}
  static @Nullable HandoffStateCheck ofCurrentMessage(ActorCell<?> actor) {
    HandoffStateCheck check = of(actor);
    return check != null && ActorThreadLookup.currentCell() == actor && check.held != null
        ? check
        : null;
  }

  /// {@return whether the reply waits for the end of the current message}
  static boolean holds(ActorCell<?> actor, PendingAsk ask, Object value) {
    HandoffStateCheck check = ofCurrentMessage(actor);
    if (check == null || check.held == null) {
      return false;
    }
    // Another node gets the value as it is now, even if the handler then clears it.
    Object reply = ask.origin().isEmpty() ? value : HandoffUnmovableChecks.copy(check.cell, value);
    return check.held.add(new TransientOutputs.Reply(actor, ask, reply));
  }

  /// Sends the held replies, because the actor is about to wait for an actor that may wait for them.
  static void beforeWait(ActorCell<?> actor) {
    HandoffStateCheck check = ofCurrentMessage(actor);
    if (check != null) {
      check.takeReplies().forEach(TransientOutputs.Reply::release);
      check.held = new ArrayList<>(1);
    }
  }

  /// Sends the held replies if a message to their asker would overtake them.
  static void beforeSend(ActorCell<?> actor, AbstractActorRef<?> target) {
    HandoffStateCheck check = ofCurrentMessage(actor);
    if (check != null
        && check.held != null
        && check.held.stream().anyMatch(it -> target.identity().equals(it.receiver()))) {
      beforeWait(actor);
    }
  }

  void beforeMessage() {
    if (last == null) {
      var _ = obstacle(); // an initial state that cannot move may still become one that can
    }
    held = new ArrayList<>(1);
  }

  /// Sends the replies of a message, or takes the message back.
  ///
  /// @param failure what the handler has thrown. Its changes in place stay, so they are checked, too
  /// @throws IllegalStateException if a message without a failure is refused
  void afterMessage(@Nullable Throwable failure) {
    List<TransientOutputs.Reply> replies = takeReplies();
    String obstacle = obstacle();
    UndoLog.end(cell, /* isKept= */ obstacle == null);
    if (obstacle == null) {
      replies.forEach(TransientOutputs.Reply::release);
      return;
    }
    Throwable cause = failure != null ? failure : refusal(obstacle);
    replies.forEach(it -> it.discard(new AskFailure.Stopped(cell, ExitReason.crashed(cause))));
    Passed good = last;
    if (good != null) {
      if (!transfer.isUnchanged(good.state, good.snapshot)) {
        good = new Passed(transfer.snapshot(good.snapshot), good.snapshot);
        last = good;
      }
      restore.accept(good.state);
    }
    if (failure == null) {
      throw SneakyThrow.of(cause);
    }
  }

  private IllegalStateException refusal(String obstacle) {
    return HandoffUnmovableChecks.refuse(
        cell,
        "The next start of %s would lose its state: it cannot be sent to another node. %s"
            .formatted(cell, obstacle));
  }

  private List<TransientOutputs.Reply> takeReplies() {
    List<TransientOutputs.Reply> replies = held;
    held = null;
    return replies == null ? List.of() : replies;
  }

  /// {@return why the current state cannot move; null if it can, or need not}
  private @Nullable String obstacle() {
    if (ActorSavedState.hasPlaceholder(cell) || HandoffUnmovableChecks.endsInsteadOfMoving(cell)) {
      return null;
    }
    Object now = state.get();
    try {
      if (!(last != null && last.state == now && transfer.isUnchanged(now, last.snapshot))
          && DeclaredState.mismatch(HandoffUnmovableChecks.typeOf(cell), now).isEmpty()) {
        last = new Passed(now, transfer.snapshot(now));
      }
      return null;
    } catch (RuntimeException | StackOverflowError unsendable) {
      return String.valueOf(unsendable.getMessage());
    }
  }
}
