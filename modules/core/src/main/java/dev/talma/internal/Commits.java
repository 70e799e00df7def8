package dev.talma.internal;

import dev.talma.ActorStoppingException;
import dev.talma.ActorType;
import dev.talma.ExitReason;
import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.Change.StateChange;
import dev.talma.durable.Loaded;
import dev.talma.durable.StateNotStoredException;
import dev.talma.durable.Store;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.Translator;
import dev.talma.remote.AskFailure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Stores the steps of one durable actor: a step is usually the handling of one message, see
/// [Durability]. Sends the outputs of a step, such as messages and replies, when the step is
/// stored.
///
/// One [Batch] is stored at a time. All steps that end meanwhile are collected in the next batch.
///
/// *Threading*: the actor adds steps. A thread of the [StoreWriter] reports the results of the
/// store. A separate virtual thread sends the outputs, because a send may have to wait for room in
/// a mailbox.
final class Commits implements PostponedWork.Work {
  /// The limit for the steps and outputs that wait for the store. When this limit is reached, the
  /// actor takes no message until the store has caught up.
  private static final int MOST_WAITING = 1_000;

  /// The conditions for which the actor may have to wait.
  enum Need {
    /// The stored state is known.
    LOADED,
    /// Fewer than `MOST_WAITING` steps and outputs wait for the store.
    ROOM,
    /// All steps are stored, and their outputs are sent.
    SETTLED
  }

  private final ActorRuntime<?> cell;
  private final ActorType<?> type;
  private final ActorId id;
  private final StoreWriter writer;
  private final Outbox outbox;

  // All fields below are guarded by the lock of this object.

  private @Nullable Translator translator;
  private @Nullable Loaded loaded;
  private long revision;
  private @Nullable Batch next;
  private @Nullable Batch storing;
  private Store.@Nullable Outcome outcome;

  /// Whether a virtual thread is handling a result of the store.
  private boolean works;

  private int waiting;

  /// The number of calls of [#find] that have no answer yet.
  private int searches;

  /// When the first reminder is due; empty if there is no reminder.
  private Optional<Instant> reminder = Optional.empty();

  /// Outputs that are never sent, because their step has crashed or was not stored.
  private final List<Output> dropped = new ArrayList<>();

  private @Nullable Throwable failure;
  private boolean lost;
  private @Nullable Need need;
  private @Nullable Runnable wake;
  private PostponedWork.@Nullable Work nextPostponed;

  Commits(ActorRuntime<?> cell, ActorType<?> type, ActorId id, StoreWriter writer) {
    this.cell = cell;
    this.type = type;
    this.id = id;
    this.writer = writer;
    this.outbox = new Outbox(cell, id, writer, this);
  }

  ActorId id() {
    return id;
  }

  ActorType<?> type() {
    return type;
  }

  Outbox outbox() {
    return outbox;
  }

  /// Loads the stored state. Called before the actor starts.
  void load() {
    writer.load(this);
  }

  // --- the actor: waiting

  /// Returns whether a condition is true. Also returns true if the actor must not wait any more,
  /// for example after a kill.
  synchronized boolean has(Need wanted) {
    if (failure != null || lost || cell.isKilled()) {
      return true;
    }
    return switch (wanted) {
      case LOADED -> loaded != null;
      case ROOM -> waiting < MOST_WAITING;
      case SETTLED -> isSettled();
    };
  }

  private boolean isSettled() {
    return storing == null && next == null && !works;
  }

  /// Returns whether the store still has to load, save or find something for this actor.
  synchronized boolean isBehind() {
    return loaded == null || storing != null || searches > 0;
  }

  /// Returns whether data of this actor still have to be stored, or outputs still have to be sent.
  synchronized boolean isBusy() {
    return !isSettled() || isBehind();
  }

  /// Asks the store whether the actor has handled a message before, and how it has replied.
  void find(String request, Consumer<Optional<StoredReply>> onAnswer) {
    synchronized (this) {
      searches++;
    }
    writer.find(
        this,
        request,
        reply -> {
          synchronized (this) {
            searches--;
          }
          onAnswer.accept(reply);
        });
  }

  /// Calls a function when a condition is true. The function may run at once, in the calling
  /// thread.
  void await(Need wanted, Runnable callback) {
    synchronized (this) {
      if (!has(wanted)) {
        need = wanted;
        wake = callback;
        return;
      }
    }
    callback.run();
  }

  /// Blocks the actor until all its steps are stored and their outputs are sent.
  ///
  /// @return false if the deadline is over or the thread is interrupted
  boolean awaitStored(long deadline) {
    if (has(Need.SETTLED)) {
      return true;
    }
    Dispatcher.aboutToBlock();
    Thread waiter = Thread.currentThread();
    Wait wait = Wait.until(cell.system.time(), deadline);
    await(Need.SETTLED, () -> LockSupport.unpark(waiter));
    try {
      while (!has(Need.SETTLED)) {
        if (waiter.isInterrupted() || !wait.park(this)) {
          return false;
        }
      }
      return true;
    } finally {
      wait.end();
    }
  }

