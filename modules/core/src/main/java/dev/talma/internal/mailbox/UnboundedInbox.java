package dev.talma.internal.mailbox;

import dev.talma.internal.support.StackReserve;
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
/// A linked queue of JCTools takes several hundred bytes, which is too much for a million actors.
/// Like the slower `ConcurrentLinkedQueue`, it also allocates a node for each message, and cannot
/// say that the receiver sleeps or has ended. The price of the stack is that many senders repeat
/// some compare-and-sets, and that the receiver walks the messages twice. An exact bound needs a
/// lock, so only a [BoundedInbox] pays for one.
///
/// Source: R. K. Treiber, Systems Programming: Coping with Parallelism, 1986. The original
/// algorithm has no value for a sleeping receiver.
final class UnboundedInbox<E extends MailboxNode<E>> extends Inbox<E> {
  private static final MailboxNode<?> ASLEEP = new State();
  private static final MailboxNode<?> CLOSED = new State();
  private static final VarHandle TOP;

  static {
    try {
      TOP = MethodHandles.lookup().findVarHandle(UnboundedInbox.class, "top", MailboxNode.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private final boolean parks;
  private volatile @Nullable MailboxNode<?> top;

  /// Whether [#removeIf] may be changing the links of a stack. That method sets this field, and then
  /// reads `top`. The receiver replaces `top`, and then reads this field. So either the remover does
  /// not see the taken stack, or the receiver waits until the remover has finished.
  private volatile boolean isRemoving;

  /// @param parks whether a sleeping receiver is a parked thread, which the sender has to unpark
  UnboundedInbox(boolean parks) {
    this.parks = parks;
  }

  @Override
  public Push push(E entry) {
    while (true) {
      MailboxNode<?> seen = top;
      if (seen == CLOSED) {
        entry.next = null;
        return Push.CLOSED;
      }
      if (seen == ASLEEP && parks) {
        StackReserve.require(); // the stack needs room to unpark the receiver
      }
      entry.next = seen == ASLEEP ? null : messages(seen);
      if (TOP.compareAndSet(this, seen, entry)) {
        return seen == ASLEEP ? Push.WAKE : Push.ACCEPTED;
      }
      Thread.onSpinWait();
    }
  }

  @Override
  public @Nullable E take() {
    while (true) {
      MailboxNode<?> seen = top;
      if (seen == null || seen == CLOSED) {
        return null;
      }
      // do not use `getAndSet` here: it could reopen the inbox while another thread closes it
      if (TOP.compareAndSet(this, seen, null)) {
        return reversed(messages(seen));
      }
      Thread.onSpinWait();
    }
  }

  @Override
  public @Nullable E takeAll() {
    return take();
  }

  @Override
  public boolean isEmpty() {
    return top == null;
  }

  @Override
  public boolean sleep() {
    // the first condition saves a compare-and-set that would fail
    return top == null && TOP.compareAndSet(this, null, ASLEEP);
  }

  @Override
  public boolean isAsleep() {
    return top == ASLEEP;
  }

  @Override
  public boolean wakeBySelf() {
    return TOP.compareAndSet(this, ASLEEP, null);
  }

  @Override
  public @Nullable E close() {
    return reversed(waiting((MailboxNode<?>) TOP.getAndSet(this, CLOSED)));
  }

  @Override
  public boolean has(Predicate<? super E> condition) {
    for (E each = waiting(top); each != null; each = each.next) {
      if (condition.test(each)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean canRemove() {
    return true;
  }

  @Override
  public @Nullable E removeIf(Predicate<? super E> condition) {
    E removed = null;
    isRemoving = true;
    try {
      E kept = waiting(top);
      while (kept != null && condition.test(kept) && TOP.compareAndSet(this, kept, kept.next)) {
        E older = kept.next;
        kept.next = removed;
        removed = kept;
        kept = older;
      }
      while (kept != null) {
        E older = kept.next;
        if (older != null && condition.test(older)) {
          kept.next = older.next;
          older.next = removed;
          removed = older;
        } else {
          kept = older;
        }
      }
      return removed;
    } finally {
      isRemoving = false;
    }
  }

  @Override
  public int count(int limit) {
    E entry = waiting(top);
    int count = 0;
    while (entry != null && count < limit) {
      count++;
      entry = entry.next;
    }
    return count;
  }

  /// {@return the newest message for any value of [#top]; null if there is none}
  private @Nullable E waiting(@Nullable MailboxNode<?> seen) {
    return seen == ASLEEP || seen == CLOSED ? null : messages(seen);
  }

  @SuppressWarnings("unchecked") // each entry that is no State has come from a push
  private @Nullable E messages(@Nullable MailboxNode<?> seen) {
    return (E) seen;
  }

  /// A value of [#top] that is no message.
  private static final class State extends MailboxNode<State> {}

  private @Nullable E reversed(@Nullable E last) {
    while (isRemoving) {
      Thread.onSpinWait();
    }
    E first = null;
    while (last != null) {
      E before = last.next;
      last.next = first;
      first = last;
      last = before;
    }
    return first;
  }
}
