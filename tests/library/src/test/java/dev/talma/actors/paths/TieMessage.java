package dev.talma.actors.paths;

import dev.talma.ActorRef;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.streams.Subscribe;

/// The protocol of the actors of [TiesTest], and of their peers.
sealed interface TieMessage {
  record Ping() implements TieMessage, Request<TieMessage, Done> {}

  record SetUp() implements TieMessage, Request<TieMessage, Done> {}

  record Crash() implements TieMessage, Request<TieMessage, Done> {}

  record Reject() implements TieMessage, Request<TieMessage, Done> {}

  /// The request to a peer, which replies when this tie fires.
  record Question(int tie) implements TieMessage, Request<TieMessage, Done> {}

  /// Sets up a reader of the actor's stream.
  record Watch(ActorRef<TieMessage> to) implements TieMessage, Subscribe<TieMessage, TieMessage> {}

  /// The message that a tie gives to its actor.
  record Delivered(int tie) implements TieMessage {}

  /// Lets an actor do its part in the firing of a tie.
  record Fire(int tie) implements TieMessage {}

  /// The outcome of an ask, a task or a stream that has not delivered.
  record Failed() implements TieMessage {}
}
