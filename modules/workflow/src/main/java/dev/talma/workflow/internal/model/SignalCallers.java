package dev.talma.workflow.internal.model;

import dev.talma.plumbing.RetriedCaller;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Which retried work has delivered the latest signals. For example, a step fetches a rate, delivers
/// it under its key, and fails. Its next attempt delivers another rate, and that is a repetition.
///
/// @param first the place in the journal from which the list is complete
/// @param retried the signals from retried work, the oldest first
public record SignalCallers(int first, List<Signal> retried) {
  private static final int MAX_KEPT = 20;

  /// A signal from retried work.
  ///
  /// @param place that of the signal in the journal, from 0
  /// @param caller the name of the [RetriedCaller]
  public record Signal(int place, String caller) {}

  public SignalCallers {
    retried = List.copyOf(retried);
  }

  /// {@return these callers, with that of a new signal}
  ///
  /// @param caller empty if the sender has not said it
  public SignalCallers plus(int place, Optional<String> caller) {
    if (caller.isEmpty()) {
      return new SignalCallers(place + 1, List.of());
    }
    if (caller.get().equals(RetriedCaller.NONE)) {
      return this;
    }
    List<Signal> more = new ArrayList<>(retried);
    more.add(new Signal(place, caller.get()));
    return new SignalCallers(more.size() > MAX_KEPT ? more.removeFirst().place + 1 : first, more);
  }

  /// {@return the caller of a signal; empty if that is not known}
  public Optional<String> at(int place) {
    return retried.stream()
        .filter(it -> it.place == place)
        .map(Signal::caller)
        .findFirst()
        .or(() -> Optional.of(RetriedCaller.NONE).filter(_ -> place >= first));
  }
}
