package dev.talma.cluster.internal.link;

import java.util.List;

/// The node messages that list the running actors of a node. The codec writes them, so the codec's
/// table of another node shows whether that node knows them.
public sealed interface NameQuery {

  /// Asks for the first `limit` names of a type that come after the name `after`.
  record Request(long id, String type, String after, int limit) implements NameQuery {}

  /// Answers the [Request] with the same id.
  record Page(long id, List<String> names) implements NameQuery {}
}
