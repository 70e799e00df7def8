package dev.talma.workflow;

import dev.talma.Request;
import java.util.Optional;

/// The messages of a [Keeper]. They are stored, and go to other nodes, so their names must stay.
sealed interface Command {

  /// The reply to a request for a change.
  ///
  /// @param refusal why nothing has changed; empty if the request has succeeded
  record Answer(Optional<String> refusal) {}

  // --- from a handle

  record Start(Encoded input) implements Command, Request<Command, Answer> {}

  /// Brings a message.
  ///
  /// @param messageClass the simple name of the declared class
  record Deliver(String id, String messageClass, Encoded message)
      implements Command, Request<Command, Answer> {}

  record Cancel() implements Command, Request<Command, Answer> {}

  record Abandon() implements Command, Request<Command, Answer> {}

  record Show() implements Command, Request<Command, WorkflowStatus> {}

  record AwaitEnd() implements Command, Request<Command, End> {}

  // --- stored messages from durable actors

  record Launch(Encoded input, Optional<Recipient> starter) implements Command {}

  record Watch(Recipient parent) implements Command {}

  /// An awaited workflow has ended.
  ///
  /// @param key the key of the parent's wait
  record Ended(String key, End end) implements Command {}

  // --- reminders

  record Wake() implements Command {}

  record TellAgain() implements Command {}

  record Expire() implements Command {}

  // --- about the run

  /// The present run may have a report.
  record Look() implements Command {}

  record RunEnded(long run) implements Command {}

  /// A wait has turned out to be long.
  record FreeThread() implements Command {}
}
