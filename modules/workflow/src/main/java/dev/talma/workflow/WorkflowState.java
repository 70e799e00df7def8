package dev.talma.workflow;

import dev.talma.Context;
import dev.talma.spi.BehaviourContext;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// The stored state and the journal of one workflow, as its keeper changes them.
///
/// *Threading*: the keeper.
final class WorkflowState {
  final WorkflowHandle<?, ?> self;
  final Notebook notebook;
  private final Context<Command> ctx;

  /// Its status is that of the function alone.
  private Progress progress;

  private Extras extras;
  private Progress stored;

  /// Where the open parallel steps stand; empty if there are none.
  private Optional<WorkflowStatus> parallel = Optional.empty();

  // Either of these sets the mark "has work".
  private boolean functionRuns;
  private boolean branchRuns;

  WorkflowState(Context<Command> ctx, WorkflowHandle<?, ?> self) {
    this.ctx = ctx;
    this.self = self;
    this.notebook = new Notebook(self, ctx.journal(), ctx.system().settings().timeSource());
    this.stored = ctx.saved(Progress.class).orElse(Progress.NONE);
    this.extras = stored.extras().orElse(Extras.NONE);
    this.progress = stored.with(extras.own().orElse(stored.status()));
    this.parallel = extras.own().map(_ -> stored.status());
  }

  Extras extras() {
    return extras;
  }

  /// {@return the status that callers see}
  WorkflowStatus status() {
    return stored.status();
  }

  boolean hasBranches() {
    return parallel.isPresent();
  }

  Progress progress() {
    return progress;
  }

  Phase phase() {
    return progress.phase();
  }

  void save(Progress next) {
    progress = next;
    Progress whole =
        next.with(parallel.map(this::combined).orElse(next.status()))
            .with(extras.withOwn(parallel.map(_ -> next.status())));
    if (!whole.equals(stored)) {
      stored = whole;
      ctx.save(whole);
      ctx.journal()
          .label(Optional.of(whole.phase()).filter(it -> it != Phase.NOT_STARTED).map(Phase::name));
    }
  }

  private WorkflowStatus combined(WorkflowStatus branches) {
    WorkflowStatus own = progress.status();
    boolean endsFirst =
        branches.phase() == Phase.WAITING
            && own.until().filter(branches.until().orElse(Instant.MAX)::isAfter).isPresent();
    return (own.phase() != Phase.WAITING || endsFirst || progress.isBackingOff()) ? own : branches;
  }

  void save(Extras next) {
    extras = next;
    save(progress);
  }

  /// @param status empty if no parallel step is open
  /// @param run whether one of them runs, or is due
  void saveBranches(
      Map<String, Branch.Stored> branches, Optional<WorkflowStatus> status, boolean run) {
    parallel = status;
    branchRuns = run;
    save(extras.withBranches(branches));
    markWork(functionRuns);
  }

  void markWork(boolean runs) {
    functionRuns = runs;
    ctx.journal().markWork(runs || branchRuns);
  }

  /// Sets a reminder; for a time in the past, it comes at once.
  void remind(String key, Instant due, Command message) {
    ctx.remind(key, Calls.bounded(Duration.between(ctx.now(), due)), message);
  }

  void save(WorkflowStatus status) {
    save(progress.with(status));
  }

  /// {@return what the store knows of the next call} Reads the journal.
  Frontier frontier() {
    return progress.frontierAt(notebook.calls());
  }

  /// Changes the state only if the journal does not imply the frontier.
  void save(Frontier frontier) {
    if (!frontier.equals(frontier())) {
      save(progress.with(frontier));
    }
  }

  Run.Cancel cancel() {
    if (!progress.isCancelled()) {
      return Run.Cancel.NO;
    }
    return frontier().cancel();
  }

  void delete() {
    progress = Progress.NONE;
    stored = Progress.NONE;
    extras = Extras.NONE;
    ctx.deleteState();
    ctx.journal().label(Optional.empty());
    notebook.clear();
  }

  void count(String event, String cause) {
    BehaviourContext.of(ctx).record(metrics -> metrics.workflow(self.type().name(), event, cause));
  }
}
