package dev.talma.workflow;

import dev.talma.durable.JournalEntry;
import dev.talma.durable.UnreadableStateException;
import dev.talma.durable.ValueCodec;
import dev.talma.durable.ValueType;
import java.util.List;

/// Executes the function of a stored workflow as a [Runner] does, in the calling thread.
/// [Calls#stored] ends the execution at the first call without a stored result, so no step runs.
record DryRun<I, R>(WorkflowHandle<I, R> self, LocalRuns runs) {

  /// Throws the exception that would make the workflow stuck, or that the reader of a value would
  /// get.
  void check(Progress stored, List<JournalEntry> rows) throws Exception {
    Extras extras = stored.extras().orElse(Extras.NONE);
    if (stored.isOpen() || !rows.isEmpty()) {
      if (rows.isEmpty() || rows.getLast().number() != rows.size()) {
        throw new UnreadableStateException(
            "The journal lacks entries. Restore its rows in talma_entry");
      }
      List<Entry> journal = rows.stream().map(Entry::of).toList();
      Progress own = stored.with(extras.own().orElse(stored.status()));
      replay(new Link.Start(self, own, extras, journal, runs));
      StoredTypes types = StoredTypes.of(self.type());
      extras
          .checkpoints()
          .values()
          .forEach(it -> types.find(it.type()).ifPresent(type -> read(type, it)));
      for (Entry message : Inbox.unread(journal)) {
        self.type()
            .messageClass(message.messageClass())
            .ifPresent(it -> read(ValueType.of(it), message.value()));
      }
    }
    ValueCodec<I> _ = self.codecs().of(self.type().input()); // each new start needs both
    ValueCodec<R> _ = self.codecs().of(self.type().result());
    stored.result().ifPresent(result -> read(self.type().result(), result));
    self.type()
        .declaredProgress()
        .ifPresent(type -> extras.published().ifPresent(it -> read(ValueType.of(type), it)));
    stored
        .recipients()
        .forEach(
            each -> {
              Object _ = each.message(self.codecs(), self.type(), self.name(), stored.end());
            });
  }

  private void read(ValueType<?> type, Encoded value) {
    Object _ = self.codecs().read(type, value);
  }

  private void replay(Link.Start start) throws Exception {
    Frontier frontier = start.progress().frontierAt(Entry.callsIn(start.journal()));
    var run = new Run(self, self.actorOf(self.id().toString()), frontier.next());
    boolean isOverdue = start.journal().stream().anyMatch(it -> it.value().is(Encoded.OVERDUE));
    Cancels cancels =
        start.progress().isCancelled()
            ? start.progress().cancels(start.extras(), isOverdue, frontier.place())
            : Cancels.NONE;
    var link = new Link(start, run, cancels);
    var runner = new Runner<>(self, start, run);
    try {
      if (self.type().hasLimit()) {
        link.requireDeclared(self.type().limitOf(runner.input(link)), "the workflow");
      }
      End _ = runner.execute(link, null);
      link.requireLive();
    } catch (Throwable thrown) {
      if (link.isUnwinding()) {
        return; // it has reached its present place
      }
      switch (link.fault().orElse(thrown)) {
        case Replay.MismatchException changed ->
            throw new UnreadableStateException("In the replay, " + changed.getMessage(), changed);
        case Exception failure -> throw failure;
        case Error error -> throw error;
        case Throwable other -> throw new IllegalStateException(other);
      }
    }
  }
}
