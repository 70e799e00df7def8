package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.plumbing.SystemMessage;
import dev.talma.plumbing.SystemRequest;
import java.util.List;

/// What the actor of a topic and its relays send to each other. The protocol of that actor is the
/// class of the topic's messages, so all of these are system messages.
public final class TopicMessages {
  private TopicMessages() {}

  /// A message on its way to the topic, or from there to a relay.
  ///
  /// @param <E> the type of the topic's messages
  public record Published<E>(E message) implements SystemMessage {
    @Override
    public Object carried() {
      return message;
    }
  }

  /// Adds a relay to a topic.
  ///
  /// @param waits whether the topic keeps the request open, so that the relay notices its end
  public record Join(ActorRef<?> relay, boolean waits)
      implements SystemRequest<Done>, Request<Join, Done> {}

  /// A relay answers this when it has passed all earlier messages on.
  public record Flush() implements SystemRequest<Done>, Request<Flush, Done> {}

  /// The state with which the actor of a topic moves.
  public record Relays(List<ActorRef<?>> all) {}
}
