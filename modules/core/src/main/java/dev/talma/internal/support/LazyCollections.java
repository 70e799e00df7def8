package dev.talma.internal.support;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Collections that most actors never fill. A field begins as [Collections#emptyMap()] or the
/// like, which takes no memory, and allows `remove(key)` and `clear()`. Before an
/// addition, it gets the result of a method of this class. The results keep the order of additions.
public final class LazyCollections {
  private LazyCollections() {}

  @SuppressWarnings("ReferenceEquality") // a map that has become empty stays in use
  public static <K, V> Map<K, V> writable(Map<K, V> map) {
    return map == Collections.<K, V>emptyMap() ? new LinkedHashMap<>() : map;
  }

  @SuppressWarnings("ReferenceEquality") // a list that has become empty stays in use
  public static <E> List<E> writable(List<E> list) {
    return list == Collections.<E>emptyList() ? new ArrayList<>() : list;
  }

  @SuppressWarnings("ReferenceEquality") // a set that has become empty stays in use
  public static <E> Set<E> writable(Set<E> set) {
    return set == Collections.<E>emptySet() ? new LinkedHashSet<>() : set;
  }
}
