package dev.talma.workflow.internal.decide;

import dev.talma.workflow.internal.model.Cancels;
import dev.talma.workflow.internal.model.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// What the decisions know of the current run of the function.
final class CurrentRunState {
  /// What the runner has not been told yet.
  private final List<Entry> arrivals = new ArrayList<>();

  private Cancels known = Cancels.NONE;

  /// Whether the function waits, and has kept its thread.
  boolean isWaiting;

  /// Whether the runner may have missed the offer of a permit, or the news of a cancelled child.
  boolean hasOffer;

  /// Whether an operator has asked for a retry while this run had not reached its wait.
  boolean hasRetry;

  /// Whether the function was stuck when this run began, and has stored nothing since.
  boolean isStillStuck;

  void arrived(Entry entry) {
    arrivals.add(entry);
  }

  boolean hasArrivals() {
    return !arrivals.isEmpty();
  }

  boolean hasArrival(Predicate<Entry> matches) {
    return arrivals.stream().anyMatch(matches);
  }

  boolean knows(Cancels cancels) {
    return known.covers(cancels);
  }

  /// {@return the action that lets the function go on}
  MachineAction go(Cancels cancels) {
    isWaiting = false;
    known = cancels;
    var go = new MachineAction.Go(MachineEvent.FUNCTION, List.copyOf(arrivals), cancels);
    arrivals.clear();
    return go;
  }
}