  /// As [#awaitStored(long)], but also makes certain that this actor still owns its state. Called
  /// before the actor does something that cannot wait for the end of its step, such as a blocking
  /// ask.
  ///
  /// @return false if the deadline is over or the thread is interrupted
  /// @throws ActorStoppingException if another actor owns the state now
  boolean awaitOwned(long deadline) {
    boolean needsCheck;
    synchronized (this) {
      needsCheck = writer.isShared() && failure == null && !lost;
      if (needsCheck) {
        // This batch has no changes, so the store only checks the owner. This check is necessary
        // even if an earlier batch is being stored: the store may have accepted that batch before
        // another actor loaded the state.
        append(new Batch());
      }
    }
    if (needsCheck) {
      submit();
    }
    if (!awaitStored(deadline)) {
      return false;
    }
    requireStored();
    synchronized (this) {
      if (lost) {
        throw new ActorStoppingException(
            "Another actor with the type and name of " + id + " has loaded its state");
      }
    }
    return true;
  }

  /// Called when a condition for which the actor waits may have become true. Any thread may call
  /// this.
  void signal() {
    Runnable callback;
    synchronized (this) {
      if (need == null || !has(need)) {
        return;
      }
      callback = Objects.requireNonNull(wake);
      need = null;
      wake = null;
    }
    callback.run();
  }

  // --- the actor: runs and steps

  /// {@return the stored data of the actor} Call this only when the condition [Need#LOADED] is
  /// true.
  synchronized Loaded loaded() {
    return Objects.requireNonNull(loaded);
  }

  /// {@return the translator for the state and the messages of the actor} Call this only when the
  /// condition [Need#LOADED] is true.
  synchronized Translator translator() {
    return Objects.requireNonNull(translator);
  }

  /// Called when the actor has read the loaded data.
  ///
  /// @param firstReminder when the first reminder of the actor is due
  synchronized void begin(Optional<Instant> firstReminder) {
    reminder = firstReminder;
  }

  /// Adds a step of the actor, and stores it soon.
  ///
  /// @param step the changes and outputs of the step
  /// @param firstReminder when the first reminder of the actor is due
  void add(Batch step, Optional<Instant> firstReminder) {
    boolean isFree = false;
    synchronized (this) {
      if (failure != null || lost) {
        dropped.addAll(step.outputs);
      } else {
        isFree = !step.hasChange() && isSettled() && !writer.isShared();
        reminder = firstReminder;
        if (!isFree) {
          append(step);
        }
      }
    }
    if (isFree) {
      step.outputs.forEach(Output::release);
    } else {
      submit();
    }
  }

  private void append(Batch step) {
    waiting += step.outputs.size() + step.steps;
    if (next == null) {
      next = step;
    } else {
      next.append(step);
    }
  }

  /// Adds data that belong to no step, such as a confirmation. Any thread may call this.
  void addAside(Batch part) {
    synchronized (this) {
      append(part);
    }
    inBackground(this::submit);
  }

  /// Runs a task in a new virtual thread. The task may block, and may call the user's code.
  void inBackground(Runnable work) {
    Threads.virtual("talma-output", cell.system.loader, work).start();
  }

  /// Called when a step has crashed or was not stored. The outputs of such a step are never sent.
  synchronized void drop(List<Output> outputs) {
    dropped.addAll(outputs);
  }

  /// Fails the asks whose replies were dropped. Called when the run has ended or the actor has
  /// crashed.
  ///
  /// @param reason why the run has ended
  void tellDropped(ExitReason reason) {
    List<Output> outputs;
    AskFailure why;
    synchronized (this) {
      if (dropped.isEmpty()) {
        return;
      }
      outputs = List.copyOf(dropped);
      dropped.clear();
      why =
          lost && !cell.isKilled()
              ? new AskFailure.NodeLost(
                  cell, "another actor with its type and name has loaded its state")
              : new AskFailure.Stopped(
                  cell, failure == null ? reason : ExitReason.crashed(failure));
    }
    outputs.forEach(output -> output.discard(why));
  }

  /// If the store has refused a change, loads the stored state again. Called before the actor
  /// restarts.
  ///
  /// @return whether this method loads the stored state again
  boolean loadAgain() {
    synchronized (this) {
      if (failure == null) {
        return false;
      }
      failure = null;
      loaded = null;
    }
    outbox.forgetHandled();
    load();
    return true;
  }

  /// Throws an exception if the store has refused a change. If another actor owns the state now,
  /// ends the run with the reason `Shutdown` instead.
  void requireStored() {
    Throwable why;
    synchronized (this) {
      if (lost && cell.runEndReason == null) {
        cell.runEndReason =
            ExitReason.shutdown("another actor with its type and name has loaded its state");
      }
      why = failure;
    }
    if (why != null) {
      throw why instanceof RuntimeException known
          ? known
          : new StateNotStoredException(id + " cannot store its state", why);
    }
  }

  // --- storing

