package dev.talma.workflow.internal.run;

import dev.talma.spi.PlainText;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The undos that the pivots of one execution have dropped. For example, an order is charged, passes
/// its pivot, and fails at the shipping. An operator then has to learn that the charge remains.
///
/// *Threading*: the runner.
final class DroppedUndos {
  private static final int MAX_NAMES = 10;

  private final SortedMap<Integer, Undos.Registered> byPlace = new TreeMap<>();

  /// Adds the undos that were registered up to the place of a pivot.
  void add(Collection<Undos.Registered> undos, int pivot) {
    for (Undos.Registered undo : undos) {
      if (undo.place() <= pivot && !undo.isQuestion()) {
        byPlace.put(undo.place(), undo);
      }
    }
  }

  /// Called when an undo runs. A parallel step that fails after the pivot is still compensated.
  void remove(int place) {
    byPlace.remove(place);
  }

  /// {@return the note for an operator; the empty text if no needed undo was dropped}
  String inWords() {
    List<String> names =
        byPlace.values().stream()
            .filter(it -> it.isNeeded().getAsBoolean())
            .map(Undos.Registered::name)
            .distinct()
            .toList();
    String rest = names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "";
    return names.isEmpty()
        ? ""
        : names.stream()
            .limit(MAX_NAMES)
            .map(it -> "\"" + PlainText.of(it) + "\"")
            .collect(
                Collectors.joining(", ", "the steps before the pivot were not undone: ", rest));
  }
}
