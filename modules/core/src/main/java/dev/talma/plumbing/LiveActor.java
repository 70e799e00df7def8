package dev.talma.plumbing;

import dev.talma.ActorSystem;
import dev.talma.Supervision;
import dev.talma.internal.ActorInspector;
import dev.talma.observation.ActorSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// One actor or scope of the tree, for the observer. Unlike an [ActorSnapshot], it copies nothing: each
/// method reads the running actor. No method runs code of the program, or takes one of its locks.
///
/// Two objects are equal if they show the same actor. The successor of a named actor is another actor.
///
/// *Threading*: any thread.
public interface LiveActor extends ActorInspection {

  /// {@return the actor or scope at a path; for `/`, the top of the system}
  ///
  /// @throws IllegalArgumentException if the path does not begin with a slash
  static Optional<LiveActor> find(ActorSystem system, String path) {
    return ActorInspector.find(system, path);
  }

  /// Visits all actors and scopes below this one, each before its children. An actor that lives during the
  /// whole walk is visited exactly once. The walk needs no memory for each actor.
  ///
  /// @param visitor returns whether to visit the children, too
  void walk(Predicate<LiveActor> visitor);

  /// {@return as [ActorSnapshot#path()]}
  String path();

  /// Whether the name of this actor, with its type, begins with a string. This builds no path.
  boolean hasNamePrefix(String prefix);

  /// {@return as [ActorSnapshot#style()]}
  ActorSnapshot.Style style();

  /// {@return as [ActorSnapshot#state()]}
  ActorSnapshot.State state();

  /// {@return as [ActorSnapshot#restarts()]}
  int restarts();

  /// {@return the name of the class of the handler or the loop; for a lambda, of the class around it}
  String handlerClass();

  /// {@return what follows a crash}
  Supervision supervision();

  /// Whether the actor has a type and a name, so that its next message starts it again.
  boolean isNamed();

  /// Whether the store keeps the state of the actor.
  boolean isDurable();

  /// {@return the number of waiting messages, up to a limit} The time grows with the result.
  int countWaiting(int limit);

  /// {@return the number of stashed messages}
  int stashed();

  /// {@return the handled messages that the actor has not yet added to any counter} A loop that never waits
  /// adds them only after 1,024 messages.
  int unreported();

  /// {@return an object that stands for the oldest message in the actor's own list; empty if there is none}
  /// If it stays the same while the actor handles messages, a selective receive has skipped that message.
  Optional<Object> oldestWaiting();

  /// {@return the stack of a loop that waits in a selective receive; otherwise, nothing}
  List<StackTraceElement> receiveStack();

  /// As [#handling()], but the initialization code counts, too. Its message and its delivery are an
  /// [Initialization].
  Optional<Handled> work();

  /// Stands for the initialization code of one run: a handler's `init`, or the code of a loop before it
  /// first reads its mailbox. A loop may never read it, so that code counts only while a message waits.
  ///
  /// @param actor the id of the actor
  /// @param run how often the actor has restarted
  record Initialization(long actor, int run) {
    @Override
    public String toString() {
      return "its initialization code";
    }
  }

  /// Whether the code of the actor is in a message, or in its [Initialization]. A wait in `receive` or
  /// `poll` does not count.
  boolean isInMessage();

  /// Whether the code of the actor is in a message, and its thread is neither parked nor blocked.
  boolean isComputing();

  /// {@return for how long the actor has been in its message; zero if the system has no metrics}
  Duration timeInMessage();

  /// Whether the type of the actor is an internal class of Talma.
  boolean hasInternalType();

  /// Whether the actor or its current message belongs to Talma, such as the runner of a workflow's step.
  boolean isAtTalmasOwnWork();

  /// Reports the stash, and each collection in the state or in the handler's fields whose size can be read
  /// without harm.
  void sizes(SizeListener listener);

  /// Interrupts a message, so that its blocking call fails, and the actor's supervision decides. No later
  /// message gets this interrupt.
  ///
  /// @param delivery that of the [#work()]
  /// @return false if the code of the actor is not in that message any more
  boolean interrupt(Object delivery);

  /// {@return the parent or scope; empty for an actor at the top of the system}
  Optional<LiveActor> owner();

  /// Whether the owner has a monitor for this actor, as a supervisor has.
  boolean isWatchedByOwner();

  /// Whether the owner may end another child when it restarts this one: see [SiblingRestarts].
  boolean restartsWith(LiveActor sibling);

  /// {@return the linked actors of this system}
  List<LiveActor> links();

  /// {@return the linked actors of other nodes, as strings}
  List<String> remoteLinks();

  /// Whether the end of a linked actor only sends a message or a signal to this actor.
  boolean trapsExits();

  /// Whether the actor was told to stop, to move or to die.
  boolean hasOrder();

  /// Whether some ends have had their whole effect on this actor. An ended actor has then told its
  /// links and monitors. A living actor is not stopping, and has handled each signal about those ends.
  ///
  /// @param ended says which ends count
  boolean isSettled(Predicate<LiveActor> ended);

  /// Gets the collections of an actor.
  @FunctionalInterface
  interface SizeListener {
    /// Called once for each collection that has elements.
    ///
    /// @param name such as `stash`, `history` or `state.items`
    /// @param collection only for its identity, because several actors may share it
    void onSize(String name, int size, Object collection);
  }
}
