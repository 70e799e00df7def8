package dev.talma.workflow.internal.run;

import dev.talma.durable.JournalEntry;
import dev.talma.durable.UnreadableStateException;
import dev.talma.durable.ValueCodec;
import dev.talma.durable.ValueType;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Cancels;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Extras;
import dev.talma.workflow.internal.model.Frontier;
import dev.talma.workflow.internal.model.Origin;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.model.RunReport;
import dev.talma.workflow.internal.model.WorkflowInbox;
import dev.talma.workflow.internal.type.OutcomeMessages;
import dev.talma.workflow.internal.type.StoredTypeResolver;
import dev.talma.workflow.internal.type.WorkflowLogContext;
import dev.talma.workflow.internal.type.WorkflowRef;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Executes the function of a stored workflow as a [Runner] does, in the calling thread.
/// [CallRecorder#stored] ends the execution at the first call without a stored result, so no step
/// runs.
public record DryRun<I, R>(
    WorkflowRef<I, R> self,
    LocalRuns runs,
    Function<Progress, Origin> origin,
    Function<Progress, LegacyReader> legacy) {

  /// Throws the exception that would make the workflow stuck, or that the reader of a value would
  /// get.
  public void check(Progress stored, List<JournalEntry> rows) throws Exception {
    Extras extras = stored.parts();
    if (stored.isOpen() || !rows.isEmpty()) {
      if (rows.isEmpty() || rows.getLast().number() != rows.size()) {
        throw new UnreadableStateException(
            "The journal lacks entries. Restore its rows in talma_entry");
      }
      List<Entry> journal = rows.stream().map(Entry::of).toList();

      Optional<Call> next = Optional.empty();
      for (Entry each : journal) {
        next = each.next(next);
      }
      Progress state = stored.ofFunction().knowing(Entry.callsIn(journal), next);
      replay(new RunStart(self, state, journal, runs, origin.apply(state), legacy.apply(state)));
      extras.checkpoints().values().forEach(this::readCheckpoint);
      for (Entry message : WorkflowInbox.unread(journal)) {
        self.type()
            .messageClass(message.messageClass())
            .ifPresent(it -> read(ValueType.of(it), message.value()));
      }
    }
    ValueCodec<I> _ = self.codecs().of(self.type().input()); // each new start needs both
    ValueCodec<R> _ = self.codecs().of(self.type().result());
    stored.result().ifPresent(result -> read(self.type().result(), result));
    self.type()
        .progress()
        .ifPresent(type -> extras.published().ifPresent(it -> read(ValueType.of(type), it)));
    stored
        .recipients()
        .forEach(each -> {
          Object _ = new OutcomeMessages<>(self).message(each, stored.end());
        });
  }

  /// Only the code of its step says which class reads a checkpoint, and that code does not run.
  private void readCheckpoint(Encoded value) {
    ValueType<?> type =
        StoredTypeResolver.of(self.type())
            .find(value.type())
            .orElseThrow(() ->
                new UnreadableStateException(
                    "A step has a checkpoint of the class %s, which the program no longer has. A rehearsal cannot know whether another class reads it. Keep the class until these steps have ended"
                        .formatted(value.type())));
    read(type, value);
  }

  private void read(ValueType<?> type, Encoded value) {
    Object _ = self.codecs().read(type, value);
  }

  private void replay(RunStart start) throws Exception {
    Frontier frontier = start.progress().frontierAt(Entry.callsIn(start.journal()));
    var log = new WorkflowLogContext(self.type().name(), self.name());
    var slot = new UncommittedOutcomes.Slot(new UncommittedOutcomes(), 0);
    var run = new Run(self, log, self.actorOf(self.id().toString()), frontier.next(), slot);
    boolean isOverdue = start.journal().stream().anyMatch(it -> it.value().is(Encoded.OVERDUE));
    Cancels cancels =
        start.progress().isCancelled()
            ? start.progress().cancels(isOverdue, frontier.place())
            : Cancels.NONE;
    var context = new RunContext(start, run, cancels);
    var runner = new Runner<>(self, start, run);
    Optional<UndoRegistry> undos = Optional.empty();
    try {
      if (self.type().limit().isPresent()) {
        context.requireDeclared(
            self.type().limit().get().apply(runner.input(context)), "the workflow");
      }
      var execution = new Execution<>(runner, context, null);
      undos = Optional.of(execution.flow.undos);
      RunReport.Finished _ = execution.run();
      context.requireLive();
    } catch (Throwable thrown) {
      Optional<String> lost = undos.flatMap(UndoRegistry::firstLost);
      if (context.isUnwinding() && lost.isPresent()) {
        throw new UnreadableStateException(lost.get(), thrown);
      }
      if (context.isUnwinding()) {
        return; // it has reached its current place
      }
      switch (context.fault().orElse(thrown)) {
        case Replay.MismatchException changed ->
            throw new UnreadableStateException("In the replay, " + changed.getMessage(), changed);
        case Exception failure -> throw failure;
        case Error error -> throw error;
        case Throwable other -> throw new IllegalStateException(other);
      }
    }
  }
}
