package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/// The part of a node that agrees with the other nodes on a [View]. There is one implementation for
/// each kind of engine. All times are nanoseconds on the clock of the node.
///
/// A lost message does no harm, because every node regularly sends its state again.
///
/// *Threading*: only one thread at a time may call the methods.
public interface Agreement {

  /// Changes what this node says about itself.
  void say(UnaryOperator<NodeReport> change, long now);

  /// Called when there is a session with another node.
  ///
  /// @param mayJoin whether the actor types of the other node fit those of this node
  void connected(NodeId peer, boolean mayJoin, long now);

  /// Called when there is no session with another node any more.
  void disconnected(NodeId peer, long now);

  /// Called when a message has arrived.
  void received(NodeId from, AgreementMessage message, long now);

  /// Called several times in each [period][AgreementSettings#period()].
  void tick(long now);

  /// Returns whether the engine has lately stored a renewal of this node. If so, the engine can
  /// also remove dead members.
  boolean reachesEngine(long now);

  /// {@return the members of which this node does not know yet whether they use its engine}
  default Set<NodeId> unconfirmed() {
    return Set.of();
  }

  /// Carries out the decisions of an agreement.
  interface Port {
    /// Sends a message to another node. The message may be lost.
    void send(NodeId to, AgreementMessage message);

    /// Called when this node follows another view. If the view does not contain this node, the
    /// named actors of this node have to stop.
    void follow(View view);

    /// Called when the end of this node's lease has changed.
    void leaseEnds(long time);

    /// Called when this node has to end.
    ///
    /// @param why the reason, and what to do
    void refused(String why);

    /// Called, perhaps repeatedly, when a peer belongs to a cluster of the same name with another
    /// engine or database.
    void metStranger(NodeId peer);

    /// Ends the session with a stranger.
    void disconnect(NodeId peer);

    /// Returns whether a connection to the advertised address of a peer has led to this peer. If
    /// not, this call may begin an attempt.
    boolean hasReached(NodeId peer, Address address);

    /// Called when this node creates a cluster, although it cannot exclude that the former cluster
    /// still runs.
    ///
    /// @param absent the names of the former voters that this node does not reach
    void foundsWithout(List<String> absent);

    /// Called when a majority of the seeds creates no cluster, because the former one may still
    /// run.
    ///
    /// @param absent the names of the former voters that this node does not reach
    void waitsFor(List<String> absent);

    /// {@return the nodes at the addresses of the seeds}
    FoundingNodes founders();

    /// {@return the present time in milliseconds since 1970}
    long wallClock();
  }
}
