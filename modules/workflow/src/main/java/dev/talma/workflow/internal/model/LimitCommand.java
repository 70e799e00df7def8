package dev.talma.workflow.internal.model;

import dev.talma.Request;
import dev.talma.codec.KnownAs;
import dev.talma.durable.ActorId;
import dev.talma.jdbc.Pinned;
import dev.talma.plumbing.ActorRole;
import dev.talma.plumbing.InternalCommand;
import dev.talma.workflow.Limit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The messages of a `LimitActor`. They are stored, and go to other nodes, so their names must
/// stay.
@KnownAs("dev.talma.workflow.LimitCommand")
@ActorRole.Is(ActorRole.SERVICE)
public sealed interface LimitCommand extends Pinned, InternalCommand {
  /// Stands for a step or a workflow that wants a permit.
  ///
  /// @param id the key of the step, or the id of the workflow
  /// @param key a hash of [Limit#key]
  record Ticket(ActorId workflow, String id, long key, int priority) {
    /// {@return a name that no other ticket has} A fork has the keys of its origin.
    public String name() {
      return name(workflow, id);
    }

    public static String name(ActorId workflow, String id) {
      return id + " " + workflow.name();
    }
  }

  /// The reply is the serial number of the permit; empty if the ticket is in the wait queue now.
  ///
  /// @param timeout the time limit of the attempt; empty for a whole workflow
  record Acquire(Ticket ticket, Optional<Duration> timeout)
      implements LimitCommand, Request<LimitCommand, Optional<Long>> {}

  /// Gives a permit back.
  ///
  /// @param serial keeps a late release from freeing the permit of a later attempt
  record Release(String ticket, long serial) implements LimitCommand {}

  /// The workflow of a permit cannot be reached.
  record Unanswered(String ticket, long serial) implements LimitCommand {}

  record ChangeLimit(LimitRules rules)
      implements LimitCommand, Request<LimitCommand, Command.Answer> {}

  record ShowLimit() implements LimitCommand, Request<LimitCommand, Limit.Status> {}

  /// The reply has the workflows whose permits leave no room for a key. It is empty if there is
  /// room, if the limit is paused, or if a step holds one of these permits.
  record ShowHolders(long key) implements LimitCommand, Request<LimitCommand, List<String>> {}

  /// A rate may have room again.
  record Refill() implements LimitCommand {}

  /// The askers that wait for their turn may have waited long enough.
  record Dismiss() implements LimitCommand {}

  record Audit() implements LimitCommand {}
}
