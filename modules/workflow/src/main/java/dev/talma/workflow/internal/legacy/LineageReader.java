package dev.talma.workflow.internal.legacy;

import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.Lineage;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.run.CallRecorder;
import dev.talma.workflow.internal.run.LegacyReader;
import dev.talma.workflow.internal.run.RegisteredUndo;
import dev.talma.workflow.internal.run.UndoRegistry;
import java.util.Set;
import java.util.stream.Collectors;

/// Chooses the readers for one run. A workflow needs none unless release 12 or earlier has left data in it,
/// or in one of its children.
public final class LineageReader implements LegacyReader {
  private final Lineage lineage;

  public LineageReader(Progress state) {
    this.lineage = state.parts().lineage();
  }

  @Override
  public Reruns reruns() {
    return mayHaveOldRuns() ? new EarlierRuns(lineage) : Reruns.NONE;
  }

  @Override
  public Checks checks(CallRecorder calls, UndoRegistry undos) {
    return mayHaveOldRuns() || !calls.context.has(Encoded.STRICT)
        ? new UndoChecks(calls, undos, lineage)
        : Checks.NONE;
  }

  @Override
  public Checks finalChecks(Checks own, CallRecorder calls, UndoRegistry undos) {
    return own == Checks.NONE && (hasDoubtfulChild(calls) || mayHaveQuestion(calls, undos))
        ? new UndoChecks(calls, undos, lineage)
        : own;
  }

  /// Whether release 12 or earlier may have restarted or forked this workflow, or one of its origins. Its
  /// forks lack `tied`. The lineage does not say which release has made the origin of a fork's origin.
  private boolean mayHaveOldRuns() {
    return lineage
        .past()
        .filter(it -> it.tied().isEmpty() || !lineage.earlierOrigins().isEmpty() || hasOldFacts(it))
        .isPresent();
  }

  private static boolean hasOldFacts(Lineage.Past past) {
    return !past.effects().isEmpty()
        || !past.undos().isEmpty()
        || !past.refusals().isEmpty()
        || !past.children().isEmpty()
        || !past.inputs().isEmpty();
  }

  private static boolean hasDoubtfulChild(CallRecorder calls) {
    return calls.children.after(0).stream()
        .map(it -> calls.context.inbox().remains(it.key()))
        .anyMatch(it -> it.isDoubtful() || it.hasOtherTime());
  }

  /// Whether the journal continues with an undo that the code does not have. That may be a stored question.
  private static boolean mayHaveQuestion(CallRecorder calls, UndoRegistry undos) {
    Set<String> names = undos.sincePivot().map(RegisteredUndo::name).collect(Collectors.toSet());
    return calls
        .replay
        .callsAhead()
        .anyMatch(it -> it.kind() == Kind.UNDO && !names.contains(it.name()));
  }
}
