package dev.talma.workflow.inspect;

import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.ExecutionState;
import dev.talma.workflow.internal.model.PhaseLabels;
import dev.talma.workflow.internal.model.Progress;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// The beginning of a workflow's state. The end of the JSON may be cut off, as it is in a list.
public final class WorkflowJson {
  private final Map<String, String> state;

  private WorkflowJson(Map<String, String> state) {
    this.state = state;
  }

  public static WorkflowJson of(String json) {
    return new WorkflowJson(JsonValues.of(json));
  }

  /// {@return the whole state of a workflow} If a part is unreadable, it has only the status.
  @SuppressWarnings("exports") // only this module calls it
  public static Optional<Progress> read(StoreAdmin store, ActorId workflow) {
    return store.read(workflow).flatMap(Loaded::state).flatMap(WorkflowJson::parse);
  }

  /// As [#read(StoreAdmin, ActorId)], for the whole JSON of a state.
  static Optional<Progress> parse(String json) {
    return StoredJson.read(StoredJson.STATES, json)
        .or(() -> of(json).outline())
        .filter(it -> it.phase() != Phase.NOT_STARTED);
  }

  /// {@return the whole state of a listed workflow} Reads it if the row has only its beginning.
  static Optional<Progress> read(StoreAdmin store, StoreAdmin.Row row) {
    return row.state()
        .flatMap(it -> StoredJson.read(StoredJson.STATES, it))
        .or(() -> read(store, row.actor()));
  }

  private Optional<Progress> outline() {
    return phase()
        .flatMap(PhaseLabels::of)
        .map(it ->
            Progress.of(at("/id").orElseThrow(), Map.of(), new ExecutionState.NotStarted())
                .with(new WorkflowStatus(it, detail().orElse(""), until())));
  }

  /// {@return whether a workflow in this phase has not ended}
  public static boolean isOpen(String phase) {
    return PhaseLabels.isOpen(phase);
  }

  /// {@return the phase; empty if this is not the state of a workflow}
  public Optional<String> phase() {
    return at("/id").flatMap(_ -> at("/status/phase"));
  }

  public Optional<String> detail() {
    return at("/status/detail");
  }

  public Optional<Instant> until() {
    return at("/status/until").map(Instant::parse);
  }

  public boolean isCancelled() {
    return Boolean.parseBoolean(state.get("/isCancelled"));
  }

  private Optional<String> at(String path) {
    return Optional.ofNullable(state.get(path));
  }
}
