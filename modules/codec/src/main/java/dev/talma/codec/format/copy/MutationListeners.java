package dev.talma.codec.format.copy;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.UnaryOperator;

/// Gives a copy collections that report their changes to a listener, or checks that a value has no
/// other changeable parts. The runtime need neither hold nor compare such a value.
///
/// *Threading*: one [Copier.Pass].
public final class MutationListeners {
  /// A collection or map that runs a listener before each change.
  interface Part {
    Runnable listener();
  }

  private final Runnable listener;
  private final boolean adds;

  /// The changeable parts so far that do not report to the listener.
  public final List<Object> silent = new ArrayList<>();

  private MutationListeners(Runnable listener, boolean adds) {
    this.listener = listener;
    this.adds = adds;
  }

  public static MutationListeners adding(Runnable listener) {
    return new MutationListeners(listener, true);
  }

  public static MutationListeners checking(Runnable listener) {
    return new MutationListeners(listener, false);
  }

  void meets(Object part) {
    if (!adds && !(part instanceof Part known && known.listener() == listener)) {
      silent.add(part);
    }
  }

  /// Whether each changeable part so far reports to the listener.
  public boolean isComplete() {
    return silent.isEmpty();
  }

  Object made(Object copy) {
    if (!adds) {
      return copy;
    }
    return switch (copy) {
      case ArrayList<?> list -> new ChangeTrackingList<>(list, listener);
      case LinkedHashSet<?> set -> new ChangeTrackingSet<>(set, listener);
      case LinkedHashMap<?, ?> map -> new ChangeTrackingMap<>(map, listener);
      default -> copy;
    };
  }

  /// {@return an iterator that reports a removal}
  ///
  /// @param shown gives what the program sees of an element
  static <E> Iterator<E> iterator(Iterator<E> inner, UnaryOperator<E> shown, Runnable listener) {
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return inner.hasNext();
      }

      @Override
      public E next() {
        return shown.apply(inner.next());
      }

      @Override
      public void remove() {
        listener.run();
        inner.remove();
      }
    };
  }
}
