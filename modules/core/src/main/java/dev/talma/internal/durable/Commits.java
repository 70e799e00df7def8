package dev.talma.internal.durable;

import dev.talma.ActorStoppingException;
import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.ExitReason;
import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.StateNotStoredException;
import dev.talma.durable.Store;
import dev.talma.durable.Translator;
import dev.talma.internal.work.Need;
import dev.talma.internal.work.Output;
import dev.talma.remote.AskFailure;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Stores the [steps][Step] of one actor, from one load of its state on, and then sends their
/// outputs.
///
/// One *batch* of steps is stored at a time. All steps that end meanwhile share the next batch. If
/// the store refuses a batch with stored work, the batch is halved until the refused step is alone.
/// So only the attempt of that step counts as failed.
///
/// *Threading*: any thread adds steps. A thread of the [StoreWriter] reports the results. A virtual
/// thread sends the outputs, because a send may have to wait for room in a mailbox.
final class Commits {
  /// The limit for the steps and outputs that wait for the store: see [Need#ROOM].
  static final int MOST_WAITING = 1_000;

  /// How long a step may wait for a later step whose commit it can share. This is real time, as the
  /// time of a commit is.
  private static final Duration SHARING = Duration.ofMillis(100);

  private static final String TAKEN_OVER =
      "another actor with its type and name has loaded its state";

  final ActorHost actor;
  final ActorType<?> type;
  final ActorId id;
  final DurableSystem system;
  final Outbox outbox;

  // All fields below are guarded by the lock of this object.

  private StoreWriter.@Nullable Data loaded;
  private long revision;
  private Step.Wake storedWake = new Step.Wake(Optional.empty());
  private final Batches batches = new Batches();

  /// Whether a timer will store the steps that wait for a later step.
  private boolean hasTimer;

  private @Nullable Runnable result;

  /// Whether a virtual thread is handling a result of the store.
  private boolean works;

  /// Whether the [StoreWriter] counts this object as busy.
  private boolean isCounted;

  /// Writes the state that follows the stored state; null if there is no stored state.
  private volatile Translator.@Nullable StateWriter writer;

  /// Whether the last stored change has left a state. It may have expired since.
  private volatile boolean hasState;

  /// Whether the store has the [mark][dev.talma.durable.Journal#markWork] of this actor.
  private volatile boolean hasWork;

  /// The keys that this owner has stored in each index; none before its first state.
  private volatile Map<String, Set<String>> storedKeys = Map.of();

  private int waiting;
  private int questions;

  /// Outputs that are never sent, because their step has crashed or was not stored.
  private final List<Output> dropped = new ArrayList<>();

  /// Why the store has refused a step. This becomes the `failure` when the failed attempts are
  /// stored. Before that, the actor must not load its state again.
  private @Nullable Throwable refusal;

  private @Nullable Throwable failure;
  private boolean lost;
  private @Nullable Need need;
  private @Nullable Runnable wake;

  /// Begins to load the stored data.
  Commits(ActorHost actor, ActorType<?> type, ActorId id, DurableSystem system) {
    this.actor = actor;
    this.type = type;
    this.id = id;
    this.system = system;
    this.outbox = system.claimOutbox(id, this);
    var _ = system.writer.load(id, type).whenComplete(this::onLoad);
  }

  private void onLoad(StoreWriter.@Nullable Data data, @Nullable Throwable why) {
    synchronized (this) {
      loaded = data;
      revision = data == null ? 0 : data.stored().revision();
      hasState = data != null && data.stored().state().isPresent();
      hasWork = data != null && data.journal().hasWork();
      failure = why;
    }
    signal();
  }

  /// Call this only when the condition [Need#LOADED] is true, and the load has not failed.
  synchronized StoreWriter.Data loaded() {
    return Objects.requireNonNull(loaded);
  }

