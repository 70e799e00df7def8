package dev.talma.schedules.control;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// A graph with an edge from each outer lock to each lock that was taken inside of it.
final class LockGraph<L> {
  /// For each outer lock and each inner lock, where the pair was first seen.
  private final Map<L, Map<L, String>> edges = new LinkedHashMap<>();

  /// {@return whether the edge is new, and closes a cycle}
  boolean add(L outer, L inner, Supplier<String> place) {
    Map<L, String> inside = edges.computeIfAbsent(outer, _ -> new LinkedHashMap<>());
    if (outer.equals(inner) || inside.containsKey(inner)) {
      return false;
    }
    inside.put(inner, place.get());
    return leads(inner, outer, new HashSet<>());
  }

  void clear() {
    edges.clear();
  }

  /// {@return a line for each edge, or only for those that are part of a cycle}
  List<String> describe(boolean onlyCycles) {
    List<String> lines = new ArrayList<>();
    for (var outer : edges.entrySet()) {
      for (var inner : outer.getValue().entrySet()) {
        if (!onlyCycles || leads(inner.getKey(), outer.getKey(), new HashSet<>())) {
          lines.add(outer.getKey() + " -> " + inner.getKey() + " at " + inner.getValue());
        }
      }
    }
    return lines.stream().sorted().toList();
  }

  private boolean leads(L from, L to, Set<L> seen) {
    return from.equals(to)
        || (seen.add(from)
            && edges.getOrDefault(from, Map.of()).keySet().stream()
                .anyMatch(next -> leads(next, to, seen)));
  }
}
