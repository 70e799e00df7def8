package dev.talma.workflow;

import dev.talma.Cancellable;
import dev.talma.Context;
import dev.talma.SystemClosedException;
import dev.talma.workflow.Frontier.Finishing;
import dev.talma.workflow.Frontier.Next;
import dev.talma.workflow.Progress.Restarts;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The part of a [Keeper] that starts a [Runner] whenever the function can go on, and stores what
/// the runner reports.
///
/// After each commit, something in the store continues an open workflow:
///
/// - the mark "has work" while the function runs;
/// - a reminder while it waits for a time, is stuck, or its step finishes on another node;
/// - the search of the [RunQueue] while it is queued;
/// - its ticket in the backlog of a [Limit];
/// - a cancelled child, before the undos;
/// - an operator, if it waits for help;
/// - or else the message for which it waits.
///
/// *Threading*: the keeper.
final class Driver {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final String WAKE = "wake";
  private static final WorkflowStatus RUNNING = WorkflowStatus.of(Phase.RUNNING, "");

  /// How long a waiting function keeps its thread. Without that, each message would replay the
  /// whole journal.
  private static final Duration SHORT_WAIT = Duration.ofSeconds(2);

  /// A journal up to this size is replayed in microseconds, so its function keeps no thread.
  private static final int SHORT_JOURNAL = 20;

  /// The time for the result of a step to come from another node.
  private static final Duration TRAVEL = Duration.ofSeconds(2);

  /// The reminder of a queued workflow serves only a version of Talma that searches for none.
  private static final Duration LONGEST_QUEUE = Duration.ofDays(1);

  private final Context<Command> ctx;
  private final WorkflowState state;
  private final Ending ending;
  final LocalRuns runs;
  final Branches branches;
  private boolean isLeaving;

  /// The end of the keeper reads this field, also after a kill.
  private volatile @Nullable Child child;

  /// How far the last run of this keeper has come. The store may know less.
  private Optional<Next> next = Optional.empty();

  Driver(Context<Command> ctx, WorkflowState state, Ending ending) {
    this.ctx = ctx;
    this.state = state;
    this.ending = ending;
    this.runs = (LocalRuns) state.self.codecs().storage().companion(state.self.type().name());
    this.branches = new Branches(ctx, state, this);
    Cancellable _ = Cancellable.endingWithRun(this::cutOff);
    Cancellable _ = Cancellable.endingWithRun(branches::cutOff);
  }

  private Progress progress() {
    return state.progress();
  }

  WorkflowStatus status() {
    return Optional.ofNullable(child)
        .flatMap(present -> present.run.step())
        .filter(_ -> state.phase() == Phase.RUNNING)
        .map(Driver::running)
        .orElse(state.status());
  }

  private static WorkflowStatus running(Call step) {
    return WorkflowStatus.of(Phase.RUNNING, "the " + step);
  }

  /// Stores an entry that is no call of the function.
  void arrive(Entry arrival) {
    Entry entry = arrival.at(ctx.now());
    state.notebook.append(entry);
    Optional.ofNullable(child).ifPresent(present -> present.arrived(entry));
    if (state.phase() == Phase.WAITING
        && progress().pending().filter(it -> it.toCall().kind() == Call.Kind.JOIN).isPresent()) {
      resume();
    }
  }

  /// Whether code of the workflow runs, here or on its former node.
  boolean isRunning() {
    return Optional.ofNullable(child).filter(it -> !it.isWaiting).isPresent()
        || finishing().isPresent()
        || branches.hasRunningStep();
  }

  /// Whether no code of the function has had an effect, also in an earlier run, or will have one before [#resume()].
  boolean hasNotBegun() {
    return child == null
        && progress().isQueued()
        && progress().pending().isEmpty()
        && state.notebook.calls() == 0
        && state.extras().lineage().effects().isEmpty()
        && state.frontier().next() == Next.NOT_BEGUN;
  }

