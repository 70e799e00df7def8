package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.Down;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.plumbing.InternalRequest;
import java.util.List;
import java.util.Objects;

/// The messages of a [DynamicSupervisor].
sealed interface DynamicSupervisorMessage extends DynamicSupervisor.Message {

  /// See [DynamicSupervisor#whichChildren].
  record WhichChildren()
      implements InternalRequest,
          DynamicSupervisorMessage,
          Request<DynamicSupervisor.Message, List<ChildInfo>> {}

  /// See [DynamicSupervisor#countChildren].
  record CountChildren()
      implements InternalRequest,
          DynamicSupervisorMessage,
          Request<DynamicSupervisor.Message, ChildCounts> {}

  /// See [DynamicSupervisor#startChild].
  record StartChild(ChildSpec<?> spec)
      implements DynamicSupervisorMessage, Request<DynamicSupervisor.Message, SupervisorReply> {
    public StartChild {
      Objects.requireNonNull(spec, "the spec of the child");
    }
  }

  /// See [DynamicSupervisor#terminateChild].
  record TerminateChild(ActorRef<?> child)
      implements DynamicSupervisorMessage, Request<DynamicSupervisor.Message, SupervisorReply> {
    public TerminateChild {
      Objects.requireNonNull(child, "child");
    }
  }

  /// A child has ended.
  record Ended(Down down) implements DynamicSupervisorMessage {}

  /// Sent when the wait before a restart is over.
  ///
  /// @param former the reference that the child had before its crash
  record StartNow(Child child, ActorRef<?> former) implements DynamicSupervisorMessage {}

  /// Sent when a restart has failed, and the supervisor has to start the child again.
  ///
  /// @param former the reference that the child had before its crash
  record TryAgain(Child child, ActorRef<?> former, ExitReason reason)
      implements DynamicSupervisorMessage {}
}
