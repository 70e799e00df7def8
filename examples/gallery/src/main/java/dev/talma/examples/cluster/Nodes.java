package dev.talma.examples.cluster;

import dev.talma.ActorType;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import java.util.List;
import java.util.function.UnaryOperator;

/// The nodes that an example runs on. Their names are node-1, node-2 and so on. The first node is
/// in this JVM, and the example uses the cluster through the first node. The other nodes are in
/// this JVM, too, or each node has its own JVM. Closing this object ends all nodes.
public sealed interface Nodes extends AutoCloseable permits NodesInOneJvm, NodesAsProcesses {

  /// {@return the first node}
  Cluster here();

  /// Starts one more node, and waits until the node has joined the cluster.
  ///
  /// @return the name of the node
  String add() throws Exception;

  /// Makes a node leave the cluster, and waits until it has left.
  ///
  /// @param name the name of the node, which must not be the first node
  void leave(String name) throws Exception;

  /// Ends a node without informing the other nodes, and waits until the other nodes have noticed
  /// the loss.
  ///
  /// @param name the name of the node, which must not be the first node
  void kill(String name) throws Exception;

  @Override
  void close();

  /// {@return new nodes of one cluster} If the arguments are wrong, this method ends the JVM.
  ///
  /// @param count the number of nodes
  /// @param args `--processes` to start the other nodes in JVMs of their own; otherwise empty
  /// @param types the types of the actors on the nodes
  static Nodes start(int count, String[] args, ActorType<?>... types) throws Exception {
    return start(count, args, settings -> settings, types);
  }

  /// As [#start(int, String\[\], ActorType\[\])], with further settings.
  ///
  /// @param count the number of nodes
  /// @param args `--processes` to start the other nodes in JVMs of their own; otherwise empty
  /// @param further a function that changes the settings of each node
  /// @param types the types of the actors on the nodes
  static Nodes start(
      int count, String[] args, UnaryOperator<ClusterSettings> further, ActorType<?>... types)
      throws Exception {
    List<String> arguments = List.of(args);
    if (!arguments.isEmpty() && !arguments.equals(List.of("--processes"))) {
      System.err.println(
          "The only argument is --processes, which starts each node in a JVM of its own; not "
              + String.join(" ", arguments));
      System.exit(2);
    }
    if (System.getProperty("talma.log") == null) {
      System.setProperty("talma.log", "error"); // nodes are lost on purpose
    }
    UnaryOperator<ClusterSettings> configure =
        settings -> further.apply(settings.withTypes(types).withRoles(ExampleTypes.ROLE));
    return arguments.isEmpty()
        ? new NodesInOneJvm(count, configure)
        : NodesAsProcesses.start(count, configure);
  }
}