  // --- the beginning of a run

  /// Called at the start of the workflow. The keeper may have served an earlier one of this name.
  void start() {
    next = Optional.empty();
    branches.reset();
    ending.begin();
    state.save(state.frontier().with(Next.NOT_BEGUN));
    resume();
  }

  /// Called at the start of the keeper.
  void load() {
    if (progress().isQueued()) {
      resume();
    } else if ((state.status().phase() == Phase.RUNNING && finishing().isEmpty())
        || (state.phase() == Phase.STUCK && ctx.reminder(WAKE).isEmpty() && !waitsForHelp())) {
      recover();
    }
  }

  private boolean waitsForHelp() {
    return progress().pending().filter(Pending::waitsForHelp).isPresent()
        && state.extras().bug().isEmpty()
        && !progress().isCancelled();
  }

  /// Whether nothing else brings the next replay: no queue, and no reminder of a stuck function.
  boolean canReplay() {
    return !progress().isQueued() && state.extras().bug().isEmpty() && !progress().isBackingOff();
  }

  /// Lets the function bring the code of its parallel steps.
  void replay() {
    if (canReplay()) {
      resume();
    }
  }

  /// See [WorkflowHandle#retry()].
  void retryNow() {
    branches.retryNow();
    retryFunction();
  }

  private void retryFunction() {
    freeThread();
    Optional.ofNullable(child).ifPresent(replaying -> replaying.hasRetry = true);
    if (child == null && finishing().isEmpty() && !progress().isQueued()) {
      Optional<Pending> due =
          progress()
              .pending()
              .map(it -> it.failure().isPresent() ? it.with(Optional.of(ctx.now())) : it);
      state.save(progress().withPending(due).with(RUNNING).with(state.frontier()));
      resume();
    }
  }

  /// Brings a cancellation to the function, and to its step if that is interruptible.
  void cancel() {
    if (state.isCancelDue()) {
      Optional.ofNullable(child).ifPresent(present -> present.run.cancel());
      branches.cancel();
    }
    resume();
  }

  /// Called when a cancelled child has ended, or has passed a pivot.
  void childHasNews() {
    if (progress().isOpen() && state.notebook.hasEnding() && progress().pending().isEmpty()) {
      Optional.ofNullable(child).ifPresent(present -> present.hasOffer = true);
      resume();
    }
  }

  /// {@return whether the workflow waits for a permit, or may be using it}
  boolean needs(Command.NeedsPermit permit) {
    Optional<String> ticket = Optional.of(permit.ticket());
    boolean isAsking = Optional.ofNullable(child).filter(it -> it.needs(permit)).isPresent();
    if (state.extras().ticket().equals(ticket)
        && !permit.isOutdated(state.extras().wanted().map(Permit.Wanted::limit))) {
      resume();
      return true;
    }
    return isAsking
        || branches.needs(permit)
        || state
            .extras()
            .permit()
            .filter(it -> !permit.isOutdated(Optional.of(it.limit())))
            .map(Permit::ticket)
            .equals(ticket)
        || (!permit.isOffer()
            && (finishing().isPresent()
                || runs.attempts.stream().anyMatch(it -> it.ticket().equals(permit.ticket()))));
  }

  void dropCheckpoints(Predicate<String> hasEnded) {
    Map<String, Encoded> left = new HashMap<>(state.extras().checkpoints());
    if (left.keySet().removeIf(hasEnded)) {
      state.save(state.extras().withCheckpoints(left));
    }
  }

  /// Continues a workflow whose run was cut off.
  private void recover() {
    Restarts restarts = progress().restarts().next(state.notebook.size());
    state.save(progress().with(restarts));
    if (restarts.delay().isZero()) {
      resume();
      return;
    }
    LOG.warn(
        "The workflow {} was cut off {} times without progress, and waits {} s. Check whether its next step ends the process",
        state.self,
        restarts.count(),
        restarts.delay().toSeconds());
    String detail = Progress.BACKING_OFF + restarts.count() + " runs without progress";
    pause(new WorkflowStatus(Phase.WAITING, detail, Optional.of(ctx.now().plus(restarts.delay()))));
  }

