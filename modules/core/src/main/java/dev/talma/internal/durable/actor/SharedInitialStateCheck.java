package dev.talma.internal.durable.actor;

import dev.talma.durable.ActorId;
import dev.talma.durable.Translator;
import dev.talma.spi.PlainText;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Finds durable types whose actors all begin with one object, and change it in place. These actors
/// would see each other's data.
///
/// *Threading*: any thread.
public final class SharedInitialStateCheck {
  /// The first initial state of each type; empty if the type makes a new one for each actor. Also
  /// empty if a constructor or converter makes each copy differ, because no change shows then.
  private final Map<String, Optional<Translator.Snapshot>> firsts = new ConcurrentHashMap<>();

  /// Called when an actor without a stored state begins.
  void check(ActorId actor, Translator.Snapshot initial) {
    Optional<Translator.Snapshot> first =
        firsts.computeIfAbsent(
            actor.type(), _ -> Optional.of(initial).filter(it -> !it.hasChanged()));
    if (first.isEmpty()) {
      return;
    }
    if (first.get().state() != initial.state()) {
      firsts.put(actor.type(), Optional.empty());
    } else if (first.get().hasChanged()) {
      throw new IllegalStateException(
          PlainText.of(actor.toString())
              + " cannot start: its initial state is a shared object, which an actor has changed in place. Make a new state for each actor");
    }
  }
}
