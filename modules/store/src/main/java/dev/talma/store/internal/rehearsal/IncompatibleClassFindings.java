package dev.talma.store.internal.rehearsal;

import dev.talma.durable.ActorId;
import dev.talma.store.RehearsalReport.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The findings of a rehearsal for refused changes of classes. One change is one finding, however
/// many kinds of values it breaks. Only a further type with broken values of its own gets a further
/// finding, because a finding names one type.
final class IncompatibleClassFindings {
  /// @param type the type whose stored schema refuses the change
  /// @param reason what has changed, without that type
  record Change(String type, String reason) {}

  private static final class Refused {
    private final String kind;
    private final String cause;
    private final Set<String> others = new LinkedHashSet<>();
    private final Set<String> examples = new LinkedHashSet<>();
    private long values;
    private boolean hasStoppedReplay;

    Refused(String kind, String cause) {
      this.kind = kind;
      this.cause = RehearsalFindings.cut(cause);
    }
  }

  private final Map<Change, Refused> refused = new LinkedHashMap<>();

  /// @param actor has an empty name if the classes of the type were just compared
  void add(Change change, String kind, ActorId actor, String cause) {
    Refused known = refused.computeIfAbsent(change, _ -> new Refused(kind, cause));
    known.hasStoppedReplay |= kind.equals(RehearsalChecks.WORKFLOWS);
    if (!actor.type().equals(change.type)) { // a workflow that asks an actor of that type
      known.others.add(actor.type());
    } else if (!actor.name().isEmpty()) {
      known.values++;
      if (known.examples.size() < RehearsalFindings.EXAMPLES) {
        known.examples.add(actor.name());
      }
    }
  }

  Stream<Finding> findings() {
    Map<String, Set<String>> othersByReason = new HashMap<>();
    Map<Change, Set<String>> shown = new LinkedHashMap<>();
    List<Map.Entry<Change, Refused>> all = new ArrayList<>(refused.entrySet());
    all.sort(Comparator.comparing(it -> it.getValue().values == 0));
    for (var each : all) {
      Change change = each.getKey();
      Set<String> others = new LinkedHashSet<>(each.getValue().others);
      Set<String> first = othersByReason.putIfAbsent(change.reason, others);
      if (first != null && each.getValue().values == 0) {
        first.add(change.type);
        first.addAll(others);
      } else {
        shown.put(change, others);
      }
    }
    return all.stream()
        .filter(it -> shown.containsKey(it.getKey()))
        .map(it ->
            finding(it.getKey().type, it.getValue(), shown.getOrDefault(it.getKey(), Set.of())));
  }

  private static Finding finding(String type, Refused it, Set<String> others) {
    return new Finding(
        true,
        type,
        it.kind,
        Math.max(1, it.values),
        List.copyOf(it.examples),
        others.isEmpty()
            ? it.cause
            : it.cause + ". The same change breaks " + String.join(", ", others),
        RehearsalFindings.Sort.CLASSES.remedy
            + (it.hasStoppedReplay
                ? ". Then rehearse again, because replays have stopped at these classes"
                : ""));
  }
}
