package dev.talma.workflow.internal.model;

import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The phases as the labels of a store.
public final class PhaseLabels {
  /// The phases that a stored workflow can have.
  public static final List<Phase> STORED =
      Stream.of(Phase.values()).filter(it -> it != Phase.NOT_STARTED).toList();

  private PhaseLabels() {}

  /// {@return the phase of a label; empty for the label of another kind of actor}
  public static Optional<Phase> of(String label) {
    return STORED.stream().filter(it -> it.name().equals(label)).findFirst();
  }

  public static boolean isOpen(String label) {
    return of(label).filter(it -> !it.isEnded()).isPresent();
  }
}
