package dev.talma.workflow.internal.actor;

import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.admin.RemoteNodeStatus;
import dev.talma.workflow.internal.decide.StepDrainDecider;
import dev.talma.workflow.internal.model.Command;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Watches the draining nodes: those that are shutting down while steps of one workflow still run
/// on them. A platform kills such a node at the end of its grace period, and its steps then need
/// not wait for further heartbeats.
///
/// *Threading*: the workflow's actor.
final class DrainingNodeDeathWatch {
  private static final String TIMER = "closing nodes";
  private static final Duration PERIOD = Duration.ofMillis(250);

  /// The sender of the last heartbeat, by the id of the step.
  private final Map<String, ActorRef<?>> senders = new HashMap<>();

  /// Called after each message. {@return an end without an outcome for each step whose node is dead}
  List<Command.StepEnded> lostSteps(String type, Command message, Context<Command> ctx) {
    if (message instanceof Command.StepRuns(String id)) {
      ctx.sender()
          .filter(it -> RemoteNodeStatus.isClosing(it, type))
          .ifPresent(it -> senders.put(id, it));
    } else if (message instanceof Command.StepEnded ended && senders.remove(ended.id()) != null) {
      ctx.timers().cancel(TIMER);
    }
    if (senders.isEmpty()) {
      return List.of();
    }
    List<String> lost =
        senders.entrySet().stream()
            .filter(it -> RemoteNodeStatus.isDead(it.getValue(), StepDrainDecider.AFTER_OUTAGE))
            .map(Map.Entry::getKey)
            .toList();
    lost.forEach(senders::remove);
    if (!senders.isEmpty()) {
      ctx.timers().start(TIMER, new Command.TakeReport(), PERIOD);
    }
    return lost.stream()
        .map(id -> new Command.StepEnded(id, List.of(), Optional.empty(), Optional.empty()))
        .toList();
  }
}
