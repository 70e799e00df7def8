package dev.talma.workflow.internal.limit;

import dev.talma.TalmaException;
import dev.talma.durable.StoreException;
import dev.talma.workflow.internal.model.LimitCommand;
import dev.talma.workflow.internal.model.LimitUse;
import dev.talma.workflow.internal.model.Permit;
import dev.talma.workflow.internal.type.StepTelemetry;
import dev.talma.workflow.internal.type.WorkflowRef;
import java.time.Duration;
import java.util.Optional;

/// The requests of one workflow to its limits.
///
/// *Threading*: any thread.
public record LimitClient(WorkflowRef<?, ?> workflow) {
  /// {@return a permit; empty if the limit offers one later}
  ///
  /// @param id see [LimitCommand.Ticket#id()]
  /// @throws StoreException if the limit does not answer now
  public Optional<Permit> acquire(LimitUse limit, String id, Optional<Duration> timeout) {
    var ticket = new LimitCommand.Ticket(workflow.id(), id, limit.wanted().key(), limit.priority());
    var request = new LimitCommand.Acquire(ticket, timeout);
    try {
      return StepTelemetry.untraced(
              workflow.system(), () -> LimitActor.of(workflow.system(), limit.name()).ask(request))
          .map(serial -> new Permit(limit.name(), id, serial));
    } catch (TalmaException away) {
      throw new StoreException("The limit " + limit.name() + " does not answer", away);
    }
  }

  /// Gives a permit back. If the message is lost, the audit of the limit finds the permit.
  public void release(Permit permit) {
    String ticket = LimitCommand.Ticket.name(workflow.id(), permit.ticket());
    LimitActor.tell(
        workflow.system(), permit.limit(), new LimitCommand.Release(ticket, permit.serial()));
  }
}
