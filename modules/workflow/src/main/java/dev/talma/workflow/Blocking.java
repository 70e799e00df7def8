package dev.talma.workflow;

import dev.talma.workflow.Call.Kind;
import dev.talma.workflow.Command.Blockers;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The part of a [Keeper] that serves the search for [Deadlocks].
///
/// *Threading*: the keeper.
record Blocking(WorkflowState state, Driver driver) {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");

  /// {@return what the workflow waits for; nothing if it can go on in another way}
  Blockers blockers() {
    WorkflowStatus own = state.progress().status();
    if (own.phase() != Phase.WAITING || own.until().isPresent()) {
      return Blockers.NONE;
    }
    List<Optional<Permit.Wanted>> permits = new ArrayList<>(driver.branches.wanted());
    Optional<Call> wait = state.progress().pending().map(Pending::toCall);
    List<String> workflows = List.of();
    if (state.extras().ticket().isPresent()) {
      permits.add(state.extras().wanted());
    } else if (wait.isEmpty()) {
      workflows = state.extras().child().stream().toList();
    } else if (wait.get().kind() == Kind.AWAIT) {
      workflows = List.of(wait.get().name());
    } else if (wait.get().kind() == Kind.JOIN) {
      workflows =
          state.openChildren().stream().filter(it -> Parallel.mayWaitFor(wait.get(), it)).toList();
    } else {
      return Blockers.NONE;
    }
    return permits.contains(Optional.<Permit.Wanted>empty())
        ? Blockers.NONE
        : new Blockers(workflows, permits.stream().flatMap(Optional::stream).distinct().toList());
  }

  /// Called when a limit asks for a permit, or offers one.
  void audited(Command.NeedsPermit question) {
    if (state.extras().permit().map(Permit::ticket).equals(Optional.of(question.ticket()))) {
      if (blockers().isEmpty()) {
        found(Optional.empty());
      } else {
        driver.runs.deadlocks.check(state.self);
      }
    } else if (question.isOffer()) {
      found(Optional.empty());
    }
  }

  /// @param advice empty if the workflow is in no deadlock
  void found(Optional<String> advice) {
    Optional<String> present = advice.filter(_ -> !blockers().isEmpty());
    if (present.isPresent() && state.extras().deadlock().isEmpty()) {
      LOG.error("The workflow {} is stuck in {}", state.self, present.get());
      state.count("stuck", "deadlock");
    }
    if (!present.equals(state.extras().deadlock())) {
      state.save(state.extras().withDeadlock(present));
    }
  }
}
