package dev.talma.observer;

import dev.talma.Request;

/// What the page asks a node. The browser sends a question as JSON, and the [Agent] of the node
/// replies.
sealed interface Question {

  /// Asks for the load of the node, and for everything that may need attention.
  record Pulse() implements Question, Request<Question, Reply> {}

  /// Asks for some children of an actor, in the order of their start.
  ///
  /// @param path the path of the actor; `/` for the top of the system
  /// @param from the number of children to skip
  /// @param count the greatest number of children in the reply
  record Children(String path, int from, int count) implements Question, Request<Question, Reply> {}

  /// Asks for the actors whose path contains a text.
  ///
  /// @param text the text; upper and lower case are the same
  /// @param count the greatest number of actors in the reply
  record Search(String text, int count) implements Question, Request<Question, Reply> {}

  /// Asks for everything about one actor.
  ///
  /// @param path the path of the actor
  record Details(String path) implements Question, Request<Question, Reply> {}

  /// Stops or kills an actor. Only a page that was opened with [ObserverSettings#withControl()] may
  /// ask this.
  ///
  /// @param path the path of the actor
  /// @param kill whether to kill the actor
  record Stop(String path, boolean kill) implements Question, Request<Question, Reply> {}

  /// A timer of the agent sends this message if nobody has asked a question for a while.
  record Quiet() implements Question {}
}
