package dev.talma.workflow;

import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.type.WorkflowRef;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A page of the workflows that match a [WorkflowQuery].
///
/// @param entries the workflows, the newest first
/// @param next the [cursor][WorkflowQuery#withCursor] of the next page; empty on the last page. It is
///   safe in a URL, works on every node, and does not expire
/// @param <I> the type of the input
/// @param <R> the type of the result
public record WorkflowPage<I, R>(List<Entry<I, R>> entries, Optional<String> next) {
  /// A workflow as it was stored at the time of the query. The input and the result are decoded on
  /// demand, so one unreadable value does not fail the page.
  ///
  /// @param <I> the type of the input
  /// @param <R> the type of the result
  public static final class Entry<I, R> {
    private final WorkflowRef<I, R> workflow;
    private final Progress state;
    private final Encoded input;
    private final Instant started;
    private final Instant changed;

    Entry(
        WorkflowRef<I, R> workflow,
        Progress state,
        Encoded input,
        Instant started,
        Instant changed) {
      this.workflow = workflow;
      this.state = state;
      this.input = input;
      this.started = started;
      this.changed = changed;
    }

    /// {@return the name of the workflow}
    public String name() {
      return workflow.name();
    }

    /// {@return the stored status} The detail of a running workflow may be empty.
    public WorkflowStatus status() {
      return state.status();
    }

    /// {@return when the workflow has started} A fork keeps the time of the first run.
    /// It is [Instant#EPOCH] for a workflow of format 2, which has no times.
    public Instant started() {
      return started;
    }

    /// {@return the time of the last stored change} For an ended workflow, that is its end.
    public Instant changed() {
      return changed;
    }

    /// {@return when the workflow has ended; empty while it is open} Data of format 3 or earlier
    /// lack that time, so the result is then the time of the last change.
    public Optional<Instant> ended() {
      return state.isOpen() ? Optional.empty() : Optional.of(state.ended().orElse(changed));
    }

    /// {@return the input}
    ///
    /// @throws dev.talma.durable.UnreadableStateException if the current classes cannot read it
    public I input() {
      return workflow.codecs().read(workflow.type().input(), input);
    }

    /// {@return the result; empty unless the workflow is done}
    ///
    /// @throws dev.talma.durable.UnreadableStateException if the current classes cannot read it
    public Optional<R> result() {
      return state.result().map(it -> workflow.codecs().read(workflow.type().result(), it));
    }

    /// {@return the type, the name and the phase}
    @Override
    public String toString() {
      return workflow + " " + state.phase();
    }
  }
}
