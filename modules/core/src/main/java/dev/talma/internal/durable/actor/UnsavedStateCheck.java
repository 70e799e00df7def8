package dev.talma.internal.durable.actor;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.internal.durable.io.DurabilityLogging;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Finds durable types whose actors keep their state in local variables, and so store nothing.
///
/// *Threading*: any thread.
public final class UnsavedStateCheck {
  private final DurabilityLogging log;

  /// The types that need no warning: they have a stored state, or have got their warning.
  private final Set<String> settled = ConcurrentHashMap.newKeySet();

  private final Set<String> reading = ConcurrentHashMap.newKeySet();

  public UnsavedStateCheck(DurabilityLogging log) {
    this.log = log;
  }

  /// Called when an actor calls `saved`.
  void reads(ActorType<?> type) {
    reading.add(type.name());
  }

  /// Called when an actor saves or loads a state, or a behaviour keeps its state.
  void saves(ActorType<?> type) {
    if (!settled.contains(type.name())) {
      settled.add(type.name());
    }
  }

  /// Called when an actor without a behaviour has handled messages. An actor that has called
  /// `saved` may just have had no change yet, so it is reported only at its end.
  public void handled(ActorId actor, ActorType<?> type, boolean hasEnded) {
    if (!settled.contains(type.name())
        && !type.hasConstantInitialState()
        && type.rows().isEmpty()
        && (hasEnded || !reading.contains(type.name()))
        && settled.add(type.name())) {
      log.neverSaved(actor);
    }
  }
}
