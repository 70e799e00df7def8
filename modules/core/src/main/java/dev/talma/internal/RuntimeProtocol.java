package dev.talma.internal;

import dev.talma.plumbing.SystemMessage;
import dev.talma.plumbing.SystemProtocol;
import java.util.List;

/// The system messages of the runtime itself that may go to other nodes.
public final class RuntimeProtocol implements SystemProtocol {

  /// Called by the service loader.
  public RuntimeProtocol() {}

  @Override
  public List<Class<? extends SystemMessage>> messages() {
    return List.of(
        WakeUp.class,
        InboxFilled.class,
        TopicMessages.Published.class,
        TopicMessages.Join.class,
        TopicMessages.Flush.class,
        Delivery.class,
        CastDelivery.class,
        DeliveryProbe.class,
        RetryParked.class,
        RepeatableRequest.class,
        WaitProbe.class,
        ProgressProbe.class,
        MovedTimer.class,
        MovedTimer.WithValueKey.class,
        MovedTimeout.class,
        MovedTimeout.WithMessage.class);
  }
}
