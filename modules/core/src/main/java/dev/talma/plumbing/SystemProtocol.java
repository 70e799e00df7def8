package dev.talma.plumbing;

import dev.talma.ActorType;
import java.util.List;

/// Lists the [system messages][SystemMessage] that may go to other nodes of a cluster, and the
/// actor types of a framework. A framework provides this interface as a service: see
/// [java.util.ServiceLoader]. Other system messages stay within their node.
public interface SystemProtocol {

  /// {@return the classes of the messages: records whose fields can be sent to other nodes} A
  /// record with a type parameter carries a message of the receiver's protocol: see
  /// [SystemMessage#carried()].
  List<Class<? extends SystemMessage>> messages();

  /// {@return the types of named actors that the framework needs on each node; none by default}
  /// Each node of a cluster knows these types, as if its settings contained them.
  default List<ActorType<?>> types() {
    return List.of();
  }
}
