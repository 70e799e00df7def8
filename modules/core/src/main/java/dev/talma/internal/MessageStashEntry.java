package dev.talma.internal;

import dev.talma.internal.support.StackReserve;
import dev.talma.plumbing.Held;

/// A message that an actor has put on hold.
final class MessageStashEntry<M> implements Held<M> {
  private final ActorCell<M> cell;
  final Envelope envelope;

  private MessageStashEntry(ActorCell<M> cell, Envelope envelope) {
    this.cell = cell;
    this.envelope = envelope;
  }

  /// Puts the message that an actor is handling on hold.
  static <M> MessageStashEntry<M> takeLatest(ActorRuntime<M> cell) {
    Envelope latest = cell.latest();
    if (latest == null) {
      throw new IllegalStateException(cell + " handles no message now, so it cannot hold one");
    }
    if (latest instanceof AskEnvelope ask && !ask.isOpen()) {
      throw new IllegalStateException(
          cell
              + " has replied to, deferred or forwarded this "
              + latest.message.getClass().getName()
              + " already and cannot hold it");
    }
    if (cell.received == latest) {
      cell.received = null;
    } else {
      cell.current = null;
    }
    DurableAdmissionItem.releasePermit(latest);
    MessageStashEntry<M> held = new MessageStashEntry<>(cell, latest);
    cell.resources().held.add(held);
    cell.countForTools();
    return held;
  }

  @Override
  @SuppressWarnings("unchecked") // the message was in the mailbox of an ActorCell<M>
  public M message() {
    return (M) envelope.message;
  }

  @Override
  public void redeliver() {
    cell.requireSelf("Held.redeliver");
    StackReserve.require();
    if (cell.resources().held.remove(this)) {
      cell.putBack(envelope);
    }
  }
}
