package dev.talma.internal;

import dev.talma.Overflow;
import java.util.ArrayDeque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// An inbox with a limit for the number of waiting messages. A lock guards all fields.
///
/// Waiting messages are in the queue of this object, or in the receiver's own list. The limit
/// applies to the sum of both. Exempt envelopes, such as signals, do not count and are always
/// accepted.
///
/// With `DROP_OLDEST`, a sender may have to drop a message in the receiver's list, but cannot
/// change this list. So the sender puts its own message into the queue, and counts one message of
/// the receiver's list as *overdue*. The receiver drops the overdue messages when it next reads its
/// list. Until then, the mailbox can contain up to twice as many messages as its capacity. If all
/// messages of the list are overdue, the sender drops the oldest message of the queue.
final class BoundedInbox extends Inbox {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition room = lock.newCondition();
  private final ArrayDeque<Envelope> queue = new ArrayDeque<>();
  private final int capacity;
  private final Overflow overflow;
  private final Consumer<Envelope> evicted;

  /// The number of messages in the queue, without exempt envelopes.
  private int queued;

  /// The number of messages in the receiver's own list, without exempt envelopes.
  private int listed;

  /// The number of overdue messages. The overdue messages are the oldest messages of the receiver's
  /// list.
  private int overdue;

  private boolean asleep;
  private boolean closed;

  /// @param evicted gets each message that a sender drops to make room for a newer message; called
  ///   without the lock
  BoundedInbox(Blueprint.Bound bound, Consumer<Envelope> evicted) {
    this.capacity = bound.capacity();
    this.overflow = bound.overflow();
    this.evicted = evicted;
  }

  Overflow overflow() {
    return overflow;
  }

  @Override
  BoundedInbox bounded() {
    return this;
  }

  @Override
  Push push(Envelope envelope) {
    // the stack needs room to wake the receiver, or to report a dropped message
    StackReserve.require(overflow == Overflow.DROP_OLDEST && !envelope.isExempt() ? 4 : 1);
    Envelope victim = null;
    Push result;
    lock.lock();
    try {
      if (closed) {
        return Push.CLOSED;
      }
      boolean drops = !envelope.isExempt() && isFull();
      if (drops && overflow != Overflow.DROP_OLDEST) {
        return overflow == Overflow.DROP_NEWEST ? Push.DROPPED : Push.REJECTED;
      }
      add(envelope);
      if (drops && overdue < listed) {
        overdue++;
      } else if (drops) {
        victim = removeOldest();
      }
      if (!envelope.isExempt()) {
        queued++;
      }
      result = asleep ? Push.WAKE : Push.ACCEPTED;
      asleep = false;
    } finally {
      lock.unlock();
    }
    if (victim != null) {
      evicted.accept(victim);
    }
    return result;
  }

  private void add(Envelope envelope) {
    try {
      queue.add(envelope);
    } catch (OutOfMemoryError full) {
      // the queue has added the envelope, but has found no memory to grow, and would seem empty
      Envelope _ = queue.pollLast();
      throw full;
    }
  }

  /// The caller must hold the lock.
  private boolean isFull() {
    return queued + listed - overdue >= capacity;
  }

  /// Waits until there is room, the inbox is closed, or `enough` is true. Another sender may take
  /// the room before the caller uses it.
  ///
  /// @param enough checked before each wait, and after each [#recheckWaiters()]
  void awaitRoom(BooleanSupplier enough) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      // a thread may leave because of `enough` only while the inbox is full: otherwise, it could
      // use up the signal for free room, and no other thread would get this signal
      while (!closed && isFull() && !enough.getAsBoolean()) {
        room.await();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Makes all threads that wait in [#awaitRoom] check their conditions again.
  void recheckWaiters() {
    lock.lock();
    try {
      room.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  @Nullable Envelope take() {
    lock.lock();
    try {
      Envelope envelope = queue.poll();
      if (envelope != null && !envelope.isExempt()) {
        queued--;
        listed++;
      }
      return envelope;
    } finally {
      lock.unlock();
    }
  }

  @Override
  @Nullable Envelope takeAll() {
    lock.lock();
    try {
      return drained();
    } finally {
      lock.unlock();
    }
  }

  /// Empties the queue into a list. The caller must hold the lock.
  private @Nullable Envelope drained() {
    listed += queued;
    queued = 0;
    Envelope first = null;
    for (Envelope envelope = queue.pollLast(); envelope != null; envelope = queue.pollLast()) {
      envelope.next = first;
      first = envelope;
    }
    return first;
  }

  @Override
  boolean sleep() {
    lock.lock();
    try {
      asleep = queue.isEmpty() && !closed; // `closed` is true if the actor was given up
      return asleep;
    } finally {
      lock.unlock();
    }
  }

  @Override
  boolean isAsleep() {
    lock.lock();
    try {
      return asleep;
    } finally {
      lock.unlock();
    }
  }

  @Override
  boolean wakeBySelf() {
    lock.lock();
    try {
      boolean was = asleep;
      asleep = false;
      return was;
    } finally {
      lock.unlock();
    }
  }

  @Override
  @Nullable Envelope close() {
    lock.lock();
    try {
      closed = true;
      asleep = false;
      room.signalAll();
      return drained();
    } finally {
      lock.unlock();
    }
  }

  @Override
  void leave(Envelope envelope) {
    if (envelope.isExempt()) {
      return;
    }
    lock.lock();
    try {
      listed--;
      overdue = Math.min(overdue, listed);
      room.signal();
    } finally {
      lock.unlock();
    }
  }

  @Override
  boolean leaveFirst(Envelope envelope) {
    if (envelope.isExempt()) {
      return true;
    }
    lock.lock();
    try {
      listed--;
      if (overdue > 0) {
        overdue--;
        return false;
      }
      room.signal();
      return true;
    } finally {
      lock.unlock();
    }
  }

  @Override
  int leaveOverdue() {
    if (overflow != Overflow.DROP_OLDEST) {
      return 0;
    }
    lock.lock();
    try {
      int count = overdue;
      listed -= count;
      overdue = 0;
      return count;
    } finally {
      lock.unlock();
    }
  }

  @Override
  boolean isClogged() {
    lock.lock();
    try {
      return overflow != Overflow.DROP_OLDEST && listed >= capacity;
    } finally {
      lock.unlock();
    }
  }

  @Override
  void comeBack(Envelope envelope) {
    if (envelope.isExempt()) {
      return;
    }
    lock.lock();
    try {
      listed++;
    } finally {
      lock.unlock();
    }
  }

  @Override
  boolean has(Predicate<? super Envelope> condition) {
    lock.lock();
    try {
      return queue.stream().anyMatch(condition);
    } finally {
      lock.unlock();
    }
  }

  @Override
  int count(int limit) {
    lock.lock();
    try {
      // the list still contains the messages that the receiver will drop
      return Math.min(limit, Math.max(0, queue.size() - overdue));
    } finally {
      lock.unlock();
    }
  }

  /// Removes the oldest message of the queue that is not exempt. The caller must hold the lock, and
  /// the queue must contain such a message.
  private Envelope removeOldest() {
    var i = queue.iterator();
    Envelope envelope = i.next();
    while (envelope.isExempt()) {
      envelope = i.next();
    }
    i.remove();
    queued--;
    return envelope;
  }
}
