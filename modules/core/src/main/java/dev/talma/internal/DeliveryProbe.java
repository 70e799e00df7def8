package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.plumbing.SystemRequest;
import org.jspecify.annotations.Nullable;

/// See [StoredMessageTransport#probe]. Only the reply to a [Request] can go to another node.
///
/// @param id the id of the message
public record DeliveryProbe(MessageId id)
    implements SystemRequest<Done>, Request<DeliveryProbe, Done> {

  /// A probe in a mailbox. The actor answers when it reaches the probe, and its code never sees it.
  static final class InMailbox extends AskEnvelope {
    InMailbox(DeliveryProbe probe, @Nullable ActorRef<?> sender, PendingAsk pending) {
      super(probe, sender, pending);
    }

    @Override
    public boolean isExempt() {
      return true;
    }

    @Override
    public Kind kind() {
      return Kind.SYSTEM_MESSAGE;
    }
  }
}
