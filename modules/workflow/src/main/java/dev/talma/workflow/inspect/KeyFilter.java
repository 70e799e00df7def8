package dev.talma.workflow.inspect;

import dev.talma.admin.InputIndexes;
import dev.talma.admin.InputIndexes.Match;
import dev.talma.admin.InputIndexes.Period;
import dev.talma.admin.InputIndexes.Selection;
import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.spi.PlainText;
import dev.talma.workflow.inspect.NewestFirst.Place;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The part of a [WorkflowFilter] that follows the [indexes over the inputs][InputIndexes].
public final class KeyFilter {
  private KeyFilter() {}

  /// {@return the indexes of a store}
  ///
  /// @throws IllegalStateException if it is a custom store without them
  @SuppressWarnings("exports") // only this module calls it
  public static InputIndexes indexesOf(StoreAdmin store) {
    return InputIndexes.of(store)
        .orElseThrow(() ->
            new IllegalStateException(
                "This store cannot find workflows by key. Use a store of Talma, or return its admin() from the store that wraps it"));
  }

  /// {@return the names of the indexes by which a tool can filter a type}
  public static Set<String> indexNames(StoreAdmin store, String type) {
    return InputIndexes.of(store).map(it -> it.filled(type)).orElse(Set.of());
  }

  /// {@return the keys of a workflow, each as `index=key`}
  public static List<String> keysOf(StoreAdmin store, ActorId workflow) {
    return InputIndexes.of(store).map(it -> it.pairsOf(workflow)).orElse(List.of());
  }

  /// {@return those types that have all indexes of a filter}
  ///
  /// @throws IllegalArgumentException if there is none, because a mistyped index must not look like no match
  static List<String> typesWith(StoreAdmin store, List<String> types, List<String> keys) {
    if (keys.isEmpty()) {
      return types;
    }
    List<String> wanted = keys.stream().map(it -> it.split(InputIndexes.SEPARATOR, 2)[0]).toList();
    Map<String, Set<String>> known = new TreeMap<>();
    types.forEach(type -> known.put(type, indexesOf(store).filled(type)));
    List<String> found =
        types.stream().filter(it -> known.getOrDefault(it, Set.of()).containsAll(wanted)).toList();
    if (found.isEmpty() && !types.isEmpty()) {
      throw new IllegalArgumentException(
          PlainText.of(
              "No selected workflow type has the indexes %s, or they are still being filled. The filled indexes: %s"
                  .formatted(wanted, known)));
    }
    return found;
  }

  static Selection selection(StoreAdmin store, WorkflowFilter filter, String type) {
    return new Selection(
        type,
        filter.keys(),
        filter.phase().map(Set::of).orElse(Set.of()),
        filter.prefix(store),
        new Period(filter.since().orElse(Instant.MIN), filter.before().orElse(Instant.MAX)));
  }

  /// {@return the next matches of one type, the newest start first} In a list of several types,
  /// workflows with the same start are sorted by type.
  @SuppressWarnings("exports") // only this module calls it
  public static List<Match> newest(
      StoreAdmin store, Selection selection, Period started, Optional<Place> after, int limit) {
    Instant before = started.before();
    String below = "";
    if (after.isPresent() && after.get().changed().isBefore(before)) {
      Place last = after.get();
      int byType = selection.type().compareTo(last.actor().type());
      before = last.changed().plusMillis(byType > 0 ? 1 : 0);
      below = byType == 0 ? last.actor().name() : "";
    }
    return indexesOf(store).newest(selection, new Period(started.since(), before), below, limit);
  }
}
