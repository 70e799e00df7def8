package dev.talma.workflow.internal.run;

import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Implements `Workflow.inOrder`. It has no effects.
///
/// For example, the journal continues with the steps "south" and "east". The items north, east, west and
/// south then get the order south, east, north, west.
final class LoopOrder {
  /// The calls that can have a workflow as their name, in the form `type:name`.
  private static final Set<Kind> OF_WORKFLOWS = Set.of(Kind.START, Kind.AWAIT, Kind.JOIN);

  private LoopOrder() {}

  /// @throws IllegalArgumentException if two items have one name, because their order would be left to chance
  static <T> SortedMap<String, T> byName(
      Collection<? extends T> items, Function<? super T, String> name) {
    SortedMap<String, T> named = new TreeMap<>();
    for (T item : items) {
      String key = name.apply(Objects.requireNonNull(item, "an item of flow.inOrder"));
      if (named.put(Objects.requireNonNull(key, "the name of an item"), item) != null) {
        throw new IllegalArgumentException(
            "Two items of flow.inOrder have the same name, so a replay could swap them. Put the item into the name of its step");
      }
    }
    return named;
  }

  /// @param ahead the calls of the journal, from the place of the loop on
  static <T> List<T> of(SortedMap<String, T> items, Stream<Call> ahead) {
    SortedMap<String, T> left = new TreeMap<>(items);
    List<T> ordered = new ArrayList<>(items.size());
    for (Iterator<Call> calls = ahead.iterator(); !left.isEmpty() && calls.hasNext(); ) {
      Call call = calls.next();
      T item = left.remove(call.name());
      if (item == null && OF_WORKFLOWS.contains(call.kind())) {
        item = left.remove(call.name().substring(call.name().indexOf(':') + 1));
      }
      if (item != null) {
        ordered.add(item);
      }
    }
    ordered.addAll(left.values());
    return List.copyOf(ordered);
  }
}