  /// Begins to store the next batch, unless another batch is being stored.
  private void submit() {
    Batch batch;
    Translator writes;
    long epoch;
    long number;
    synchronized (this) {
      if (storing != null || next == null || loaded == null || !outbox.isTranslated(next)) {
        return;
      }
      batch = next;
      next = null;
      storing = batch;
      writes = Objects.requireNonNull(translator);
      epoch = loaded.epoch();
      number = revision + 1;
    }
    if (!batch.hasChange()) {
      if (writer.isShared()) {
        writer.check(this, epoch);
      } else {
        saved(new Store.Outcome.Stored());
      }
      return;
    }
    StateChange change;
    List<StoredMessage> sent;
    List<StoredReply> handled;
    Map<String, StoredReply> lateReplies;
    try {
      change =
          batch.state == null
              ? new StateChange.Kept()
              : batch.state == Batch.DELETED
                  ? new StateChange.Deleted()
                  : new StateChange.Replaced(writes.writeState(batch.state));
      sent = outbox.store(batch, number);
      lateReplies = outbox.writeReplies(batch);
      handled = outbox.handled(batch, lateReplies);
    } catch (Throwable unwritable) {
      saved(
          new Store.Outcome.Rejected(
              unwritable instanceof Exception e ? e : new IllegalStateException(unwritable)));
      return;
    }
    writer.save(
        this,
        new Change(
            id,
            epoch,
            number,
            change,
            wake(),
            type.stateExpiry().map(cell.system.time().now()::plus),
            batch.reminders.values().stream().flatMap(Optional::stream).toList(),
            batch.reminders.entrySet().stream()
                .filter(each -> each.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList(),
            sent,
            batch.confirmed,
            handled,
            List.copyOf(lateReplies.values())));
  }

  /// {@return the time at which the actor must be started even if it gets no message; empty if
  /// there is no such time}
  private synchronized Optional<Instant> wake() {
    return outbox
        .wake()
        .map(again -> reminder.filter(due -> due.isBefore(again)).orElse(again))
        .or(() -> reminder);
  }

  // --- the results of the store

  synchronized void translator(Translator found) {
    translator = found;
  }

  void loaded(Loaded found) {
    synchronized (this) {
      loaded = found;
      revision = found.revision();
    }
    signal();
  }

  /// Called when the store has stored or refused a batch.
  void saved(Store.Outcome result) {
    if (!(result instanceof Store.Outcome.Stored)) {
      outbox.forget(Objects.requireNonNull(storing())); // before a later actor loads the state
    }
    synchronized (this) {
      outcome = result;
      if (works) {
        return; // the thread that is working handles this result, too
      }
      works = true;
    }
    beginAgain();
  }

  /// Called when the [StoreWriter] has failed to load, save or check the state of the actor, and
  /// will not try again.
  void failed(Throwable why) {
    if (storing() != null) {
      saved(new Store.Outcome.Rejected(why instanceof Exception e ? e : new Exception(why)));
      return;
    }
    synchronized (this) {
      failure = why;
    }
    signal();
  }

  private synchronized @Nullable Batch storing() {
    return storing;
  }

  @Override
  public void beginAgain() {
    try {
      inBackground(this::work);
    } catch (OutOfMemoryError noThread) {
      PostponedWork.add(this);
    }
  }

  private void work() {
    while (true) {
      Batch done;
      Store.Outcome result;
      synchronized (this) {
        result = outcome;
        outcome = null;
        if (result == null) {
          works = false;
          break;
        }
        done = Objects.requireNonNull(storing);
        storing = null;
        if (result instanceof Store.Outcome.Stored && done.hasChange()) {
          revision++;
        }
      }
      switch (result) {
        case Store.Outcome.Stored() -> {
          // first submit the next batch, so that the store works while the outputs are sent
          submit();
          done.outputs.forEach(Output::release);
        }
        case Store.Outcome.NotOwner() -> refused(done, null);
        case Store.Outcome.Rejected(Exception cause) -> refused(done, cause);
      }
      synchronized (this) {
        waiting -= done.outputs.size() + done.steps;
      }
      signal();
    }
    signal();
  }

  /// @param cause why the store has refused the batch; null if another actor owns the state now
  private void refused(Batch batch, @Nullable Exception cause) {
    Batch following;
    synchronized (this) {
      if (cause == null) {
        lost = true;
      } else {
        failure =
            new StateNotStoredException(
                "The store has refused the state of " + id + ": " + Texts.of(cause), cause);
      }
      following = next;
      next = null;
      if (following != null) {
        waiting -= following.outputs.size() + following.steps;
      }
    }
    drop(batch.outputs);
    if (following != null) {
      drop(following.outputs);
    }
    if (cell.isAlive()) {
      // wakes the actor, which then notices the failure and ends its run
      cell.deliver(new SystemSignal.Nudge());
    } else {
      tellDropped(cell.endReason());
    }
  }

  @Override
  public PostponedWork.@Nullable Work nextPostponed() {
    return nextPostponed;
  }

  @Override
  public void nextPostponed(PostponedWork.@Nullable Work following) {
    nextPostponed = following;
  }
}
