package dev.talma.internal;

import dev.talma.admission.WorkGate;
import dev.talma.admission.WorkGate.Demand;
import dev.talma.internal.work.Work;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A stored message or a reminder at the front of a mailbox, as the admission control sees it.
record MailboxItem(
    ActorRuntime<?> cell, String name, Envelope envelope, Work work, WorkGate.Past past)
    implements WorkGate.Item {
  @Override
  public String id() {
    return work.retries() + "/" + work.id();
  }

  @Override
  public String kind() {
    return envelope.messageType();
  }

  /// The actor waits meanwhile, so its own list does not change.
  @Override
  public Demand demand() {
    if (cell.life != Life.RUNNING || cell.system.isClosing()) {
      return Demand.GONE;
    }
    if (isNested()) {
      return Demand.ACTOR;
    }
    if (!has(MailboxItem::isAwaited)) {
      return Demand.NONE;
    }
    return has(each -> isAwaited(each) && each.sender != null) ? Demand.ACTOR : Demand.REQUEST;
  }

  @Override
  public boolean isNested() {
    return cell.current != null;
  }

  private static boolean isAwaited(Envelope waiting) {
    return waiting instanceof AskEnvelope ask && ask.pending.isOpen();
  }

  private boolean has(Predicate<Envelope> condition) {
    for (Envelope each = cell.front; each != null; each = each.next) {
      if (condition.test(each)) {
        return true;
      }
    }
    return cell.inbox.has(condition);
  }

  /// Ends the turn of a message that its actor has left unfinished.
  static void endTurn(@Nullable Envelope envelope) {
    Work work = envelope == null ? null : envelope.work();
    if (work != null) {
      work.endTurn();
    }
  }
}
