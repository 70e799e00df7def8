package dev.talma.observer;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.inspect.Inspection;
import dev.talma.workflow.inspect.Step;
import dev.talma.workflow.inspect.WorkflowJson;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A workflow as its store has it. The page reads it without the classes of the program, and
/// without starting it.
///
/// @param status the status of the workflow
/// @param timeline what has happened, in order. If the workflow is stuck at an undo, that undo is
///   the last event
/// @param hasMore whether the journal has further entries after the timeline
/// @param result the result as JSON; empty unless the workflow is done
record StoredWorkflow(
    Status status, List<Event> timeline, boolean hasMore, Optional<String> result) {

  /// The status of a workflow.
  ///
  /// @param phase the name of the phase, such as `WAITING`
  /// @param detail the current wait, or why the workflow is stuck or has failed
  /// @param until when a waiting or stuck workflow continues at the latest
  /// @param isCancelled whether the workflow was asked to cancel
  record Status(String phase, String detail, Optional<Instant> until, boolean isCancelled) {

    /// {@return the status in a stored state; empty if it is not the state of a workflow}
    ///
    /// @param state the state as JSON; its end may be cut off
    static Optional<Status> of(String state) {
      WorkflowJson json = WorkflowJson.of(state);
      return json.phase()
          .map(phase ->
              new Status(phase, json.detail().orElse(""), json.until(), json.isCancelled()));
    }

    /// {@return whether the workflow has not ended}
    public boolean isOpen() {
      return WorkflowJson.isOpen(phase);
    }
  }

  /// An entry of the journal.
  ///
  /// @param number its place, from 1
  /// @param kind such as `input`, `step`, `sleep`, `message`, `pivot` or `undo`
  /// @param name the name of the step, wait or message
  /// @param outcome `ok`, `failed`, `timeout` or `cancelled`; for an undo also `skipped` or `stuck`
  /// @param value the result or message as JSON, or the exception of a failure; may be an empty
  ///   string
  record Event(long number, String kind, String name, String outcome, String value) {

    private static Event of(Step step) {
      return new Event(step.number(), step.kind(), step.name(), step.outcome(), step.value());
    }
  }

  /// {@return a workflow; empty if the store has no workflow with this name}
  ///
  /// @param store the store
  /// @param workflow the type and the name of the workflow
  /// @param limit the greatest number of events; below [Integer#MAX_VALUE]
  /// @throws dev.talma.durable.StoreException if the store cannot be reached
  static Optional<StoredWorkflow> read(StoreAdmin store, ActorId workflow, int limit) {
    return Inspection.read(store, workflow, read -> read <= limit).map(it -> of(it, limit));
  }

  static StoredWorkflow of(Inspection workflow, int limit) {
    WorkflowStatus status = workflow.status();
    return new StoredWorkflow(
        new Status(status.phase().name(), status.detail(), status.until(), workflow.isCancelled()),
        workflow.entries(limit).stream().map(Event::of).toList(),
        workflow.hasMoreThan(limit),
        workflow.result());
  }
}
