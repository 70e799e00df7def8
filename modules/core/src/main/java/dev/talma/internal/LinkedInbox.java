package dev.talma.internal;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The unbounded inbox: a lock-free stack. The receiver takes the whole stack and reverses it.
///
/// The field `top` is the whole state: null (empty, receiver awake), [#ASLEEP] (empty, receiver
/// asleep), [#CLOSED], or the newest message, which is linked to the older messages. So one
/// compare-and-set adds a message and also shows whether the receiver sleeps. It never adds a
/// message to a closed inbox.
///
/// Memory order: the compare-and-set in `push` publishes the sender's writes, and the
/// compare-and-set in `take` reads them. A push that finds [#ASLEEP] sees the writes of the last
/// receiver thread, and passes them to the next receiver thread by the wake-up.
///
/// Source: R. K. Treiber, Systems Programming: Coping with Parallelism, 1986. The original
/// algorithm has no value for a sleeping receiver.
final class LinkedInbox extends Inbox {
  private static final Envelope ASLEEP = new Envelope("asleep", null);
  private static final Envelope CLOSED = new Envelope("closed", null);
  private static final VarHandle TOP;

  static {
    try {
      TOP = MethodHandles.lookup().findVarHandle(LinkedInbox.class, "top", Envelope.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private final boolean parks;
  private volatile @Nullable Envelope top;

  /// @param parks whether a sleeping receiver is a parked thread, which the sender has to unpark
  LinkedInbox(boolean parks) {
    this.parks = parks;
  }

  @Override
  Push push(Envelope envelope) {
    while (true) {
      Envelope seen = top;
      if (seen == CLOSED) {
        envelope.next = null;
        return Push.CLOSED;
      }
      if (seen == ASLEEP && parks) {
        StackReserve.require(); // the stack needs room to unpark the receiver
      }
      envelope.next = seen == ASLEEP ? null : seen;
      if (TOP.compareAndSet(this, seen, envelope)) {
        return seen == ASLEEP ? Push.WAKE : Push.ACCEPTED;
      }
      Thread.onSpinWait();
    }
  }

  @Override
  @Nullable Envelope take() {
    while (true) {
      Envelope seen = top;
      if (seen == null || seen == CLOSED) {
        return null;
      }
      // do not use `getAndSet` here: it could reopen the inbox while another thread closes it
      if (TOP.compareAndSet(this, seen, null)) {
        return reversed(seen);
      }
      Thread.onSpinWait();
    }
  }

  @Override
  @Nullable Envelope takeAll() {
    return take();
  }

  @Override
  boolean isEmpty() {
    return top == null;
  }

  @Override
  boolean sleep() {
    // the first condition saves a compare-and-set that would fail
    return top == null && TOP.compareAndSet(this, null, ASLEEP);
  }

  @Override
  boolean isAsleep() {
    return top == ASLEEP;
  }

  @Override
  boolean wakeBySelf() {
    return TOP.compareAndSet(this, ASLEEP, null);
  }

  @Override
  @Nullable Envelope close() {
    Envelope last = (Envelope) TOP.getAndSet(this, CLOSED);
    return last == ASLEEP || last == CLOSED ? null : reversed(last);
  }

  @Override
  boolean has(Predicate<? super Envelope> condition) {
    for (Envelope each = top; each != null && each != ASLEEP && each != CLOSED; each = each.next) {
      if (condition.test(each)) {
        return true;
      }
    }
    return false;
  }

  @Override
  int count(int limit) {
    Envelope envelope = top;
    int count = 0;
    while (envelope != null && envelope != ASLEEP && envelope != CLOSED && count < limit) {
      count++;
      envelope = envelope.next;
    }
    return count;
  }

  private static @Nullable Envelope reversed(@Nullable Envelope last) {
    Envelope first = null;
    while (last != null) {
      Envelope before = last.next;
      last.next = first;
      first = last;
      last = before;
    }
    return first;
  }
}
