package dev.talma.codec.format.copy;

import java.io.Serializable;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.Predicate;

/// A list that [reports][MutationListeners] its changes.
///
/// @param <E> the type of the elements
final class ChangeTrackingList<E> extends AbstractList<E>
    implements RandomAccess, MutationListeners.Part, Serializable {
  private static final long serialVersionUID = 1L;

  private final transient List<E> inner;
  private final transient Runnable listener;

  ChangeTrackingList(List<E> inner, Runnable listener) {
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
  public E get(int index) {
    return inner.get(index);
  }

  @Override
  public E set(int index, E element) {
    listener.run();
    return inner.set(index, element);
  }

  @Override
  public void add(int index, E element) {
    listener.run();
    modCount++;
    inner.add(index, element);
  }

  @Override
  public E remove(int index) {
    listener.run();
    modCount++;
    return inner.remove(index);
  }

  @Override
  public boolean addAll(Collection<? extends E> elements) {
    listener.run();
    modCount++;
    return inner.addAll(elements);
  }

  @Override
  public boolean addAll(int index, Collection<? extends E> elements) {
    listener.run();
    modCount++;
    return inner.addAll(index, elements);
  }

  @Override
  public boolean removeIf(Predicate<? super E> filter) {
    listener.run();
    return inner.removeIf(filter);
  }

  @Override
  protected void removeRange(int from, int to) {
    listener.run();
    modCount++;
    inner.subList(from, to).clear();
  }

  private Object writeReplace() {
    return new ArrayList<>(inner);
  }
}
