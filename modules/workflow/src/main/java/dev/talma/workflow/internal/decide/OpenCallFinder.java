package dev.talma.workflow.internal.decide;

import dev.talma.workflow.internal.model.Branch;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.StepFailureCompactor;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Finds the calls of a workflow that have begun, and have no result yet. It has no effects.
record OpenCallFinder(WorkflowState state) {
  /// The journal has the start and the key of each further parallel step.
  private static final int MAX_CALLS = 20;

  private static final Set<Kind> WITH_CODE = Set.of(Kind.STEP, Kind.ASK, Kind.UNDO);

  List<Pending> all() {
    Stream<Pending> parallel =
        new TreeMap<>(StepFailureCompactor.restore(state.extras().branches()))
            .values().stream().map(Branch.Stored::pending).filter(it -> it.failure().isPresent());
    Optional<Pending> own =
        state
            .progress()
            .pending()
            .or(() ->
                state
                    .frontier()
                    .call()
                    .filter(it -> WITH_CODE.contains(it.kind()))
                    .map(this::firstAttempt));
    return Stream.concat(own.stream(), parallel).limit(MAX_CALLS).toList();
  }

  /// The state has only the name of a step in its first attempt.
  private Pending firstAttempt(Call call) {
    List<Entry> journal = state.journalCache.entries();
    int earlier = (int) journal.stream().filter(it -> it.call().equals(call)).count();
    String key = state.extras().lineage().key(state.progress().id(), call, earlier + 1);
    return Pending.of(call, key, state.now(), Optional.empty())
        .begunAt(
            Entry.endOfLastCall(journal).filter(_ -> state.progress().stepAfterRepair().isEmpty()));
  }
}
