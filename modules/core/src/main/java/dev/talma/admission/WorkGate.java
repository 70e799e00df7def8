package dev.talma.admission;

import dev.talma.ActorSystem;
import dev.talma.durable.Storage;
import dev.talma.internal.SystemStorage;
import java.util.Optional;

/// Lets the stored work of one type run, as far as the system has room for it.
///
/// *Threading*: any thread.
public interface WorkGate {
  /// {@return the gate of a type}
  ///
  /// @param system a system with a store
  /// @param type the name of the type
  static WorkGate of(ActorSystem system, String type) {
    return ((SystemStorage) Storage.of(system)).gate(type);
  }

  /// Waits until the code of an item may run. An interrupt does not end the wait.
  ///
  /// @param item the item
  /// @return its turn; empty if the item is [gone][Demand#GONE]
  /// @throws IllegalStateException if the item has ended the process too often, and must not run
  Optional<Turn> enter(Item item);

  /// {@return whether a further function of a workflow fits into the memory}
  ///
  /// @param runs how many functions of the type have begun, and do not wait
  boolean hasRoomBeside(int runs);

  /// Tells how much memory the data of one actor take.
  ///
  /// @param bytes about how many bytes
  void loaded(long bytes);

  /// Lets the items of an actor run again that have ended the process too often.
  ///
  /// @param name the name of the actor
  void forgive(String name);

  /// A stored message, a reminder, or an attempt of a step.
  interface Item {
    /// {@return the name of its actor}
    String name();

    /// {@return a text that is the same if the item comes again after a crash}
    String id();

    /// {@return a text that is the same for items with the same code}
    String kind();

    /// {@return what is known about earlier attempts}
    Past past();

    /// {@return who waits for the item now} Any thread calls this.
    Demand demand();
  }

  /// Whether an item may have ended a process.
  enum Past {
    /// No other process has had the item.
    NEW,
    /// The item has not been interrupted lately, but may have been set aside.
    RESTED,
    /// An earlier process may have begun the item.
    OLD,
    /// The item has been interrupted several times in a row.
    INTERRUPTED
  }

  /// Who waits for an item.
  enum Demand {
    /// Nobody waits.
    NONE,
    /// A caller waits for the result. The item gets the next turn.
    RESULT,
    /// The request of a caller waits behind the item, which runs at once.
    REQUEST,
    /// An actor waits, which may have a turn itself. Nothing holds the item back.
    ACTOR,
    /// The item must not run any more, because its actor ends.
    GONE
  }

  /// The right of an item to run. Only the first call that ends it counts.
  interface Turn {
    /// Called when the code has succeeded.
    void succeeded();

    /// Called when the code has failed.
    ///
    /// @param thrown its exception
    /// @return whether it has only timed out in a queue, so that the attempt does not count
    boolean failed(Throwable thrown);

    /// Ends the turn without an outcome.
    void end();
  }
}
