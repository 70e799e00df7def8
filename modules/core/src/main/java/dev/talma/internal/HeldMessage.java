package dev.talma.internal;

import dev.talma.internal.support.StackReserve;
import dev.talma.spi.Held;

/// A message that an actor has put on hold.
final class HeldMessage<M> implements Held<M> {
  private final ActorCell<M> cell;
  final Envelope envelope;

  HeldMessage(ActorCell<M> cell, Envelope envelope) {
    this.cell = cell;
    this.envelope = envelope;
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
