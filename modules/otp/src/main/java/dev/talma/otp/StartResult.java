package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.ExitReason;

/// The result of the start of a server.
///
/// @param <M> the type of the server's messages
public sealed interface StartResult<M> {

  /// The server runs.
  ///
  /// @param ref the reference to the server
  /// @param <M> the type of the server's messages
  record Started<M>(ActorRef<M> ref) implements StartResult<M> {}

  /// The `init` of the server returned `ignore`: the server is not needed and does not run.
  ///
  /// @param <M> the type of the server's messages
  record Ignored<M>() implements StartResult<M> {}

  /// The server does not run, and its name is free.
  ///
  /// @param reason why the server did not start
  /// @param <M> the type of the server's messages
  record Failed<M>(ExitReason reason) implements StartResult<M> {}
}
