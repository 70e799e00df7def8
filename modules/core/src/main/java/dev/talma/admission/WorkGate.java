package dev.talma.admission;

import dev.talma.ActorSystem;
import dev.talma.durable.Storage;
import dev.talma.internal.stored.SystemStorage;
import dev.talma.internal.support.TimeoutCauseFinder;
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
    return ((SystemStorage) Storage.of(system)).workGate(type);
  }

  /// Runs a task when the changes of the calling durable actor are stored, or are lost.
  ///
  /// @param task it must not wait
  static void afterCommit(Runnable task) {
    SystemStorage.afterCommit(task);
  }

  /// {@return whether a failure was caused by a timeout with [dev.talma.AskTimeoutException#isOverload()]}
  ///
  /// @param thrown the exception of an attempt
  static boolean isOverload(Throwable thrown) {
    return TimeoutCauseFinder.isOverload(thrown);
  }

  /// {@return the retry lanes of the type}
  RetryGate retries();

  /// Waits until the code of an item may run. An interrupt does not end the wait.
  ///
  /// @param item the item
  /// @return its permit; empty if the item is [gone][Demand#GONE], or has to make way for a request
  /// @throws IllegalStateException if the item has ended the process too often, and must not run
  Optional<AdmissionPermit> enter(Item item);

  /// {@return whether a further function of a workflow fits into the memory}
  ///
  /// @param runs how many functions of the type have begun, and do not wait
  boolean hasRoomBeside(int runs);

  /// Called when a function of a workflow has found no room.
  ///
  /// @param queue where the functions of the type wait
  void queued(FunctionQueue queue);

  /// Tells how much memory the data of one actor take.
  ///
  /// @param bytes about how many bytes
  void loaded(long bytes);

  /// Clears an item of the suspicion that it ends the process, because it has made progress.
  ///
  /// @param name the name of its actor
  /// @param id see [Item#id()]
  void progressed(String name, String id);

  /// Called for the retry of an operator. Lets the items of an actor run that have ended the process
  /// too often, or wait for their lane.
  ///
  /// @param name the name of the actor
  void forgive(String name);

  /// The functions of a workflow type that wait for room, as an operator sees them.
  interface FunctionQueue {
    /// {@return how many functions have room}
    int running();

    /// {@return how many functions are known to wait}
    int waiting();
  }

  /// A stored message, a reminder, or an attempt of a workflow's step.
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

    /// {@return whether its actor takes the item in the middle of another message} No bound holds
    /// such an item back, because the other message may hold a permit.
    default boolean isNested() {
      return false;
    }

    /// {@return whether an actor's request waits behind a stored message} That actor may have sent both,
    /// so the request must not go first. Any thread calls this.
    default boolean mustPrecedeRequest() {
      return false;
    }

    /// {@return whether a request waits behind the item, and can go first} Any thread calls this.
    default boolean blocksRequest() {
      return false;
    }

    /// {@return the position of the item among the waiting ones} An item that has made way for a
    /// request keeps the position of its first arrival.
    ///
    /// @param last the position for a new item; positive
    default long position(long last) {
      return last;
    }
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
    /// A caller waits for the result. The item gets the next permit.
    RESULT,
    /// The request of a caller waits behind the item, which runs at once.
    REQUEST,
    /// An actor waits, which may hold a permit itself. Nothing holds the item back.
    ACTOR,
    /// The item must not run any more, because its actor ends.
    GONE
  }

  /// The permit of an item to run, from the concurrency limiter of its type.
  interface AdmissionPermit {
    /// {@return whether the store has a mark that counts this attempt if the process ends}
    boolean isMarked();

    /// Releases the permit, but keeps the crash marker: storing the result can end the process,
    /// too.
    void leave();

    /// Releases the permit, and deletes the crash marker. Further calls do nothing.
    void end();
  }
}
