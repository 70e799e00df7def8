package dev.talma.codec.format.json;

import dev.talma.codec.format.json.RecordLocations.Site;
import dev.talma.codec.format.types.LocalRecord;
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
final class RecordPredecessors {
  private final List<Site> former;
  private final List<Site> next;
  private final IdentityHashMap<Object, List<Site>> byObject = new IdentityHashMap<>();
  private final Map<Place, List<Site>> byPlace = new HashMap<>();
  private final Map<Site, Site> predecessors = new HashMap<>();
  private final Set<Site> succeeded = new HashSet<>();

  /// How many new records have taken their predecessor from a list of candidates.
  private final IdentityHashMap<List<Site>, Integer> uses = new IdentityHashMap<>();

  /// A field, a map key or a collection within a record of the former state.
  private record Place(@Nullable Site outer, List<String> path) {}

  /// The former elements of a collection that equal one value.
  private record Element(Place place, Object value) {}

  RecordPredecessors(List<Site> former, List<Site> next) {
    this.former = former;
    this.next = next;
    for (Site site : former) {
      byObject.computeIfAbsent(site.value, _ -> new ArrayList<>()).add(site);
      byPlace.computeIfAbsent(new Place(site.outer, site.path), _ -> new ArrayList<>()).add(site);
    }
  }

  /// Sets the unknown fields of the new records. {@return why that is ambiguous; null if it is not}
  @Nullable String handOver() {
    Set<Object> kept = Collections.newSetFromMap(new IdentityHashMap<>());
    next.forEach(site -> kept.add(site.value));
    Map<Element, List<Site>> rebuilt = new HashMap<>();
    for (Site site : former) {
      if (site.isElement && !kept.contains(site.value)) {
        Element element = new Element(new Place(site.outer, site.path), site.value);
        rebuilt.computeIfAbsent(element, _ -> new ArrayList<>()).add(site);
      }
    }
    Set<LocalRecord> newClasses = new HashSet<>();
    Set<Place> newPlaces = new HashSet<>();
    for (Site site : next) {
      Place place = place(site);
      List<Site> here = place == null ? List.of() : byPlace.getOrDefault(place, List.of());
      List<Site> candidates = byObject.get(site.value);
      if (candidates != null) {
        if (candidates.size() > 1
            && !site.isElement
            && here.size() == 1
            && here.getFirst().value == site.value) {
          candidates = here;
        }
      } else if (site.isElement) {
        candidates =
            place == null
                ? List.of()
                : rebuilt.getOrDefault(new Element(place, site.value), List.of());
      } else {
        candidates = here.stream().filter(it -> it.record == site.record).toList();
        if (candidates.stream().anyMatch(it -> kept.contains(it.value) && !it.unknown.isEmpty())) {
          return ambiguity(candidates); // the former record lives on elsewhere
        }
      }
      if (candidates.isEmpty()) {
        newClasses.add(site.record);
        if (place != null) {
          newPlaces.add(place);
        }
      } else if (!inherit(site, candidates)) {
        return ambiguity(candidates);
      } else if (site.outer != null && !site.value.equals(candidates.getFirst().value)) {
        newClasses.add(site.record); // it may also stem from a record that seems to be deleted
      }
    }
    for (Site site : former) {
      if (!site.unknown.isEmpty()
          && !succeeded.contains(site)
          && (newClasses.contains(site.record)
              || newPlaces.contains(new Place(site.outer, site.path)))) {
        return ambiguity(site.record, site.unknown);
      }
    }
    return null;
  }

  /// {@return the place in the former state that a new record has; null if its outer record is new}
  private @Nullable Place place(Site site) {
    Site outer = site.outer == null ? null : predecessors.get(site.outer);
    return site.outer != null && outer == null ? null : new Place(outer, site.path);
  }

  /// Makes one of the candidates the predecessor. {@return false if the choice matters}
  private boolean inherit(Site site, List<Site> candidates) {
    int used = uses.merge(candidates, 1, Integer::sum) - 1;
    Map<String, JsonNode> unknown = candidates.getFirst().unknown;
    if (used == 0 && !candidates.stream().allMatch(each -> each.unknown.equals(unknown))) {
      return false;
    }
    Site predecessor = candidates.get(Math.min(used, candidates.size() - 1));
    boolean isCopy = used >= candidates.size();
    boolean isSame = predecessor.value == site.value;
    // An object of the program may be a constant, which a second place uses for its own reasons.
    if (isCopy && !predecessor.unknown.isEmpty() && (predecessor.hasInherited || !isSame)) {
      return false;
    }
    site.unknown = predecessor.unknown;
    site.hasInherited = predecessor.hasInherited || !isSame;
    predecessors.put(site, predecessor);
    succeeded.add(predecessor);
    return true;
  }

  private static String ambiguity(List<Site> candidates) {
    Site site = candidates.stream().filter(it -> !it.unknown.isEmpty()).findFirst().orElseThrow();
    return ambiguity(site.record, site.unknown);
  }

  static String ambiguity(LocalRecord record, Map<String, JsonNode> unknown) {
    return ("The stored state has the field %s, which %s lacks, and it is not clear which record of"
            + " the new state should keep it. Run the classes that have this field; or, to erase"
            + " its values, name it in @Removed")
        .formatted(String.join(", ", unknown.keySet()), record.name);
  }
}
