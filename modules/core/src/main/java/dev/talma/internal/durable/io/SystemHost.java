package dev.talma.internal.durable.io;

import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.References;
import dev.talma.jdbc.SetupAdvice;
import dev.talma.observation.Problems;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What the packages of durability need of an actor system.
///
/// *Threading*: any thread.
public interface SystemHost {
  SystemSettings settings();

  TimeSource time();

  default SetupAdvice advice() {
    return SetupAdvice.current();
  }

  References references();

  /// {@return the type with a name; null if the system does not know it}
  @Nullable ActorType<?> type(String name);

  /// {@return the types that the system knows so far}
  Collection<ActorType<?>> knownTypes();

  /// Runs a task as soon as the system knows a type. The task must not wait.
  void whenKnown(String type, Runnable task);

  /// Starts an actor whose wake-up time has come, and lets it call `DurableActor.onWakeUp()`. May
  /// block, and may call code of the program.
  ///
  /// @return false if the actor cannot start
  boolean wake(ActorId actor);

  /// Starts an actor, and lets it call `OutputBuffer.takeInbox()`. May block, as [#wake] may.
  ///
  /// @return false if the actor cannot start
  boolean tellOfInbox(ActorId actor);

  /// Calls [dev.talma.plumbing.Companion#search], if the type has a companion. May block.
  void searchWithCompanion(ActorType<?> type, boolean hasNewActors);

  /// See [dev.talma.admin.Operable#input]. May block.
  Object input(ActorType<?> type, JournalEntry first);

  /// {@return how long the actors of a type stay after their end; empty for ever}
  Optional<Duration> retention(ActorType<?> type);

  /// Lets an actor call `DurableActor.retry`, and waits. {@return the result of that call}
  boolean retry(ActorId owner, String id);

  /// Carries out the intervention of an operator, and waits. Logs a failure, and does not throw it.
  ///
  /// @return why it is not done; the empty text if it is
  String carryOut(Intervention intervention);

  Problems problems();

  /// Whether this system is the owner node of an actor.
  boolean isLocal(ActorId actor);

  /// Whether an actor is in the memory of this system.
  boolean isRunning(ActorId actor);

  /// Whether an actor is in the memory of this system, and has messages in its mailbox.
  boolean hasWaitingMessages(ActorId actor);

  /// Notes that an item of a type was late. If that keeps happening, it is a problem.
  ///
  /// @param sign the end of the problem's sentence
  void behind(String type, Supplier<String> sign);

  /// Notes that work of a type waits in a queue. If that lasts, it is a problem.
  ///
  /// @param nanos how long the queue has not been empty
  /// @param sign the end of the problem's sentence
  void queued(String type, long nanos, Supplier<String> sign);

  /// Reports a change that can never be stored.
  ///
  /// @param why a sentence that names the actor
  void rejected(ActorId actor, String why);

  /// Called before a thread blocks that may run an actor.
  void prepareToBlock();

  /// Whether actors or virtual threads wait for a core. Never waits.
  boolean areCoresBusy();

  /// Whether the system has begun to stop its actors.
  boolean isClosing();

  /// Runs a task in a new virtual thread, as soon as there is memory for the thread. The task may
  /// block, and may call code of the program.
  void inBackground(String name, Runnable task);

  /// As [#inBackground], for the regular searches of the store. A test that moves its clock by a year does
  /// not wait for each of them.
  default void inBackgroundAsSearch(String name, Runnable task) {
    inBackground(name, task);
  }

  /// {@return a new platform thread that runs no code of the program, not started}
  Thread sharedThread(String name, Runnable task);

  /// Writes a line of the log. A shared thread does not wait for it.
  void log(Runnable line);

  /// Lets unused durable actors end if the heap is nearly full. Never waits.
  void checkMemory();

  /// See [dev.talma.spi.Metrics.Recorder#committed].
  void committed(int changes, boolean succeeded, long nanos);

  /// See [dev.talma.spi.Metrics.Recorder#parked].
  void parked(String type);
}
