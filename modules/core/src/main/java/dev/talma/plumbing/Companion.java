package dev.talma.plumbing;

import dev.talma.durable.Journal;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.Storage;
import dev.talma.durable.ValueType;
import dev.talma.internal.stored.SystemStorage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// The one object that a system keeps for a [type][HiddenOptions#withCompanion] of durable
/// actors. A library uses it for work that belongs to no single actor. Workflows keep their queue
/// and their running steps in it.
///
/// *Threading*: the system calls the methods on background threads.
public interface Companion {
  /// {@return the companion that a system keeps for a type}
  ///
  /// @param storage the storage of the system
  /// @param type the name of the type
  /// @throws IllegalStateException if the system knows no such type with a companion
  static Companion of(Storage storage, String type) {
    return ((SystemStorage) storage).companion(type);
  }

  /// Looks for work in the store. Called at the start, after the members of a cluster have changed,
  /// and every 5 s. The call may block.
  ///
  /// @param hasNewActors whether actors may belong to this system that did not at the last call
  void search(boolean hasNewActors);

  /// {@return how long the running work may take at a shutdown}
  Duration stopTimeout();

  /// Lets the running work finish, and begins no other work. `close()` waits for that before it
  /// stops any actor. In a cluster, the actors move to other nodes meanwhile. The call must not block.
  ///
  /// @param timeout the [#stopTimeout()], or the part of a [shutdown
  ///   timeout][dev.talma.SystemSettings#withShutdownTimeout] that the program has set
  /// @return completes when no work runs; at the latest after the timeout
  CompletableFuture<?> drain(Duration timeout);

  /// {@return how long an actor stays after it has [marked its end][Journal#markEnded]} The default
  /// is empty: forever.
  default Optional<Duration> retention() {
    return Optional.empty();
  }

  /// {@return why an actor must not be erased now; empty if it may, as by default} The call may block.
  ///
  /// @param name the name of the actor
  /// @param isOverride whether the caller accepts the loss of work that cannot be resumed
  default Optional<String> obstacleToErasure(String name, boolean isOverride) {
    return Optional.empty();
  }

  /// Called when this system has erased an actor of the type. The call must not block. By default,
  /// it does nothing.
  default void erased() {}

  /// {@return whether a rehearsal has to read the journal of an actor} The default is false.
  ///
  /// @param state the stored state of the actor
  default boolean needsJournal(Object state) {
    return false;
  }

  /// Checks that the current code can resume a stored actor. Has no effect, and runs in the
  /// calling thread. By default, it does nothing.
  ///
  /// @param name the name of the actor
  /// @param state its state
  /// @param journal the journal that belongs to this state; may be empty unless [#needsJournal]
  /// @throws Exception the failure that the actor would have
  default void rehearse(String name, Object state, List<JournalEntry> journal) throws Exception {}

  /// {@return the types of the single values that the actors will read or write, by the names under
  /// which they are stored} A rehearsal compares each with its stored schemas. By default, none.
  ///
  /// @param stored the names for which [Storage#codec] has stored a schema
  default Map<String, ValueType<?>> valueTypes(Set<String> stored) {
    return Map.of();
  }

  /// As [#rehearse], for a stored message that carries encoded values.
  ///
  /// @param message a message to an actor of the type
  default void rehearseMessage(Object message) {}
}
