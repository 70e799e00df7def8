package dev.talma.internal.durable.io;

import dev.talma.ExitReason;
import dev.talma.durable.ActorId;
import dev.talma.internal.work.DurableActorWaitCondition;
import dev.talma.internal.work.DurableWork;
import dev.talma.internal.work.ShutdownStake;
import dev.talma.internal.work.StoredMessageTransport;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// What the packages of durability need of one actor. `toString` names the actor for errors.
///
/// *Threading*: only the actor calls a method, unless its comment says otherwise.
public interface ActorHost {
  /// Any thread may call this.
  boolean isKilled();

  /// Called when a commit or the sending of stored messages begins, perhaps while the actor is idle.
  void onBusy();

  /// {@return why the actor has ended; empty while it lives} Any thread may call this.
  Optional<ExitReason> exitReason();

  /// Lets the actor call `DurableActor.requireStored()` soon. Any thread may call this.
  void nudge();

  /// Called when the initialization code of a run has succeeded.
  void onStarted();

  /// Called at the end of each unit of work.
  ///
  /// @param isKept false for a rollback
  void onUnitOfWorkEnded(boolean isKept);

  /// Lets the actor take no more messages.
  void endRun(ExitReason reason);

  /// Ends the run of an actor that has not begun, as an idle timeout would.
  void endUnused();

  /// Whether the actor is handling a message of any kind.
  boolean isHandling();

  /// Whether the run ends before the next message.
  boolean takesNoMoreMessages();

  /// {@return the work that the actor is handling}
  List<DurableWork> inProgress();

  /// {@return the stake of the messages that the actor is handling}
  ShutdownStake stakeInProgress();

  /// {@return work from the front of the mailbox}
  List<DurableWork> waiting(int most);

  /// Whether the mailbox has matching work.
  boolean hasWaiting(Predicate<DurableWork> matches);

  /// Puts a due reminder into the mailbox. Any thread may call this.
  void deliver(DurableWork.Reminder reminder);

  /// Puts a due reminder before all waiting messages.
  void deliverFirst(DurableWork.Reminder reminder);

  /// Blocks until `DurableActor.has` is true. An interrupt does not end the wait.
  void await(DurableActorWaitCondition condition);

  /// {@return a transport for a message that was loaded from the store} Any thread may call this.
  StoredMessageTransport transportTo(ActorId to);
}
