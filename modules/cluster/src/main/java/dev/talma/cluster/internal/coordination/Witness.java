package dev.talma.cluster.internal.coordination;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.Message;
import dev.talma.cluster.internal.agreement.Voter;
import java.time.Duration;
import java.util.List;

/// The voter of a cluster whose nodes all run in this JVM. This voter lives as long as the JVM, so
/// the cluster survives the crash of every node. This voter also knows for certain when a node has
/// crashed.
///
/// *Threading*: every thread may call every method.
public final class Witness {
  /// The identity of the voter.
  public static final NodeId ID = new NodeId("witness", "");

  private final Voter voter;

  /// Creates the voter of a new cluster.
  ///
  /// @param lease the length of a lease
  public Witness(Duration lease) {
    this.voter = new Voter(ID, lease.toNanos());
  }

  synchronized List<Message> answer(NodeId from, Message message) {
    return voter.decide(from, message, System.nanoTime());
  }

  /// Called when a node has crashed. The other nodes remove it at once.
  ///
  /// @param node the node
  public synchronized void ended(NodeId node) {
    voter.ended(node);
  }
}
