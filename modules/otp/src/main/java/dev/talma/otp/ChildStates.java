package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.otp.ChildInfo.State;
import dev.talma.plumbing.BehaviourContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The states of the children of a supervisor at one moment. All calls of the supervisor answer
/// from these states, so their answers agree.
///
/// A supervisor gets the signal of an end only after the clean-up of the child. These states
/// already show what the supervisor will do at that signal.
final class ChildStates {
  private final Map<Child, State> states = new LinkedHashMap<>();

  /// @param children all children, in the order of their specs
  ChildStates(List<Child> children, Strategy strategy, BehaviourContext<?> ctx) {
    int firstOfGroup = children.size();
    for (int i = 0; i < children.size(); i++) {
      Child child = children.get(i);
      State own = ownState(child, ctx);
      states.put(child, own);
      if (own == State.RESTARTING && child.ref() != null && strategy != Strategy.ONE_FOR_ONE) {
        firstOfGroup = strategy == Strategy.ONE_FOR_ALL ? 0 : Math.min(firstOfGroup, i);
      }
    }
    for (Child sibling : children.subList(firstOfGroup, children.size())) {
      if (sibling.spec.restart() != RestartType.TEMPORARY) {
        states.put(sibling, State.RESTARTING);
      }
    }
  }

  /// {@return the state of a child, whatever happens to its siblings}
  static State ownState(Child child, BehaviourContext<?> ctx) {
    ActorRef<?> ref = child.ref();
    if (ref == null) {
      return child.isWaiting() ? State.RESTARTING : State.STOPPED;
    }
    boolean hasEnded = !ref.isAlive(); // read first: the reason is final only after the end
    Optional<ExitReason> reason = ctx.endingReason(ref);
    if (reason.isEmpty()) {
      return State.RUNNING;
    }
    RestartType restart = child.spec.restart();
    if (restart.restartsAfter(reason.get())) {
      return State.RESTARTING;
    }
    // a transient child restarts after all if its clean-up crashes or is killed
    return restart == RestartType.TRANSIENT && !hasEnded ? State.RUNNING : State.STOPPED;
  }

  State of(Child child) {
    return Objects.requireNonNull(states.get(child));
  }

  List<ChildInfo> infos() {
    return states.keySet().stream().map(this::info).toList();
  }

  private ChildInfo info(Child child) {
    State state = of(child);
    Optional<ActorRef<?>> ref = Optional.ofNullable(state == State.RUNNING ? child.ref() : null);
    return new ChildInfo(child.spec.id(), child.spec.type(), state, ref);
  }

  ChildCounts counts() {
    long active = states.values().stream().filter(State.RUNNING::equals).count();
    long supervisors =
        states.keySet().stream().filter(child -> child.spec.type() == ChildType.SUPERVISOR).count();
    return new ChildCounts((int) active, (int) supervisors, states.size() - (int) supervisors);
  }
}
