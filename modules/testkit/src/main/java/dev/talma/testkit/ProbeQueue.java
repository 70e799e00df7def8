package dev.talma.testkit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/// A queue of items that wait for the test, in the order of their arrival. Actors add items, and
/// the test's thread takes them.
final class ProbeQueue<T> {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition added = lock.newCondition();

  /// Guarded by `lock`.
  private final ArrayDeque<T> items = new ArrayDeque<>();

  void add(T item) {
    lock.lock();
    try {
      items.add(item);
      added.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /// Removes the first item.
  ///
  /// @return the item; empty if no item arrived in time
  Optional<T> take(WaitDeadline deadline) throws InterruptedException {
    return take(item -> true, deadline);
  }

  /// Removes the first item that matches. The method checks the queue at least once, even if the
  /// deadline has already passed.
  ///
  /// @return the item; empty if no matching item arrived in time
  Optional<T> take(Predicate<? super T> fits, WaitDeadline deadline) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      while (true) {
        Optional<T> item = takeNow(fits);
        if (item.isPresent() || deadline.isOver()) {
          return item;
        }
        added.awaitNanos(deadline.nanosLeft());
      }
    } finally {
      lock.unlock();
    }
  }

  private Optional<T> takeNow(Predicate<? super T> fits) {
    for (Iterator<T> each = items.iterator(); each.hasNext(); ) {
      T item = each.next();
      if (fits.test(item)) {
        each.remove();
        return Optional.of(item);
      }
    }
    return Optional.empty();
  }

  /// {@return a copy of the items}
  List<T> items() {
    lock.lock();
    try {
      return List.copyOf(items);
    } finally {
      lock.unlock();
    }
  }

  /// Removes all items.
  ///
  /// @return the items
  List<T> drain() {
    lock.lock();
    try {
      List<T> all = new ArrayList<>(items);
      items.clear();
      return all;
    } finally {
      lock.unlock();
    }
  }
}