  /// Called when the actor has read the loaded state and reminders.
  synchronized void begin(Step.Wake firstReminder, Translator.@Nullable StateWriter firstWriter) {
    writer = firstWriter;
    storedWake = firstReminder;
  }

  /// Whether the store may take this actor for one that has ended: see [Store#deleteEmpty].
  boolean needsLease() {
    return !hasState || type.stateExpiry().isPresent();
  }

  // --- waiting

  /// Also true if the actor must not wait any more, for example after a kill.
  synchronized boolean has(Need wanted) {
    if (isOver() || actor.isKilled()) {
      return true;
    }
    return switch (wanted) {
      case LOADED -> loaded != null;
      case ROOM -> waiting < MOST_WAITING && refusal == null;
      case SETTLED -> isSettled();
      case ANSWERED -> questions == 0;
    };
  }

  /// Whether no further step is stored.
  synchronized boolean isOver() {
    return failure != null || lost;
  }

  synchronized boolean hasFailed() {
    return failure != null;
  }

  private boolean isSettled() {
    return batches.isEmpty() && !works;
  }

  /// Whether the store still has to load, save or find something for this actor.
  synchronized boolean isBehind() {
    return (loaded == null && failure == null) || batches.isStoring() || questions > 0;
  }

  synchronized boolean isBusy() {
    return !isSettled() || isBehind();
  }

  /// Calls a function when a condition is true; perhaps at once, in the calling thread.
  void await(Need wanted, Runnable callback) {
    boolean waits;
    synchronized (this) {
      waits = !has(wanted);
      if (waits) {
        need = wanted;
        wake = callback;
      }
    }
    if (waits) {
      hurry();
    } else {
      callback.run();
    }
  }

  /// Called when a condition for which the actor waits may have become true.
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

  /// Blocks the actor until the store has answered a question.
  ///
  /// @throws ActorStoppingException if the actor cannot go on
  /// @throws CompletionException if the store has no answer
  <T> T answerTo(CompletableFuture<T> question) {
    if (!question.isDone()) {
      synchronized (this) {
        questions++;
      }
      var _ = question.whenComplete((_, _) -> answered());
      actor.await(Need.ANSWERED);
    }
    if (!question.isDone()) {
      throw new ActorStoppingException(actor + " ends while it waits for its store");
    }
    return question.join();
  }

  private void answered() {
    synchronized (this) {
      questions--;
    }
    signal();
  }

  // --- adding steps

  /// Adds a step of the actor's code. In a crowded store, it may wait for the next step.
  void add(Step step) {
    if (step.onlyConfirms() && system.writer.isCrowded() && share(step)) {
      return;
    }
    boolean isFree;
    synchronized (this) {
      if (isOver() || refusal != null) {
        dropped.addAll(step.outputs);
        return;
      }
      isFree = !step.hasChange() && isSettled() && !system.writer.isShared();
      if (!isFree) {
        enqueue(step);
      }
    }
    if (isFree) {
      step.outputs.forEach(Output::release);
    } else {
      submit();
    }
  }

  /// Adds an aside. The calling thread runs no code of the program.
  void addAside(Step aside) {
    boolean isRefused;
    synchronized (this) {
      isRefused = isOver() || refusal != null;
      if (!isRefused) {
        enqueue(aside);
      }
    }
    if (isRefused) {
      giveUp(aside);
    } else {
      submitFromOutside();
    }
  }

  /// Adds the confirmation of a message. It has no commit of its own, if a step follows soon.
  void addConfirmation(Step aside) {
    boolean _ = share(aside);
  }

  /// Lets a step wait for the commit of a later step. {@return false if no further step is stored}
  private boolean share(Step step) {
    boolean isAwaited;
    boolean needsTimer;
    synchronized (this) {
      if (isOver() || refusal != null) {
        return false;
      }
      enqueueWithoutHurry(step);
      isAwaited = need != null;
      needsTimer = !hasTimer && !isAwaited;
      hasTimer |= needsTimer;
    }
    if (isAwaited) {
      hurry();
    } else if (needsTimer) {
      Cancellable _ = TimeSource.system().schedule(SHARING, this::endSharing);
    }
    return true;
  }

