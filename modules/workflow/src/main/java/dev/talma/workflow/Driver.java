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
import java.util.List;
import java.util.Optional;
import java.util.UUID;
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
  private final LocalRuns runs;

  /// The end of the keeper reads this field, also after a kill.
  private volatile @Nullable Child child;

  /// How far the last run of this keeper has come. The store may know less.
  private Optional<Next> next = Optional.empty();

  Driver(Context<Command> ctx, WorkflowState state, Ending ending) {
    this.ctx = ctx;
    this.state = state;
    this.ending = ending;
    this.runs = (LocalRuns) state.self.codecs().storage().companion(state.self.type().name());
    Cancellable _ = Cancellable.endingWithRun(this::cutOff);
  }

  private Progress progress() {
    return state.progress();
  }

  WorkflowStatus status() {
    return Optional.ofNullable(child)
        .flatMap(present -> present.run.step())
        .filter(_ -> state.phase() == Phase.RUNNING)
        .map(Driver::running)
        .orElse(progress().status());
  }

  private static WorkflowStatus running(Call step) {
    return WorkflowStatus.of(Phase.RUNNING, "the " + step);
  }

  /// Stores an entry that is no call of the function.
  void arrive(Entry entry) {
    state.notebook.append(entry);
    Optional.ofNullable(child).ifPresent(present -> present.arrived(entry));
  }

  /// Whether no code of the function has had an effect, or will have one before [#resume()].
  boolean hasNotBegun() {
    return child == null
        && progress().isQueued()
        && progress().pending().isEmpty()
        && state.notebook.calls() == 0
        && state.frontier().next() == Next.NOT_BEGUN;
  }

  // --- the beginning of a run

  /// Called at the start of the workflow. The keeper may have served an earlier one of this name.
  void start() {
    next = Optional.empty();
    state.save(state.frontier().with(Next.NOT_BEGUN));
    resume();
  }

  /// Called at the start of the keeper.
  void load() {
    if (progress().isQueued()) {
      resume();
    } else if ((state.phase() == Phase.RUNNING && finishing().isEmpty())
        || (state.phase() == Phase.STUCK && ctx.reminder(WAKE).isEmpty())) {
      recover();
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
    String detail = "the next run, after " + restarts.count() + " runs without progress";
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
    Run.Cancel cancel = state.cancel();
    if (runs.isDraining()) {
      leaveToSuccessor();
      return;
    }
    Optional<RunQueue.Permit> permit = runs.queue.enter(state.self.name(), cancel != Run.Cancel.NO);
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
        present = new Child(ctx, state, runs, known);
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
    ctx.journal().markWork(true);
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
    ctx.journal().markWork(false);
    status.until().ifPresent(this::remind);
  }

  private void remind(Instant due) {
    Duration left = Duration.between(ctx.now(), due);
    ctx.remind(WAKE, left.isNegative() ? Duration.ZERO : left, new Command.Wake());
  }

  private void stuck(String detail) {
    Optional<Instant> nextTry = Optional.of(ctx.now().plus(Attempts.WHILE_STUCK));
    pause(new WorkflowStatus(Phase.STUCK, detail, nextTry));
  }

  // --- reports

  /// Handles the report of the runner, if there is one.
  void look() {
    Child present = child;
    Report report = present == null ? null : present.run.takeReport().orElse(null);
    if (present == null || report == null) {
      return;
    }
    store(present.run.take());
    switch (report) {
      case Report.Stepped() -> go(present);
      case Report.Closing() -> {
        if (!present.hasArrivals()) {
          arrive(Entry.note(Encoded.CLOSED, "inbox"));
        }
        go(present);
      }
      case Report.Waiting waiting -> await(present, waiting);
      case Report.Stuck(String detail, String cause) -> {
        child = null;
        stuck(detail);
        recordStop();
        state.count("stuck", cause);
        if (!present.knows(state.cancel())) {
          resume();
        }
      }
      case Report.Finished(End end) -> {
        child = null;
        finish(end);
      }
    }
  }

  private void go(Child present) {
    state.save(state.frontier().with(Next.BEGUN));
    present.go(state.cancel());
  }

  private void store(Run.Taken taken) {
    next = Optional.of(taken.next());
    append(taken.entries());
  }

  /// Stores calls of the function.
  void append(List<Entry> entries) {
    long before = state.notebook.calls();
    for (Entry entry : entries) {
      state.notebook.append(entry);
      ending.watchIfStarted(entry);
    }
    if (state.notebook.calls() > before
        && (progress().pending().isPresent() || state.phase() == Phase.STUCK)) {
      state.save(progress().withPending(Optional.empty()).with(RUNNING));
    }
  }

  private void await(Child present, Report.Waiting waiting) {
    Pending pending = waiting.pending();
    if (!progress().pending().equals(Optional.of(pending))) {
      var parent = new Recipient.Parent(state.self.id(), pending.key());
      waiting.awaited().ifPresent(other -> other.actor().send(new Command.Watch(parent)));
      if (waiting.needsHelp()) {
        state.count("stuck", pending.call().kind() == Call.Kind.UNDO ? "undo" : "step");
      }
    }
    state.save(progress().withPending(Optional.of(pending)).with(Restarts.NONE));
    pause(pending.status(waiting.needsHelp()));
    present.isWaiting = true;
    present.run.releasePermit();
    if (present.run.isCutOff()) {
      child = null;
    }
    boolean isLong =
        pending.call().kind() != Call.Kind.RECEIVE
            && pending.until().filter(ctx.now().plus(SHORT_WAIT)::isBefore).isPresent();
    if (present.hasArrivals() || !present.knows(state.cancel())) {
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
    ctx.journal().markWork(false);
    ctx.cancelReminder(WAKE);
    ending.finish(end);
  }

  // --- moves

  /// Called when the keeper ends in order. A running step goes on, and its result follows the
  /// workflow to its next keeper.
  void leave() {
    Child present = child;
    if (present == null) {
      return;
    }
    child = null;
    Run.Taken taken = present.run.takeLast();
    Duration timeout = state.self.type().stopTimeout();
    present.run.stop(ctx.system().settings().timeSource(), timeout);
    present.stop();
    store(taken);
    recordStop();
    if (taken.step().isPresent() && !state.self.codecs().storage().isClosing()) {
      String id = UUID.randomUUID().toString();
      runs.handOff(state.self, present.run, id);
      pause(running(taken.step().get()));
      awaitFinishing(new Finishing(id, ctx.now().plus(timeout), false));
    }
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
    if (finishing().filter(step -> step.id().equals(ended.id())).isEmpty()) {
      return;
    }
    long before = state.notebook.calls();
    state.save(state.frontier().withFinishing(Optional.empty()));
    append(ended.entries());
    if (state.notebook.calls() > before) {
      state.save(state.frontier().with(Next.NOT_BEGUN));
    }
    resume();
  }
}
