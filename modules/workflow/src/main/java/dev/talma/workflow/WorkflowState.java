package dev.talma.workflow;

import dev.talma.Context;
import dev.talma.spi.BehaviourContext;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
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
    if (next.phase() != Phase.WAITING && extras.deadlock().isPresent()) {
      extras = extras.withDeadlock(Optional.empty());
    }
    Optional<WorkflowStatus> shown =
        extras
            .deadlock()
            .map(advice -> WorkflowStatus.of(Phase.STUCK, advice))
            .or(() -> parallel.map(this::combined));
    Progress whole =
        next.with(shown.orElse(next.status())).with(extras.withOwn(shown.map(_ -> next.status())));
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

  Cancels cancel() {
    return progress.isCancelled()
        ? progress.cancels(extras, notebook.note(Encoded.OVERDUE).isPresent(), notebook.calls())
        : Cancels.NONE;
  }

  /// Whether a cancellation is on its way to the function.
  boolean isCancelDue() {
    return progress.isCancelled()
        && !notebook.hasEnding()
        && !isPastPivot()
        && cancel().isDue(notebook.cancellations(), notebook.note(Encoded.RETURNED).isPresent());
  }

  /// Whether the workflow has passed a pivot, or knows that a child has.
  boolean isPastPivot() {
    return notebook.note(Encoded.PIVOT).or(() -> notebook.note(Encoded.TOO_LATE)).isPresent();
  }

  /// {@return the children whose ends have not arrived}
  List<String> openChildren() {
    Map<String, String> open = new LinkedHashMap<>();
    Map<Call, Integer> starts = new HashMap<>();
    for (Entry entry : notebook.entries()) {
      if (entry.isStart()) {
        int number = starts.merge(entry.call(), 1, Integer::sum);
        if (entry.value().equals(Encoded.CHILD)) {
          open.put(
              Recipient.Parent.keyOfStart(progress.id(), entry.call(), number),
              entry.call().name());
        }
      } else if (entry.call().kind() == Call.Kind.ENDED) {
        open.remove(entry.call().name());
      }
    }
    return List.copyOf(open.values());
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
