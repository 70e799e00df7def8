package dev.talma.codec.format.json;

import dev.talma.codec.format.json.RecordLocations.Location;
import dev.talma.codec.format.types.LocalRecord;
import dev.talma.spi.PlainText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds for each record of a new state its *predecessor* in the former state, and gives it the
/// unknown fields of that predecessor. The predecessor is the first of these:
///
/// 1. the same object, wherever it was;
/// 2. outside of lists and sets: the record of the same class in the same field, or under the same
///    map key;
/// 3. in a list or a set: an equal element of the same collection.
///
/// A former record without a successor was deleted, and a record without a predecessor is new. If
/// both happen to one class or in one place, the record may also have been changed. Then the fate
/// of its unknown fields is ambiguous.
final class UnknownFieldCarryOver {
  private final List<Location> former;
  private final List<Location> next;
  private final IdentityHashMap<Object, List<Location>> byObject = new IdentityHashMap<>();
  private final Map<Place, List<Location>> byPlace = new HashMap<>();
  private final Map<Location, Location> predecessors = new HashMap<>();
  private final Set<Location> succeeded = new HashSet<>();

  /// How many new records have taken their predecessor from a list of candidates.
  private final IdentityHashMap<List<Location>, Integer> uses = new IdentityHashMap<>();

  /// A field, a map key or a collection within a record of the former state.
  private record Place(@Nullable Location outer, List<String> path) {}

  /// The former elements of a collection that equal one value.
  private record Element(Place place, Object value) {}

  UnknownFieldCarryOver(List<Location> former, List<Location> next) {
    this.former = former;
    this.next = next;
    for (Location location : former) {
      byObject.computeIfAbsent(location.value, _ -> new ArrayList<>()).add(location);
      byPlace
          .computeIfAbsent(new Place(location.outer, location.path), _ -> new ArrayList<>())
          .add(location);
    }
  }

  /// Sets the unknown fields of the new records. {@return why that is ambiguous; null if it is not}
  @Nullable String handOver() {
    Set<Object> kept = Collections.newSetFromMap(new IdentityHashMap<>());
    next.forEach(location -> kept.add(location.value));
    Map<Element, List<Location>> rebuilt = new HashMap<>();
    for (Location location : former) {
      if (location.isElement && !kept.contains(location.value)) {
        Element element = new Element(new Place(location.outer, location.path), location.value);
        rebuilt.computeIfAbsent(element, _ -> new ArrayList<>()).add(location);
      }
    }
    Set<LocalRecord> newClasses = new HashSet<>();
    Set<Place> newPlaces = new HashSet<>();
    for (Location location : next) {
      Place place = place(location);
      List<Location> here = place == null ? List.of() : byPlace.getOrDefault(place, List.of());
      List<Location> candidates = byObject.get(location.value);
      if (candidates != null) {
        if (candidates.size() > 1
            && !location.isElement
            && here.size() == 1
            && here.getFirst().value == location.value) {
          candidates = here;
        }
      } else if (location.isElement) {
        candidates =
            place == null
                ? List.of()
                : rebuilt.getOrDefault(new Element(place, location.value), List.of());
      } else {
        candidates = here.stream().filter(it -> it.record == location.record).toList();
        if (candidates.stream().anyMatch(it -> kept.contains(it.value) && !it.unknown.isEmpty())) {
          return ambiguity(candidates); // the former record lives on elsewhere
        }
      }
      if (candidates.isEmpty()) {
        newClasses.add(location.record);
        if (place != null) {
          newPlaces.add(place);
        }
      } else if (!inherit(location, candidates)) {
        return ambiguity(candidates);
      } else if (location.outer != null && !location.value.equals(candidates.getFirst().value)) {
        newClasses.add(location.record); // it may also stem from a record that seems to be deleted
      }
    }
    for (Location location : former) {
      if (!location.unknown.isEmpty()
          && !succeeded.contains(location)
          && (newClasses.contains(location.record)
              || newPlaces.contains(new Place(location.outer, location.path)))) {
        return ambiguity(location.record, location.unknown);
      }
    }
    return null;
  }

  /// {@return the place in the former state that a new record has; null if its outer record is new}
  private @Nullable Place place(Location location) {
    Location outer = location.outer == null ? null : predecessors.get(location.outer);
    return location.outer != null && outer == null ? null : new Place(outer, location.path);
  }

  /// Makes one of the candidates the predecessor. {@return false if the choice matters}
  private boolean inherit(Location location, List<Location> candidates) {
    int used = uses.merge(candidates, 1, Integer::sum) - 1;
    Map<String, JsonNode> unknown = candidates.getFirst().unknown;
    if (used == 0 && !candidates.stream().allMatch(each -> each.unknown.equals(unknown))) {
      return false;
    }
    Location predecessor = candidates.get(Math.min(used, candidates.size() - 1));
    boolean isCopy = used >= candidates.size();
    boolean isSame = predecessor.value == location.value;
    // An object of the program may be a constant, which a second place uses for its own reasons.
    if (isCopy && !predecessor.unknown.isEmpty() && (predecessor.hasInherited || !isSame)) {
      return false;
    }
    location.unknown = predecessor.unknown;
    location.hasInherited = predecessor.hasInherited || !isSame;
    predecessors.put(location, predecessor);
    succeeded.add(predecessor);
    return true;
  }

  private static String ambiguity(List<Location> candidates) {
    Location location =
        candidates.stream().filter(it -> !it.unknown.isEmpty()).findFirst().orElseThrow();
    return ambiguity(location.record, location.unknown);
  }

  static String ambiguity(LocalRecord record, Map<String, JsonNode> unknown) {
    return ("The stored state has the field %s, which %s lacks, and it is not clear which record of"
            + " the new state should keep it. Run the classes that have this field; or, to erase"
            + " its values, name it in @Removed")
        .formatted(PlainText.of(String.join(", ", unknown.keySet())), record.name);
  }
}
