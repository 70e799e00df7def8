package dev.talma.workflow.internal.legacy;

import dev.talma.workflow.internal.model.Lineage;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.run.CallRecorder;
import dev.talma.workflow.internal.run.LegacyReader;
import dev.talma.workflow.internal.run.UndoRegistry;
import java.util.List;

/// Chooses the readers for one run, by what the workflow has stored of its earlier runs.
public final class LineageReader implements LegacyReader {
  private final Lineage lineage;

  public LineageReader(Progress state) {
    this.lineage = state.parts().lineage();
  }

  @Override
  public Reruns reruns() {
    return lineage.past().isEmpty() && lineage.keys().isEmpty()
        ? Reruns.NONE
        : new EarlierRuns(lineage);
  }

  @Override
  public List<String> origins() {
    return lineage.origins();
  }

  @Override
  public Checks checks(CallRecorder calls, UndoRegistry undos) {
    return new UndoChecks(calls, undos, lineage);
  }
}
