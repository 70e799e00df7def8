package dev.talma.otp;

import dev.talma.Cancellable;
import dev.talma.TalmaException;
import dev.talma.plumbing.BehaviourContext;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// A queue of messages and events that a server handles before it takes the next message from its
/// mailbox.
///
/// An actor can reply only to the message that it has just taken from its mailbox. So when a
/// postponed message is due, the server puts the message back to the front of the mailbox, and this
/// queue waits until the mailbox delivers the message again. If the asker no longer waits, the
/// mailbox drops the message and delivers another message. The server adds this other message at
/// the end of the queue. A timer message ensures that the mailbox always delivers another message.
final class PendingEvents<M> {
  private static final Cancellable NONE = () -> {};

  private final BehaviourContext<M> ctx;

  /// The events that the server handles first: inserted events, and postponed messages after a
  /// change of the state.
  private final Deque<Object> inserted = new ArrayDeque<>(0);

  /// The events that the server handles when `inserted` is empty: timeouts of zero.
  private final SequencedMap<TimeoutKey, Object> zeroTimeouts = new LinkedHashMap<>(0);

  /// The events that the server handles last: messages and signals that arrived while this queue
  /// was not empty.
  private final Deque<Object> arrived = new ArrayDeque<>(0);

  /// The messages and events that the server handles again when the state changes.
  private final Deque<Object> postponed = new ArrayDeque<>(0);

  /// The message that was put back into the mailbox, until the mailbox delivers it again.
  private @Nullable PostponedMessage expected;

  private boolean isTicking;
  private Cancellable tick = NONE;

  PendingEvents(BehaviourContext<M> ctx) {
    this.ctx = ctx;
  }

  boolean isEmpty() {
    return inserted.isEmpty() && zeroTimeouts.isEmpty() && arrived.isEmpty();
  }

  /// {@return the number of messages and events, including postponed messages and events}
  int size() {
    return inserted.size() + zeroTimeouts.size() + arrived.size() + postponed.size();
  }

  /// Gives the key and the content of each timeout whose event is in this queue to a function.
  void forEachTimeout(BiConsumer<TimeoutKey, Object> action) {
    for (var events : List.of(postponed, inserted, zeroTimeouts.values(), arrived)) {
      for (Object event : events) {
        switch (event) {
          case Event.StateTimeout<?>(Object content) -> action.accept(TimeoutKey.STATE, content);
          case Event.EventTimeout<?>(Object content) -> action.accept(TimeoutKey.EVENT, content);
          case Event.Timeout<?>(Object name, Object content) ->
              action.accept(TimeoutKey.named(name), content);
          default -> {}
        }
      }
    }
  }

  // --- adding

  /// Adds the current message at the end of the queue.
  void addMessageInHand() {
    arrived.addLast(PostponedMessage.take(ctx));
  }

  void addArrived(Object event) {
    arrived.addLast(event);
  }

  /// Inserts an event. A rollback drops it, because the transition that it follows has not happened.
  void addFirst(Object event) {
    inserted.addFirst(event);
    ctx.onRollback(() -> inserted.removeIf(it -> it == event));
  }

  void addFirst(List<?> inOrder) {
    inOrder.reversed().forEach(this::addFirst);
  }

  boolean hasInserted() {
    return !inserted.isEmpty();
  }

  /// Drops the events that `init` has inserted.
  void dropInserted() {
    inserted.clear();
  }

  void addZeroTimeout(TimeoutKey key, Object event) {
    zeroTimeouts.put(key, event);
    ctx.onRollback(() -> zeroTimeouts.remove(key, event));
  }

  boolean hasZeroTimeout(TimeoutKey key) {
    return zeroTimeouts.containsKey(key);
  }

  boolean removeZeroTimeout(TimeoutKey key) {
    return zeroTimeouts.remove(key) != null;
  }

  /// Postpones the current message, with its sender and its pending reply.
  void postponeMessageInHand() {
    postponed.addLast(PostponedMessage.take(ctx));
  }

  void postpone(Object event) {
    postponed.addLast(event);
    ctx.onRollback(() -> postponed.removeIf(it -> it == event));
    ctx.staysWhile(() -> !postponed.isEmpty());
  }

  /// Moves all postponed messages and events to the front of this queue, in their order. A rollback
  /// takes the change of the state back, so it postpones the events again, also those that were handled.
  void retryPostponed() {
    for (Object event : postponed) { // a rollback runs its undos in reverse
      if (!(event instanceof PostponedMessage)) {
        ctx.onRollback(() -> {
          inserted.removeIf(it -> it == event);
          postponed.addFirst(event);
        });
      }
    }
    postponed.reversed().forEach(inserted::addFirst);
    postponed.clear();
  }

  /// Called when the server ends or restarts: puts all messages of this queue back to the front of
  /// the mailbox, in the order in which they first arrived. Postponed messages are the oldest, then
  /// the messages in `inserted`, then the messages in `arrived`.
  void returnToMailbox() {
    List<Object> inOrder = new ArrayList<>(postponed);
    inOrder.addAll(inserted);
    inOrder.addAll(arrived);
    for (Object item : inOrder.reversed()) {
      if (item instanceof PostponedMessage message) {
        message.held().redeliver();
      }
    }
  }

  // --- taking

  /// {@return whether this is the message that was put back into the mailbox} If the mailbox
  /// delivers another message, it has dropped the expected message, which was at the front.
  boolean isExpected(Object message) {
    PostponedMessage last = expected;
    expected = null;
    return last != null && last.isInHand(message, ctx);
  }

  /// {@return the next event, or null if the server has to wait for the next message of its
  /// mailbox}
  @Nullable Object next() {
    if (expected != null) {
      return null;
    }
    Object next = poll();
    if (next instanceof PostponedMessage message) {
      expected = message;
      message.held().redeliver();
      next = null;
    }
    if (!isEmpty()) {
      if (next == null) {
        ensureTick();
      }
    } else if (isTicking) {
      tick.cancel();
      isTicking = false;
    }
    return next;
  }

  private @Nullable Object poll() {
    if (!inserted.isEmpty()) {
      return inserted.poll();
    }
    return zeroTimeouts.isEmpty() ? arrived.poll() : zeroTimeouts.pollFirstEntry().getValue();
  }

  // --- ticks

  /// Called after `init`: ensures that the server handles this queue, even if no message arrives.
  void begin() {
    if (isEmpty()) {
      return;
    }
    // A durable actor would store a message to itself, and no protocol has this one.
    if (!ctx.isDurable() && ctx.self().waiting() == 0) {
      try {
        ctx.self().send(new ServerMessage.PendingTick().asMessage());
        return;
      } catch (TalmaException _) { // the mailbox has become full, or the name is about to move
        ensureTick();
      }
    }
    ensureTick();
  }

  /// Called when a callback has thrown. If the server continues, it handles the rest of this queue, even
  /// if no message arrives.
  void onFailure() {
    if (!isEmpty()) {
      ensureTick();
    }
  }

  /// Called when the timer message arrives: the mailbox has dropped the expected message.
  void ticked() {
    isTicking = false;
    expected = null;
  }

  /// Uses a timer, because the message of a timer needs no room in a bounded mailbox.
  private void ensureTick() {
    if (!isTicking) {
      isTicking = true;
      tick = ctx.schedule(new ServerMessage.PendingTick().asMessage(), Duration.ZERO);
    }
  }
}
