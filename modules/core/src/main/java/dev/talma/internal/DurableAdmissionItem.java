package dev.talma.internal;

import dev.talma.admission.WorkGate;
import dev.talma.admission.WorkGate.Demand;
import dev.talma.internal.stored.ReminderTick;
import dev.talma.internal.work.DurableWork;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Adapts a stored message or a reminder at the front of a mailbox to the [WorkGate.Item] of
/// admission control. Tells admission control whether requests wait behind the item.
///
/// @param before the last entry that a selective receive has skipped; null if there is none
record DurableAdmissionItem(
    ActorRuntime<?> cell,
    String name,
    @Nullable Envelope before,
    Envelope envelope,
    DurableWork work,
    WorkGate.Past past)
    implements WorkGate.Item {
  @Override
  public String id() {
    return work.retries() + "/" + work.id();
  }

  @Override
  public String kind() {
    return envelope.messageType();
  }

  /// Any thread may call this, although it reads the receiver's own list: the receiver is waiting
  /// for admission meanwhile, so that list does not change.
  @Override
  public Demand demand() {
    if ((cell.lifecycle != LifecycleState.RUNNING && !HandoffDelay.staysForPermit(cell))
        || cell.system.isClosing()) {
      return Demand.GONE;
    }
    if (isNested()) {
      return Demand.ACTOR;
    }
    if (!has(cell.front, DurableAdmissionItem::isAwaited)) {
      return Demand.NONE;
    }
    return has(cell.front, each -> isAwaited(each) && each.sender != null)
        ? Demand.ACTOR
        : Demand.REQUEST;
  }

  @Override
  public boolean isNested() {
    return cell.current != null;
  }

  @Override
  public boolean mustPrecedeRequest() {
    return (envelope instanceof DurableMessageEnvelope
            || has(following(), DurableMessageEnvelope.class::isInstance))
        && has(following(), each -> isAwaited(each) && each.sender != null);
  }

  @Override
  public boolean blocksRequest() {
    return has(following(), DurableAdmissionItem::isAwaited);
  }

  @Override
  public long position(long last) {
    if (work.position == 0) {
      work.position = last;
    }
    return work.position;
  }

  /// Puts the item back into the mailbox, behind the next request. Stored work keeps its order, and
  /// so do the other messages: `reminder 1, send, reminder 2, ask` becomes `send, ask, reminder 1,
  /// reminder 2`. Only the receiver calls this.
  void requeueBehindRequest() {
    boolean seeksRequest = blocksRequest();
    cell.inbox.reclaimSlot(envelope);
    envelope.next = following();
    link(before, envelope);
    Envelope lastAhead = before;
    Envelope lastStored = envelope;
    while (seeksRequest) {
      Envelope each = lastStored.next == null ? cell.inbox.take() : lastStored.next;
      if (each == null) {
        return;
      }
      if (each instanceof DurableMessageEnvelope || each instanceof ReminderTick) {
        lastStored.next = each;
        lastStored = each;
      } else {
        lastStored.next = each.next;
        each.next = envelope;
        link(lastAhead, each);
        lastAhead = each;
        seeksRequest = !(each instanceof AskEnvelope);
      }
    }
  }

  /// {@return the entry behind the item in the receiver's own list; null if there is none}
  private @Nullable Envelope following() {
    return before == null ? cell.front : before.next;
  }

  private void link(@Nullable Envelope earlier, Envelope later) {
    if (earlier == null) {
      cell.front = later;
    } else {
      earlier.next = later;
    }
  }

  private static boolean isAwaited(Envelope waiting) {
    return waiting instanceof AskEnvelope ask && ask.pending.isOpen();
  }

  /// Whether an envelope matches, either in the receiver's list from `first` on, or in the inbox.
  private boolean has(@Nullable Envelope first, Predicate<Envelope> condition) {
    for (Envelope each = first; each != null; each = each.next) {
      if (condition.test(each)) {
        return true;
      }
    }
    return cell.inbox.has(condition);
  }

  /// Releases the [admission permit][WorkGate.AdmissionPermit] of a message that its actor has left
  /// unfinished.
  static void releasePermit(@Nullable Envelope envelope) {
    DurableWork work = envelope == null ? null : envelope.work();
    if (work != null) {
      work.releasePermit();
    }
  }
}
