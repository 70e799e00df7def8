package dev.talma.cluster.internal.link;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The node messages for actors that still run on their former owner. The codec writes them.
public sealed interface Detour {

  /// Asks the new owner for the messages that wait there. It sends them, and then [Done].
  record Fetch(long id, List<Wanted> actors) implements Detour {}

  /// Asks a node to keep all further messages for named actors until the sender has left.
  record Hold(long id) implements Detour {}

  /// Answers one of the other two.
  record Done(long id, boolean hasSent) implements Detour {}

  /// One actor of a [Fetch].
  ///
  /// @param senders the paths of the actors whose messages are wanted; empty for all messages
  record Wanted(String type, String name, Optional<Set<String>> senders) {}
}
