package dev.talma.internal.durable;

import dev.talma.ActorType;
import dev.talma.admission.RetryGate;
import dev.talma.durable.ActorId;
import dev.talma.durable.Retries;
import dev.talma.internal.durable.actor.Reminders;
import dev.talma.internal.durable.commit.UnitOfWork;
import dev.talma.internal.durable.io.Committer;
import dev.talma.internal.durable.io.SystemHost;
import dev.talma.internal.work.DurableWork;
import java.time.Duration;
import java.util.Optional;

/// Leads the failed reminders of one actor through the retry lanes of its type. A reminder that has
/// to wait gets a later time in the store, so its actor handles other messages, and may end.
///
/// *Threading*: only the actor.
record ReminderRetryLanes(
    DurableSystem system, ActorType<?> type, ActorId id, Reminders reminders) {
  private RetryGate lanes() {
    return system.admission.gate(id.type()).retries();
  }

  /// {@return empty if the reminder has to wait}
  ///
  /// @param isNested whether the actor is in the middle of another message, and so cannot store a wait
  Optional<RetryGate.Running> enter(
      DurableWork.Reminder work, boolean isNested, Committer committer) {
    if (work.attempts() == 0) {
      return Optional.of(RetryGate.Running.NONE);
    }
    int left = type.retries().orElseGet(Retries::standard).attempts() - work.attempts() - 1;
    SystemHost host = system.host;
    Runnable invite = invitation(host, id);
    return switch (lanes()
        .enter(id.name(), work.id(), isNested ? RetryGate.AT_ONCE : left, invite)) {
      case RetryGate.Running lane -> Optional.of(lane);
      case RetryGate.Wait(Duration atMost) -> {
        UnitOfWork internal = new UnitOfWork();
        reminders.postpone(work, host.time().now().plus(atMost), internal);
        committer.addInternal(internal);
        yield Optional.empty();
      }
    };
  }

  /// It is static, so that a ticket keeps no data of the actor in memory.
  private static Runnable invitation(SystemHost host, ActorId actor) {
    return () -> host.inBackground("talma-reminders", () -> host.wake(actor));
  }

  /// Delivers the reminders that are invited. {@return whether there is one}
  boolean ringInvited() {
    boolean hasRung = false;
    for (String each : lanes().invited(id.name())) {
      if (reminders.ring(each)) {
        hasRung = true;
      } else if (type.companion().isEmpty()) { // a workflow has tickets for its steps, too
        lanes().withdraw(id.name(), each);
      }
    }
    return hasRung;
  }
}
