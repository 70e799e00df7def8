package dev.talma.workflow.internal.decide;

import dev.talma.spi.PlainText;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.End;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.Recipient;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Decides on what comes for the function: messages, the ends of other workflows, and the values
/// of its running steps.
record Arrivals(WorkflowState state, FunctionScheduler function) {
  /// {@return the refusal}
  Optional<String> deliver(Command.Deliver deliver) {
    if (state.history.hasMessage(deliver.id())) {
      return Optional.empty();
    }
    Optional<String> why = whyNoMessage();
    if (why.isPresent()) {
      return Optional.of(
          PlainText.of("The message \"" + deliver.id() + "\" was not delivered. " + why.get()));
    }
    function.arrive(Entry.ofMessage(deliver.messageClass(), deliver.id(), deliver.message()));
    if (state.phase() == Phase.WAITING
        && state.isAt(new Call(Kind.RECEIVE, deliver.messageClass()))) {
      function.resume();
    }
    return Optional.empty();
  }

  private Optional<String> whyNoMessage() {
    Rules rules = state.rules;
    if (!state.isOpen()) {
      return Optional.of(state.explainEnd());
    }
    if (state.history.has(Encoded.CLOSED)) {
      return Optional.of("The workflow " + rules.name() + " has closed its inbox");
    }
    return state.history.size() >= rules.maxEntries()
        ? Optional.of(History.isFull(rules.name(), rules.maxEntries()))
        : Optional.empty();
  }

  /// Called when a workflow has ended that this one has started, awaits, or has cancelled.
  void ended(Command.Ended ended) {
    if (Recipient.Parent.isOfPivot(ended.key())) {
      function.childHasNews();
      return;
    }
    Optional<String> started =
        Recipient.Parent.startedBy(state.progress().id(), ended.key()).filter(_ -> state.isOpen());
    Optional<String> awaited =
        state
            .progress()
            .pending()
            .filter(it -> it.toCall().kind() == Kind.AWAIT)
            .filter(
                it ->
                    ended.key().equals(it.key()) || started.equals(Optional.of(it.toCall().name())))
            .map(it -> it.toCall().name());
    Optional<String> other = awaited.or(() -> started);
    if (other.isPresent()) {
      End end = ended.end();
      Encoded value =
          end.result()
              .orElseGet(() -> state.rules.values().write(Failure.of(end.explain(other.get()))));
      function.arrive(new Entry(new Call(Kind.ENDED, ended.key()), value));
      awaited.ifPresent(_ -> function.resume());
    }
  }

  /// Replaces a checkpoint or the progress.
  void store(Command.StoreValue value) {
    if (state.isOpen() && value.step().isEmpty()) {
      state.changeExtras(it -> it.withPublished(Optional.of(value.value())));
    } else if (state.isOpen()) {
      Map<String, Encoded> checkpoints = new HashMap<>(state.extras().checkpoints());
      checkpoints.put(value.step().orElseThrow(), value.value());
      state.changeExtras(it -> it.withCheckpoints(checkpoints));
    }
  }

  Optional<Encoded> show(Command.ShowValue wanted) {
    return wanted.step().isEmpty()
        ? state.extras().published()
        : wanted.step().map(state.extras().checkpoints()::get);
  }
}
