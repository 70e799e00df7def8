package dev.talma.workflow.internal.actor;

import dev.talma.durable.Storage;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.internal.decide.RetryRule;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.Progress;
import dev.talma.workflow.internal.model.StepInProgress;
import dev.talma.workflow.internal.type.WorkflowRef;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Remembers the steps of one type that keep failing on this node, although their workflows are not
/// stuck. The store cannot find them without reading all waiting workflows.
///
/// *Threading*: any thread.
final class FailingSteps {
  private static final int OFTEN = 3;
  private static final int MOST = 1_000;

  /// After its next attempt was due for so long, a workflow has gone on elsewhere.
  private static final Duration FORGOTTEN = Duration.ofHours(1);

  private final Map<String, StepInProgress> byName = new ConcurrentHashMap<>();

  /// Called for each new state of a workflow.
  void saved(WorkflowRef<?, ?> workflow, Progress state) {
    boolean mayFail =
        (state.pending().isPresent() || state.extras().isPresent())
            && state.phase() != WorkflowStatus.Phase.STUCK;
    Optional<Pending> worst =
        mayFail
            ? state
                .failingCalls()
                .filter(it -> it.attempts() >= OFTEN && it.attempts() != RetryRule.FINAL)
                .max(Comparator.comparingInt(Pending::attempts))
            : Optional.empty();
    if (worst.isEmpty()) {
      byName.remove(workflow.name());
    } else if (byName.size() < MOST || byName.containsKey(workflow.name())) {
      Instant now = workflow.system().settings().timeSource().now();
      byName.put(workflow.name(), new StepInProgress(workflow.id(), worst.get(), now, ""));
    }
  }

  List<StepInProgress> all(Storage storage, Instant now) {
    byName
        .values()
        .removeIf(it ->
            !storage.isLocal(it.workflow())
                || it.step().until().orElse(it.since()).plus(FORGOTTEN).isBefore(now));
    return List.copyOf(byName.values());
  }
}