  /// Called for the reminder.
  void wake() {
    Optional<Finishing> awaited = finishing();
    if (progress().isQueued()) {
      remind(ctx.now().plus(LONGEST_QUEUE));
    } else if (awaited.isPresent() && !awaited.get().isExtended()) {
      // An outage holds up both this reminder and the result, which should come first.
      awaitFinishing(new Finishing(awaited.get().id(), ctx.now().plus(TRAVEL), true));
    } else if (awaited.isPresent()) {
      state.save(state.frontier().withFinishing(Optional.empty()));
    }
    resume();
  }

  /// Lets the function go on, unless it runs. A stuck workflow stays so until it makes progress.
  void resume() {
    Child present = child;
    if (!progress().isOpen()
        || (present != null && !present.isWaiting)
        || finishing().isPresent()) {
      return;
    }
    Next known = next.orElse(state.frontier().next());
    Cancels cancel = state.cancel();
    if (runs.isDraining() || isLeaving) {
      leaveToSuccessor();
      return;
    }
    Optional<RunQueue.Permit> permit = runs.queue.enter(state.self.name(), cancel.isCancelled());
    if (permit.isEmpty()) {
      queue();
      return;
    }
    try {
      markRunning();
      if (present == null) {
        if (state.notebook.calls() == 0 && known == Next.NOT_BEGUN && runs.beginsWithStep()) {
          state.save(state.frontier().with(Next.BEGUN));
        }
        var start =
            new Link.Start(
                state.self,
                progress(),
                state.extras(),
                List.copyOf(state.notebook.entries()),
                runs);
        present = new Child(ctx, state, runs, known, run -> new Runner<>(state.self, start, run));
        child = present;
      } else {
        ctx.timers().cancel(WAKE);
      }
    } catch (SystemClosedException _) {
      return; // the mark stays for the next system
    } finally {
      if (present == null) {
        permit.get().release();
      } else {
        present.run.hold(permit.get());
      }
    }
    present.go(cancel);
  }

  private void markRunning() {
    if (state.phase() != Phase.STUCK) {
      state.save(RUNNING);
    }
    ctx.cancelReminder(WAKE);
    state.markWork(true);
  }

  private void leaveToSuccessor() {
    freeThread();
    if (!progress().isQueued()) {
      markRunning();
    }
  }

  private void queue() {
    freeThread();
    if (state.phase() == Phase.STUCK) {
      stuck(progress().status().detail());
    } else if (!progress().isQueued()) {
      pause(Progress.QUEUED);
      remind(ctx.now().plus(LONGEST_QUEUE));
    }
  }

  private void pause(WorkflowStatus status) {
    state.save(status);
    state.markWork(false);
    status.until().ifPresent(this::remind);
  }

  private void remind(Instant due) {
    state.remind(WAKE, due, new Command.Wake());
  }

  private void stuck(String detail) {
    Optional<Instant> nextTry = Optional.of(ctx.now().plus(RetryRule.WHILE_STUCK));
    pause(new WorkflowStatus(Phase.STUCK, detail, nextTry));
  }

  // --- reports

