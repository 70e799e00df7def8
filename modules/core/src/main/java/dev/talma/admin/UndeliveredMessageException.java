package dev.talma.admin;

import dev.talma.durable.ActorId;
import dev.talma.plumbing.SafeToString;
import dev.talma.spi.PlainText;
import java.io.Serial;
import java.util.Optional;

/// Rejects the erasure of an actor, because a stored message from that actor has not arrived. For
/// example, a wallet has paid 30 coins, and their credit waits for the receiver.
public final class UndeliveredMessageException extends IllegalStateException {
  @Serial private static final long serialVersionUID = 1L;

  private final boolean isParked;

  /// @param sender the actor that was to be erased
  /// @param receiver the receiver of the message
  /// @param parkedId the id of the parked message; empty for a message that waits
  public UndeliveredMessageException(ActorId sender, ActorId receiver, Optional<String> parkedId) {
    super(
        PlainText.of(
            "%s was not erased, because its stored message to %s would be lost. %s, and erase again. To drop its messages, use Intervention.erase(actor, by).withOverride().carryOut(system), or talma state erase --drop-messages"
                .formatted(
                    sender,
                    SafeToString.of(receiver),
                    parkedId
                        .map(id -> "Retry or discard the parked work " + id)
                        .orElse(
                            "Wait until the receiver has handled it; if the receiver itself calls erase, make that call in a later message"))));
    this.isParked = parkedId.isPresent();
  }

  /// {@return whether the message waits for an operator}
  public boolean isParked() {
    return isParked;
  }
}
