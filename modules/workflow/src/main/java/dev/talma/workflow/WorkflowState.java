package dev.talma.workflow;

import dev.talma.Context;
import dev.talma.spi.BehaviourContext;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.Optional;

/// The stored state and the journal of one workflow, as its keeper changes them.
///
/// *Threading*: the keeper.
final class WorkflowState {
  final WorkflowHandle<?, ?> self;
  final Notebook notebook;
  private final Context<Command> ctx;
  private Progress progress;

  WorkflowState(Context<Command> ctx, WorkflowHandle<?, ?> self) {
    this.ctx = ctx;
    this.self = self;
    this.notebook = new Notebook(self, ctx.journal());
    this.progress = ctx.saved(Progress.class).orElse(Progress.NONE);
  }

  Progress progress() {
    return progress;
  }

  Phase phase() {
    return progress.phase();
  }

  void save(Progress next) {
    if (!next.equals(progress)) {
      progress = next;
      ctx.save(next);
      ctx.journal().label(Optional.of(next.phase().name()));
    }
  }

  void save(WorkflowStatus status) {
    save(progress.with(status));
  }

  /// {@return what the store knows of the next call} Reads the journal.
  Frontier frontier() {
    long place = notebook.calls();
    return progress
        .frontier()
        .filter(stored -> stored.place() == place)
        .orElseGet(() -> Frontier.implied(place, phase() == Phase.STUCK));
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
    return frontier().isCancelledStuck() ? Run.Cancel.WHILE_STUCK : Run.Cancel.YES;
  }

  void delete() {
    progress = Progress.NONE;
    ctx.deleteState();
    ctx.journal().label(Optional.empty());
    notebook.clear();
  }

  void count(String event, String cause) {
    BehaviourContext.of(ctx).record(metrics -> metrics.workflow(self.type().name(), event, cause));
  }
}
