package dev.talma.workflow.inspect;

import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.Progress;
import java.util.List;
import java.util.Optional;

/// Why a workflow is stuck.
public enum StuckKind {
  /// An undo fails.
  UNDO,
  /// A step has used up its attempts, and waits for an operator.
  WAITS_FOR_HELP,
  /// A step fails after a pivot or in a type that keeps trying, and is tried again each minute.
  KEEPS_FAILING,
  /// The code fails or differs from the journal, or the workflow is in a deadlock.
  CODE;

  /// {@return the kind for a listed workflow; empty unless it is stuck} Reads its state if necessary.
  public static Optional<StuckKind> of(StoreAdmin store, StoreAdmin.Row row) {
    if (!row.label().equals(Optional.of(StoreAdmin.STUCK))) {
      return Optional.empty();
    }
    return WorkflowJson.read(store, row).map(StuckKind::of);
  }

  private static StuckKind of(Progress state) {
    List<Pending> failing = state.failingCalls().toList();
    if (failing.isEmpty()
        || state.parts().bug().isPresent()
        || state.parts().deadlock().isPresent()) {
      return CODE;
    }
    if (failing.getFirst().toCall().kind() == Call.Kind.UNDO) {
      return UNDO;
    }
    return failing.stream().anyMatch(Pending::waitsForHelp) ? WAITS_FOR_HELP : KEEPS_FAILING;
  }
}
