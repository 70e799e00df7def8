package dev.talma.internal;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// An inbox that counts its waiting messages for the metrics of the system. Signals and messages of
/// timers do not count.
///
/// The sender counts a message after the push, so the receiver may have taken the message before.
/// Then the count is negative for a moment.
final class CountedInbox extends Inbox {
  /// The value of [#own] after the inbox has been closed.
  private static final int CLOSED = Integer.MIN_VALUE;

  private final Inbox inbox;

  /// The number of messages that wait in all mailboxes of this type of actors.
  private final LongAdder ofType;

  /// The part of [#ofType] that belongs to this inbox, or [#CLOSED].
  private final AtomicInteger own = new AtomicInteger();

  CountedInbox(Inbox inbox, LongAdder ofType) {
    this.inbox = inbox;
    this.ofType = ofType;
  }

  private void add(int messages) {
    int before = own.getAndUpdate(count -> count == CLOSED ? CLOSED : count + messages);
    if (before != CLOSED) {
      ofType.add(messages);
    }
  }

  private void add(int messages, Envelope envelope) {
    if (envelope.isCounted()) {
      add(messages);
    }
  }

  @Override
  Push push(Envelope envelope) {
    boolean isCounted = envelope.isCounted(); // the receiver may change the envelope after the push
    Push push = inbox.push(envelope);
    if (isCounted && (push == Push.ACCEPTED || push == Push.WAKE)) {
      add(1);
    }
    return push;
  }

  @Override
  void evicted(Envelope envelope) {
    add(-1, envelope);
  }

  @Override
  @Nullable Envelope close() {
    Envelope left = inbox.close();
    int count = own.getAndSet(CLOSED);
    if (count != CLOSED) {
      ofType.add(-count);
    }
    return left;
  }

  @Override
  void leave(Envelope envelope) {
    inbox.leave(envelope);
    add(-1, envelope);
  }

  @Override
  boolean leaveFirst(Envelope envelope) {
    add(-1, envelope);
    return inbox.leaveFirst(envelope);
  }

  @Override
  void comeBack(Envelope envelope) {
    inbox.comeBack(envelope);
    add(1, envelope);
  }

  // --- without counting

  @Override
  @Nullable Envelope take() {
    return inbox.take();
  }

  @Override
  @Nullable Envelope takeAll() {
    return inbox.takeAll();
  }

  @Override
  boolean isEmpty() {
    return inbox.isEmpty();
  }

  @Override
  boolean sleep() {
    return inbox.sleep();
  }

  @Override
  boolean isAsleep() {
    return inbox.isAsleep();
  }

  @Override
  boolean wakeBySelf() {
    return inbox.wakeBySelf();
  }

  @Override
  int leaveOverdue() {
    return inbox.leaveOverdue();
  }

  @Override
  boolean isClogged() {
    return inbox.isClogged();
  }

  @Override
  boolean has(Predicate<? super Envelope> condition) {
    return inbox.has(condition);
  }

  @Override
  int count(int limit) {
    return inbox.count(limit);
  }

  @Override
  BoundedInbox bounded() {
    return inbox.bounded();
  }
}
