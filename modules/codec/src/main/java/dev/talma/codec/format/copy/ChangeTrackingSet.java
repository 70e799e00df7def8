package dev.talma.codec.format.copy;

import java.io.Serializable;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Spliterator;

/// A set that [reports][MutationListeners] its changes.
///
/// @param <E> the type of the elements
final class ChangeTrackingSet<E> extends AbstractSet<E>
    implements SequencedSet<E>, MutationListeners.Part, Serializable {
  private static final long serialVersionUID = 1L;

  private final transient SequencedSet<E> inner;
  private final transient Runnable listener;

  ChangeTrackingSet(SequencedSet<E> inner, Runnable listener) {
    this.inner = inner;
    this.listener = listener;
  }

  @Override
  public Runnable listener() {
    return listener;
  }

  @Override
  public int size() {
    return inner.size();
  }

  @Override
  public boolean contains(Object element) {
    return inner.contains(element);
  }

  @Override
  public boolean add(E element) {
    listener.run();
    return inner.add(element);
  }

  @Override
  public void addFirst(E element) {
    listener.run();
    inner.addFirst(element);
  }

  @Override
  public void addLast(E element) {
    listener.run();
    inner.addLast(element);
  }

  @Override
  public boolean remove(Object element) {
    listener.run();
    return inner.remove(element);
  }

  @Override
  public Iterator<E> iterator() {
    return MutationListeners.iterator(inner.iterator(), it -> it, listener);
  }

  @Override
  public Spliterator<E> spliterator() {
    return inner.spliterator();
  }

  @Override
  public SequencedSet<E> reversed() {
    return new ChangeTrackingSet<>(inner.reversed(), listener);
  }

  private Object writeReplace() {
    return new LinkedHashSet<>(inner);
  }
}