  /// Handles the report of the runner, if there is one. {@return whether there was one}
  boolean look() {
    Child present = child;
    Report report = present == null ? null : present.run.takeReport().orElse(null);
    if (present == null || report == null) {
      return false;
    }
    store(present.run.take());
    branches.add(present.run.takeCodes());
    if (!(report instanceof Report.Stepped)) {
      state.save(state.extras().withoutWait());
    }
    switch (report) {
      case Report.Admitted(Permit permit) -> {
        state.extras().permit().ifPresent(former -> former.release(state.self));
        state.save(state.extras().withPermit(Optional.of(permit)));
        present.go(state.cancel());
      }
      case Report.Queued(Permit.Queue queue, WorkflowStatus status) ->
          rest(present, state.extras().withTicket(Optional.of(queue)), status);
      case Report.AwaitsChild(String name, WorkflowStatus status) ->
          rest(present, state.extras().withChild(Optional.of(name)), status);
      case Report.Stepped(Optional<Call> step) -> go(present, step);
      case Report.Closing() -> {
        if (!present.hasArrivals()) {
          arrive(Entry.note(Encoded.CLOSED, "inbox"));
        }
        go(present, Optional.empty());
      }
      case Report.Waiting waiting -> await(present, waiting);
      case Report.Stuck(String detail, String cause, Failure failure) -> {
        child = null;
        state.save(state.extras().withBug(Optional.of(failure)));
        stuck(detail);
        recordStop();
        state.count("stuck", cause);
        if (!present.knows(state.cancel())) {
          resume();
        }
      }
      case Report.Finished(End end, Map<String, Lineage.Undone> undone) -> {
        child = null;
        if (!undone.isEmpty()) {
          state.save(state.extras().withLineage(state.extras().lineage().withUndone(undone)));
        }
        finish(end);
      }
    }
    return true;
  }

  /// Called for a run that has ended, and goes on at the message of another actor.
  private void rest(Child ended, Extras reason, WorkflowStatus status) {
    child = null;
    state.save(reason);
    pause(status);
    recordStop();
    if (ended.hasOffer || !ended.knows(state.cancel())) {
      resume();
    }
  }

  private void go(Child present, Optional<Call> step) {
    state.save(state.frontier().reached(step));
    present.go(state.cancel());
  }

  private void store(Run.Taken taken) {
    next = Optional.of(taken.next());
    taken.published().ifPresent(_ -> state.save(state.extras().withPublished(taken.published())));
    append(taken.entries());
    if (taken.begun().isPresent()) { // the commit of a start has no name of its step
      state.save(state.frontier().reached(taken.begun()));
    }
  }

  /// Stores calls of the function.
  void append(List<Entry> entries) {
    long before = state.notebook.calls();
    for (Entry entry : entries) {
      state.notebook.append(entry);
      ending.tellChild(entry);
      if (entry.isNote()) {
        ending.tellRecipients();
      }
    }
    if (state.notebook.calls() > before && !state.extras().equals(Extras.NONE)) {
      state.save(state.extras().withoutWait());
      dropCheckpoints(key -> branches.withKey(key).isEmpty());
    }
    if (state.notebook.calls() > before
        && (progress().pending().isPresent() || state.phase() == Phase.STUCK)) {
      state.save(progress().withPending(Optional.empty()).with(RUNNING));
    }
  }

  private void await(Child present, Report.Waiting waiting) {
    Pending pending = waiting.pending();
    boolean isKnown = progress().pending().equals(Optional.of(pending));
    boolean owesAttempt = present.hasRetry && isKnown && pending.failure().isPresent();
    present.hasRetry = false;
    if (!isKnown) {
      var parent = new Recipient.Parent(state.self.id(), pending.key());
      waiting.awaited().ifPresent(other -> other.actor().send(new Command.Watch(parent)));
      if (waiting.needsHelp()) {
        state.count("stuck", pending.toCall().kind() == Call.Kind.UNDO ? "undo" : "step");
      }
    }
    state.save(progress().withPending(Optional.of(pending)));
    if (!branches.hasWork()) { // a parallel step may end the process, too
      state.save(progress().with(Restarts.NONE));
    }
    pause(pending.status(waiting.needsHelp()));
    present.isWaiting = true;
    present.run.releasePermit();
    if (present.run.isCutOff()) {
      child = null;
    }
    boolean isLong =
        pending.toCall().kind() != Call.Kind.RECEIVE
            && pending.toCall().kind() != Call.Kind.JOIN
            && pending.until().filter(ctx.now().plus(SHORT_WAIT)::isBefore).isPresent();
    if (owesAttempt) {
      retryFunction();
    } else if (present.hasArrivals() || !present.knows(state.cancel())) {
      resume();
    } else if (isLong || state.notebook.size() <= SHORT_JOURNAL) {
      freeThread();
    } else {
      ctx.timers().start(WAKE, new Command.FreeThread(), SHORT_WAIT);
    }
  }

