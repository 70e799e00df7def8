package dev.talma.cluster.internal.remoting;

import dev.talma.cluster.internal.link.RemoteAskId;
import dev.talma.remote.AskFailure;
import dev.talma.remote.PendingReply;

/// Sends the outcome of an ask to the node of its asker.
public record RemoteReplySender(RemoteAskId askId, Class<?> request, OutboundEncoder encoder)
    implements PendingReply.Outcome {
  @Override
  public void onReply(Object value) {
    encoder.answer(askId, request, value);
  }

  @Override
  public void onFailure(AskFailure failure) {
    encoder.fail(askId, request, failure);
  }
}
