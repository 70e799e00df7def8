package dev.talma.remote;

import dev.talma.ActorRef;
import java.util.Optional;

/// Carries messages and signals to an actor on another node. Each reference from [Gateway#ref] has
/// a route.
///
/// *Threading*: any thread may call these methods. Messages from one thread reach the actor in the
/// order of the calls.
public interface Route {

  /// Sends a message or a signal to the actor. If this method returns, the route takes care of the
  /// envelope. If this method throws an exception, the envelope was not sent, and the caller still
  /// has it.
  ///
  /// @param envelope the message or signal
  /// @throws dev.talma.TalmaException if the envelope cannot be sent
  void carry(RoutableEnvelope envelope);

  /// {@return a new claim on the room in the connection, for a stream that the actor reads}
  ///
  /// @param queues false if the reader gets any free room, because it would fail at a gap
  default RoomClaim newRoomClaim(boolean queues) {
    return RoomClaim.UNLIMITED;
  }

  /// {@return the actor itself, if it runs in this JVM now and the route knows it}
  default Optional<ActorRef<?>> here() {
    return Optional.empty();
  }

  /// {@return why no message can reach the actor now, as a clause; empty if there is no such
  /// reason} The text explains why an ask has timed out.
  default Optional<String> delay() {
    return Optional.empty();
  }

  /// Called when this system begins to watch the actor. The route reports the end of the actor
  /// through the [Handle] of the reference. Must not wait. The method is called again if `starts`
  /// changes from false to true.
  ///
  /// @param starts whether the watch starts a named actor that does not run. If `starts` is false
  ///   and the named actor does not run, the route reports that the actor has ended
  void watch(boolean starts);

  /// Called when this system stops watching the actor. Must not wait.
  void unwatch();
}