  void freeThread() {
    Child present = child;
    if (present != null && present.isWaiting) {
      present.stop();
      child = null;
    }
  }

  // --- the end of a run

  /// Called when a runner has ended. If it has left no report, it was stopped or killed.
  void runEnded(long number) {
    branches.runEnded(number);
    Child ended = child;
    if (ended == null || ended.number != number) {
      return;
    }
    interrupt();
    if (ended.isWaiting) {
      return;
    }
    if (runs.isDraining()) {
      recordStop();
    } else {
      recover();
    }
  }

  /// Cuts the present run off, and stores its entries.
  void interrupt() {
    Child present = child;
    if (present != null) {
      cutOff();
      child = null;
      store(present.run.take());
    }
  }

  private void cutOff() {
    Optional.ofNullable(child).ifPresent(present -> present.run.cutOff());
  }

  /// Stores whether the next step has begun, after a run that has ended in order.
  private void recordStop() {
    state.save(progress().with(Restarts.NONE));
    next.ifPresent(known -> state.save(state.frontier().with(known)));
  }

  void finish(End end) {
    branches.reset();
    state.markWork(false);
    ctx.cancelReminder(WAKE);
    ending.finish(end);
  }

  // --- moves

  /// Called when the keeper ends in order. A running step goes on, and its result follows the
  /// workflow to its next keeper.
  void leave() {
    isLeaving = true;
    Child present = child;
    if (present != null) {
      child = null;
      Run.Taken taken = present.leave(state.self.type().stopTimeout());
      store(taken);
      recordStop();
      handOff(present, taken)
          .ifPresent(
              step -> {
                pause(running(taken.step().orElseThrow()));
                awaitFinishing(step);
              });
    }
    if (branches.hasRunningStep()) {
      state.save(progress().with(Restarts.NONE));
    }
    branches.leave();
  }

  /// {@return the step that finishes on this node; empty if there is none}
  Optional<Finishing> handOff(Child leaving, Run.Taken taken) {
    if (taken.step().isEmpty() || state.self.codecs().storage().isClosing()) {
      return Optional.empty();
    }
    String id = UUID.randomUUID().toString();
    runs.handOff(state.self, leaving.run, id);
    return Optional.of(new Finishing(id, ctx.now().plus(state.self.type().stopTimeout()), false));
  }

  private void awaitFinishing(Finishing step) {
    state.save(state.frontier().withFinishing(Optional.of(step)));
    remind(step.until());
  }

  private Optional<Finishing> finishing() {
    // The state comes first, so that a question for the status reads no journal.
    return progress()
        .frontier()
        .flatMap(Frontier::finishing)
        .filter(_ -> state.phase() == Phase.RUNNING)
        .flatMap(_ -> state.frontier().finishing());
  }

  /// Called when a step has ended on the node from which the workflow has moved.
  void stepEnded(Command.StepEnded ended) {
    branches.stepEnded(ended);
    if (finishing().filter(step -> step.id().equals(ended.id())).isEmpty()) {
      return;
    }
    long before = state.notebook.calls();
    state.save(state.frontier().withFinishing(Optional.empty()));
    append(ended.entries());
    ended.published().ifPresent(_ -> state.save(state.extras().withPublished(ended.published())));
    if (state.notebook.calls() > before) {
      state.save(state.frontier().with(Next.NOT_BEGUN));
    }
    resume();
  }
}