  private void endSharing() {
    synchronized (this) {
      hasTimer = false;
    }
    hurry();
  }

  /// Stores the steps that wait for a later step.
  private void hurry() {
    synchronized (this) {
      batches.hurry();
    }
    submitFromOutside();
  }

  private void giveUp(Step aside) {
    var why = new AskFailure.NotSent(actor, "its last changes were not stored");
    aside.outputs.forEach(output -> output.discard(why));
  }

  private void enqueue(Step step) {
    enqueueWithoutHurry(step);
    batches.hurry();
  }

  private void enqueueWithoutHurry(Step step) {
    waiting += step.weight();
    batches.add(step);
    if (!isCounted) {
      isCounted = true;
      system.writer.beginWork();
    }
  }

  /// Called when a step has crashed. Its outputs are never sent.
  synchronized void drop(List<Output> outputs) {
    dropped.addAll(outputs);
  }

  /// Fails the asks whose replies were dropped.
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
          lost && !actor.isKilled()
              ? new AskFailure.NodeLost(actor, TAKEN_OVER)
              : new AskFailure.Stopped(
                  actor, failure == null ? reason : ExitReason.crashed(failure));
    }
    outputs.forEach(output -> output.discard(why));
  }

  /// Throws an exception if the store has refused a change. If another actor owns the state now,
  /// ends the run with the reason `Shutdown` instead.
  void requireStored() {
    Throwable why;
    synchronized (this) {
      if (lost) {
        actor.endRun(ExitReason.shutdown(TAKEN_OVER));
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

  /// As [#submit()], for a thread that must not call the accessors of the program's state.
  private void submitFromOutside() {
    if (!submit(false)) {
      system.host.inBackground("talma-output", this::submit);
    }
  }

  /// Begins to store the next batch, unless another batch is being stored.
  private void submit() {
    boolean _ = submit(true);
  }

  /// {@return false if a batch is due, but has a state that this thread must not write}
  private boolean submit(boolean mayWriteState) {
    Step batch;
    StoreWriter.Data data;
    long stored;
    Step.Wake reminder;
    synchronized (this) {
      if (!batches.isDue()) {
        return true;
      }
      if (!mayWriteState && batches.hasState()) {
        return false;
      }
      batch = batches.begin();
      data = loaded();
      stored = revision;
      reminder = batch.wake == null ? storedWake : batch.wake;
    }
    store(batch, data, stored, reminder);
    return true;
  }

  private void store(Step batch, StoreWriter.Data data, long stored, Step.Wake reminder) {
    var owned = new Store.Owned(id, data.stored().epoch());
    BiConsumer<Store.@Nullable Outcome, @Nullable Throwable> then =
        (outcome, why) -> handleSoon(() -> handle(batch, reminder, outcome, why));
    if (!batch.hasChange()) {
      var _ = system.writer.check(owned, stored).whenComplete(then);
      return;
    }
    Instant now = system.host.time().now();
    Optional<Instant> wakeAt = reminder.time();
    if (!batch.sent.isEmpty() || outbox.hasStored() || batch.leavesWork(hasWork)) {
      // Whole seconds, so that most commits leave the index of the wake-up times as it is.
      Instant again = now.plus(DueActors.AFTER_CRASH).truncatedTo(ChronoUnit.SECONDS);
      wakeAt = wakeAt.filter(again::isAfter).or(() -> Optional.of(again));
    }
    Change change;
    try {
      batch.keys = batch.keysIn(type.indexes());
      change =
          batch.change(
              owned,
              stored + 1,
              data.translator(),
              writer,
              wakeAt,
              batch.leavesState(hasState)
                  ? type.stateExpiry().map(now::plus)
                  : Optional.of(now.plus(Store.LEASE)).filter(_ -> system.hasFormat2()));
    } catch (Throwable unwritable) {
      then.accept(
          new Store.Outcome.Rejected(
              unwritable instanceof Exception e ? e : new IllegalStateException(unwritable)),
          null);
      return;
    }
    var _ = system.writer.save(change, batch.remarks(storedKeys)).whenComplete(then);
  }

  private void handleSoon(Runnable handling) {
    synchronized (this) {
      result = handling;
      if (works) {
        return; // the thread that is working handles this result, too
      }
      works = true;
    }
    system.host.inBackground("talma-output", this::work);
  }

  private void work() {
    for (Runnable next = nextResult(); next != null; next = nextResult()) {
      next.run();
      signal();
    }
    signal();
  }

  private synchronized @Nullable Runnable nextResult() {
    Runnable next = result;
    result = null;
    works = next != null;
    if (isCounted && isSettled()) {
      isCounted = false;
      system.writer.endWork();
    }
    return next;
  }

  /// @param why the exception of a store that has given no answer, because the system closes
  private void handle(
      Step batch, Step.Wake reminder, Store.@Nullable Outcome outcome, @Nullable Throwable why) {
    switch (outcome) {
      case Store.Outcome.Stored() -> stored(batch, reminder);
      case Store.Outcome.Rejected(Exception cause) -> rejected(batch, cause);
      case Store.Outcome.NotOwner() -> end(null);
      case null -> end(notStored(Objects.requireNonNull(why)));
    }
  }

  private void stored(Step batch, Step.Wake reminder) {
    outbox.expect(this, batch.sent.size()); // before the next batch asks the outbox
    Throwable refused;
    synchronized (this) {
      refused = refusal;
      batches.stored();
      if (batch.hasChange()) {
        revision++;
        writer = batch.nextWriter;
        hasState = batch.leavesState(hasState);
        hasWork = batch.leavesWork(hasWork);
        storedKeys = batch.keys.isEmpty() ? storedKeys : batch.keys;
        storedWake = reminder;
      }
    }
    submit(); // first, so that the store works while the outputs are sent
    batch.outputs.forEach(Output::release);
    synchronized (this) {
      waiting -= batch.weight();
    }
    if (refused != null) {
      end(refused);
    }
  }

  private void rejected(Step batch, Exception cause) {
    Throwable why;
    boolean isSplit;
    synchronized (this) {
      why = refusal == null ? notStored(cause) : refusal;
      isSplit = !batch.works.isEmpty() && batches.halve();
    }
    if (batch.works.isEmpty()) {
      end(why);
      return;
    }
    if (!isSplit) {
      Step blame = new Step();
      batch.works.forEach(work -> system.blame(id, type, work, why, blame));
      replaceSteps(
          () -> {
            refusal = why;
            enqueue(blame);
          });
    }
    submit();
  }

  private StateNotStoredException notStored(Throwable cause) {
    return new StateNotStoredException(
        "The store has refused a change of " + id + ": " + Failures.text(cause), cause);
  }

  /// Drops all steps, and lets the actor end its run.
  ///
  /// @param why the exception for the actor; null if another actor owns the state now
  private void end(@Nullable Throwable why) {
    replaceSteps(
        () -> {
          failure = why;
          lost = why == null;
        });
    actor.exitReason().ifPresentOrElse(this::tellDropped, actor::nudge);
  }

  /// Drops all steps, and runs a change under the same lock, so that no step comes in between.
  private void replaceSteps(Runnable change) {
    List<Step> asides = new ArrayList<>();
    synchronized (this) {
      for (Step step : batches.clear()) {
        waiting -= step.weight();
        if (step.count == 0) {
          asides.add(step);
        } else {
          dropped.addAll(step.outputs);
        }
      }
      change.run();
    }
    asides.forEach(this::giveUp);
  }
}
