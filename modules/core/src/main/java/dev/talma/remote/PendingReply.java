package dev.talma.remote;

import java.util.Optional;

/// An ask without an outcome yet. The asker is on this node or on another node. A request from
/// another node comes through [Gateway#request].
public interface PendingReply {

  /// {@return whether the asker still waits for an outcome}
  boolean isOpen();

  /// {@return how long the asker still waits, in nanoseconds}
  long nanosLeft();

  /// {@return whether only one actor may reply} If the result is true, it stays true until the
  /// actor that handles the request forwards it.
  boolean isSole();

  /// Replies to the request. If there is an outcome already, the reply is dropped and counted.
  ///
  /// @param value the reply
  void answer(Object value);

  /// Reports that one of the actors that got the request will not reply.
  ///
  /// @param failure the reason
  void fail(AskFailure failure);

  /// {@return the `outcome` argument of [Gateway#request], if the ask came from another node}
  Optional<Outcome> origin();

  /// Reports that the request is about to be sent to another node. The ask will not learn when an
  /// actor takes that copy, even if the copy returns to this node.
  ///
  /// @param type the class of the [message][RoutableEnvelope#message()] that is sent
  default void onRequestCopied(Class<?> type) {}

  /// Gets the outcome of an ask from another node.
  interface Outcome {
    /// An actor has replied.
    ///
    /// @param value the reply
    void onReply(Object value);

    /// No actor will reply.
    ///
    /// @param failure the reason
    void onFailure(AskFailure failure);
  }
}
