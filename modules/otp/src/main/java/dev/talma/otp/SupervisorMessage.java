package dev.talma.otp;

import dev.talma.Down;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.plumbing.InternalRequest;
import java.util.List;
import java.util.Objects;

/// The messages of a [Supervisor].
sealed interface SupervisorMessage extends Supervisor.Message {

  /// See [Supervisor#whichChildren].
  record WhichChildren()
      implements InternalRequest, SupervisorMessage, Request<Supervisor.Message, List<ChildInfo>> {}

  /// See [Supervisor#countChildren].
  record CountChildren()
      implements InternalRequest, SupervisorMessage, Request<Supervisor.Message, ChildCounts> {}

  /// See [Supervisor#getChildSpec].
  record GetChildSpec(String id)
      implements InternalRequest, SupervisorMessage, Request<Supervisor.Message, SupervisorReply> {
    public GetChildSpec {
      Objects.requireNonNull(id, "id");
    }
  }

  /// See [Supervisor#startChild].
  record StartChild(ChildSpec<?> spec)
      implements SupervisorMessage, Request<Supervisor.Message, SupervisorReply> {
    public StartChild {
      Objects.requireNonNull(spec, "the spec of the child");
    }
  }

  /// See [Supervisor#terminateChild].
  record TerminateChild(String id)
      implements SupervisorMessage, Request<Supervisor.Message, SupervisorReply> {
    public TerminateChild {
      Objects.requireNonNull(id, "id");
    }
  }

  /// See [Supervisor#restartChild].
  record RestartChild(String id)
      implements SupervisorMessage, Request<Supervisor.Message, SupervisorReply> {
    public RestartChild {
      Objects.requireNonNull(id, "id");
    }
  }

  /// See [Supervisor#deleteChild].
  record DeleteChild(String id)
      implements SupervisorMessage, Request<Supervisor.Message, SupervisorReply> {
    public DeleteChild {
      Objects.requireNonNull(id, "id");
    }
  }

  /// A child has ended.
  record Ended(Down down) implements SupervisorMessage {}

  /// Sent when the wait before a restart is over.
  record StartNow(Child.Ticket ticket) implements SupervisorMessage {}

  /// Sent when a restart has failed, and the supervisor has to start the child again.
  record TryAgain(Child child, Child.Ticket ticket, ExitReason reason)
      implements SupervisorMessage {}
}
