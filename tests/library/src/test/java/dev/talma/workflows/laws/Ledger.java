package dev.talma.workflows.laws;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The effects at a service that honours keys. It blocks an attempt that began before its undo and
/// arrives after it, and an undo also takes back what rests on the undone effect.
///
/// *Threading*: any thread.
final class Ledger {
  /// The answer of a call that had no effect.
  static final int BLOCKED = -1;

  /// Names a step in all runs and forks of a workflow.
  record Place(String workflow, String step) {
    @Override
    public String toString() {
      return step + " of " + workflow;
    }
  }

  /// @param base the effect on which this one rests
  private record Effect(Place place, Optional<Integer> base) {}

  private final List<Effect> effects = new ArrayList<>();
  private final Set<Integer> standing = new HashSet<>();
  private final Map<String, Integer> answers = new HashMap<>();
  private final Map<Place, Integer> undos = new HashMap<>();
  private final Set<String> undoKeys = new HashSet<>();

  /// {@return how often a step was undone} An attempt reads this when it begins.
  synchronized int undos(Place place) {
    return undos.getOrDefault(place, 0);
  }

  synchronized boolean knows(String key) {
    return answers.containsKey(key);
  }

  /// {@return the number of the effect}
  synchronized int apply(String key, Place place, Optional<Integer> base, int undosAtBegin) {
    if (knows(key)) {
      return answers.get(key);
    }
    if (undosAtBegin != undos(place) || base.filter(it -> !stands(it)).isPresent()) {
      return BLOCKED;
    }
    answers.put(key, effects.size());
    standing.add(effects.size());
    effects.add(new Effect(place, base));
    return effects.size() - 1;
  }

  synchronized void undo(String key, Place place) {
    if (undoKeys.add(key)) {
      undos.merge(place, 1, Integer::sum);
      standing.removeIf(it -> effects.get(it).place.equals(place));
      Set<Integer> bases = Set.copyOf(standing);
      standing.removeIf(it -> !effects.get(it).base.map(bases::contains).orElse(true));
    }
  }

  synchronized boolean stands(int effect) {
    return standing.contains(effect);
  }

  synchronized long standingAt(Place place) {
    return standing.stream().filter(it -> effects.get(it).place.equals(place)).count();
  }
}
