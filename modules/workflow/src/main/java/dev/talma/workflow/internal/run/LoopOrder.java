package dev.talma.workflow.internal.run;

import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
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

/// Implements `Workflow.inOrder`.
///
/// A new loop is sorted, and says so in the journal. Its steps alone would not show that, because some items
/// may make no step. The entry has the kind `ENDED`, which release 14 reads and ignores.
///
/// A loop without that entry follows its steps. For example, the journal continues with the steps "south" and "east". The items north, east, west and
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

  /// {@return the items of the loop that begins at the current place}
  static <T> List<T> of(SortedMap<String, T> items, CallRecorder calls) {
    if (items.size() > 1) {
      Call loop = loopAt(calls.replay.made(), items.keySet());
      if (calls.context.inbox().end(loop.name()).isEmpty()) {
        if (!calls.replay.isAtNewPlace()) {
          return asInJournal(items, calls.replay.callsAhead());
        }
        calls.context.add(new Entry(loop, Encoded.SORTED).at(calls.time.now()));
      }
    }
    return List.copyOf(items.values());
  }

  /// A loop has its place and its names, and no number, because a deploy may add `inOrder` to an earlier one.
  private static Call loopAt(int place, Set<String> names) {
    var all = new Call(Kind.ENDED, String.join("\n", names));
    return new Call(Kind.ENDED, "inOrder " + Call.key("", all, place));
  }

  /// @param ahead the calls of the journal, from the place of the loop on
  private static <T> List<T> asInJournal(SortedMap<String, T> items, Stream<Call> ahead) {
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
