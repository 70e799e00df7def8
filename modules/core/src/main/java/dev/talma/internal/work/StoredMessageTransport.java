package dev.talma.internal.work;

import dev.talma.durable.StoredReply.MessageId;
import java.util.function.Consumer;

/// Carries a stored message to one named actor, on any node. Both methods may block, and neither
/// throws an exception. The *answer* is [dev.talma.Done] or a [dev.talma.remote.AskFailure]; any
/// thread gets it, once.
public interface StoredMessageTransport {

  /// The data that go with a stored message.
  ///
  /// @param id the id of the message
  /// @param after the number of the last unconfirmed message before it; 0 if there is none
  /// @param repeated whether the receiver may have got the message before
  /// @param retries see [dev.talma.durable.StoredFailure#retries()]
  record Header(MessageId id, long after, boolean repeated, int retries) {}

  /// Sends the message. [DurableWork.Message] has the possible answers.
  ///
  /// @param isCast whether the receiver gets the message in a [dev.talma.plumbing.Cast]
  void send(Header header, Object message, boolean isCast, Consumer<Object> onAnswer);

  /// Asks whether the receiver has taken a message, and has not failed it.
  void probe(MessageId id, Consumer<Object> onAnswer);
}
