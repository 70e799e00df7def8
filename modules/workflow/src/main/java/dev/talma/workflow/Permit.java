package dev.talma.workflow;

import dev.talma.TalmaException;
import dev.talma.durable.StoreException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/// A permit of a [Limit], as its workflow knows it.
///
/// @param ticket see [LimitCommand.Ticket#id()]
record Permit(String limit, String ticket, long serial) {

  /// The limit that a waiting step or workflow needs a permit of.
  ///
  /// @param key a hash of [Limit#key]
  record Wanted(String limit, long key) {
    static Wanted of(Limit limit) {
      byte[] key = limit.key.getBytes(StandardCharsets.UTF_8);
      return new Wanted(limit.name(), UUID.nameUUIDFromBytes(key).getLeastSignificantBits());
    }
  }

  /// A place in the backlog of a limit.
  record Queue(String ticket, Wanted wanted) {}

  /// {@return a permit; empty if the limit offers one later}
  ///
  /// @throws StoreException if the limit does not answer now
  static Optional<Permit> acquire(
      WorkflowHandle<?, ?> workflow, Limit limit, String id, Optional<Duration> timeout) {
    long key = Wanted.of(limit).key;
    var request =
        new LimitCommand.Acquire(
            new LimitCommand.Ticket(workflow.id(), id, key, limit.priority), timeout);
    try {
      return Instruments.untraced(
              workflow.system(), () -> LimitActor.of(workflow.system(), limit.name()).ask(request))
          .map(serial -> new Permit(limit.name(), id, serial));
    } catch (TalmaException away) {
      throw new StoreException("The limit " + limit.name() + " does not answer", away);
    }
  }

  /// If the message is lost, the audit of the limit finds the permit.
  void release(WorkflowHandle<?, ?> workflow) {
    LimitActor.tell(
        workflow.system(),
        limit,
        new LimitCommand.Release(LimitCommand.Ticket.name(workflow.id(), ticket), serial));
  }
}
