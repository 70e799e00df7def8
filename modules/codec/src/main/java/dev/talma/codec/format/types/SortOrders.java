package dev.talma.codec.format.types;

import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.PriorityBlockingQueue;
import org.jspecify.annotations.Nullable;

/// Finds out whether a collection or a map has lost its comparator or its priorities in JSON.
final class SortOrders {
  private SortOrders() {}

  /// Two comparators cannot be compared, because each bean may create its own lambda. So they count as
  /// the same if they agree on the current elements.
  static boolean isKept(Object all, Object read) {
    if (hasPriorities(all) && !hasPriorities(read)) {
      return false;
    }
    Comparator<?> own = comparatorOf(all);
    Comparator<?> other = comparatorOf(read);
    if (own == other || other == null) {
      return own == other;
    }
    return switch (all) {
      case SortedSet<?> set -> isAscending(set, other);
      case SortedMap<?, ?> map -> isAscending(map.keySet(), other);
      default -> true;
    };
  }

  static boolean isSorted(Object all) {
    return all instanceof SortedSet || all instanceof SortedMap || hasPriorities(all);
  }

  private static boolean hasPriorities(Object all) {
    return all instanceof PriorityQueue || all instanceof PriorityBlockingQueue;
  }

  /// {@return null for the natural order, and for a collection that is not sorted}
  private static @Nullable Comparator<?> comparatorOf(Object all) {
    Comparator<?> comparator =
        switch (all) {
          case SortedSet<?> it -> it.comparator();
          case SortedMap<?, ?> it -> it.comparator();
          case PriorityQueue<?> it -> it.comparator();
          case PriorityBlockingQueue<?> it -> it.comparator();
          default -> null;
        };
    return comparator == Comparator.naturalOrder() ? null : comparator;
  }

  @SuppressWarnings("unchecked") // the comparator has sorted the copies of these elements
  private static boolean isAscending(Collection<?> all, Comparator<?> order) {
    Iterator<?> elements = all.iterator();
    Object previous = elements.hasNext() ? elements.next() : null;
    while (elements.hasNext()) {
      Object next = elements.next();
      if (((Comparator<@Nullable Object>) order).compare(previous, next) > 0) {
        return false;
      }
      previous = next;
    }
    return true;
  }
}
