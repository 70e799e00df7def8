package dev.talma.workflow.internal.decide;

import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.ExecutionState;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.Permit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Answers the limits, which ask whether a permit is needed (law 5), and the search for deadlocks
/// (law 6).
record PermitQueryResponder(
    WorkflowState state, FunctionScheduler function, ParallelScheduler parallel) {
  void asked(MachineEvent.PermitAsked event) {
    Command.NeedsPermit question = event.question();
    state.reply(question, isNeeded(event));
    if (state.extras().permit().map(Permit::ticket).equals(Optional.of(question.ticket()))) {
      if (blockers().isEmpty()) {
        deadlock(Optional.empty());
      } else {
        state.emit(new MachineAction.SearchDeadlock());
      }
    } else if (question.isOffer()) {
      deadlock(Optional.empty());
    }
  }

  /// {@return whether the workflow waits for a permit, or may be using it}
  private boolean isNeeded(MachineEvent.PermitAsked event) {
    Command.NeedsPermit question = event.question();
    Optional<String> ticket = Optional.of(question.ticket());
    if (event.isAskedFor() && question.isOffer()) {
      function.run().ifPresent(it -> it.hasOffer = true);
    }
    if (state.extras().ticket().equals(ticket)
        && !question.isOutdated(state.extras().wanted().map(Permit.Wanted::limit))) {
      function.resume();
      return true;
    }
    return event.isAskedFor()
        || parallel.withKey(question.ticket()).filter(step -> isNeeded(question, step)).isPresent()
        || state
            .extras()
            .permit()
            .filter(it -> !question.isOutdated(Optional.of(it.limit())))
            .map(Permit::ticket)
            .equals(ticket)
        || (!question.isOffer()
            && (function.finishing().isPresent() || function.isRecovering() || event.isInUse()));
  }

  private boolean isNeeded(Command.NeedsPermit question, ParallelStepState step) {
    if (question.isOutdated(step.wanted.map(Permit.Wanted::limit))) {
      return false;
    }
    step.hasOffer |= step.hasRun && question.isOffer();
    if (step.isQueued()) {
      step.wake(state.now());
    }
    return step.hasRun
        || step.finishing.isPresent()
        || (step.isActive() && state.extras().bug().isEmpty() && !parallel.isHeld());
  }

  /// {@return what the workflow waits for; nothing if it can go on in another way}
  Command.Blockers blockers() {
    if (state.executionState().until().isPresent()) {
      return Command.Blockers.NONE;
    }
    List<Optional<Permit.Wanted>> permits = new ArrayList<>();
    parallel.all().forEach(it -> permits.add(it.wanted.filter(_ -> it.isQueued())));
    List<String> workflows = List.of();
    switch (state.executionState()) {
      case ExecutionState.AwaitingPermit _ -> permits.add(state.extras().wanted());
      case ExecutionState.AwaitingChild _ -> workflows = state.extras().child().stream().toList();
      case ExecutionState.Waiting(Pending wait) when state.isAt(Kind.AWAIT) ->
          workflows = List.of(wait.toCall().name());
      case ExecutionState.Waiting(Pending wait) when state.isAt(Kind.JOIN) ->
          workflows =
              state.journalCache.allOpenChildren(state.progress().id()).stream()
                  .filter(wait.toCall()::mayWaitFor)
                  .toList();
      default -> {
        return Command.Blockers.NONE;
      }
    }
    return permits.contains(Optional.<Permit.Wanted>empty())
        ? Command.Blockers.NONE
        : new Command.Blockers(
            workflows, permits.stream().flatMap(Optional::stream).distinct().toList());
  }

  /// @param advice empty if the workflow is in no deadlock
  void deadlock(Optional<String> advice) {
    Optional<String> present = advice.filter(_ -> !blockers().isEmpty());
    if (present.isPresent() && state.extras().deadlock().isEmpty()) {
      state.emit(new MachineAction.Notice.Deadlocked(present.get()));
      state.emit(new MachineAction.Count("stuck", "deadlock"));
    }
    if (!present.equals(state.extras().deadlock())) {
      state.changeExtras(it -> it.withDeadlock(present));
    }
  }
}
