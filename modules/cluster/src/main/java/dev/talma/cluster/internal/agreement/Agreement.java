package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/// The membership protocol of one node: it agrees with the other nodes on a [View]. There is one
/// implementation for each kind of *engine*, the backend that stores the [MembershipTable]. An
/// implementation is a state machine that gets events through these methods, and acts through a
/// [Port]. All times are nanoseconds on the clock of the node.
///
/// A lost message does no harm, because every node regularly sends its state again.
///
/// *Threading*: only one thread at a time may call the methods.
public interface Agreement {

  /// Changes the [NodeReport] of this node. The next renewal carries the new report to the engine.
  void updateReport(UnaryOperator<NodeReport> change, long now);

  /// Registers a peer with which a session has opened.
  ///
  /// @param mayJoin whether the actor types of the other node fit those of this node
  void onConnected(NodeId peer, boolean mayJoin, long now);

  /// Forgets a peer with which this node has no session any more.
  void onDisconnected(NodeId peer, long now);

  /// Handles a message from the agreement of another node.
  void onMessage(NodeId from, AgreementMessage message, long now);

  /// Does the periodic work that is due, such as the renewal of the lease. The caller has to call
  /// this method several times in each [period][AgreementSettings#period()].
  void onTick(long now);

  /// Returns whether the engine has stored a renewal that this node made within the last half of a
  /// lease. If so, the engine can also remove dead members.
  boolean reachesEngine(long now);

  /// {@return the members of which this node does not know yet whether they use its engine}
  default Set<NodeId> unconfirmed() {
    return Set.of();
  }

  /// The outputs of an agreement, and its access to the network, the seeds and the wall clock.
  interface Port {
    /// Sends a message to another node. The message may be lost.
    void send(NodeId to, AgreementMessage message);

    /// Makes a new view the current view of this node. If the view does not contain this node, the
    /// named actors of this node have to stop.
    void onViewChanged(View view);

    /// Reports the new time at which the lease of this node expires. It is the current time if the
    /// agreement ends the lease at once.
    void onLeaseExpiryChanged(long time);

    /// Reports an error because of which this node has to shut down.
    ///
    /// @param why the reason, and what to do
    void onFatalError(String why);

    /// Reports a *foreign peer*: one that belongs to a cluster of the same name with another engine
    /// or database. The same peer may be reported repeatedly.
    void onForeignPeer(NodeId peer);

    /// Closes the session with a foreign peer.
    void disconnect(NodeId peer);

    /// Returns whether a connection to the advertised address of a peer has led to this peer. If
    /// not, this call may begin an attempt.
    boolean hasReached(NodeId peer, Address address);

    /// Warns of a possible split brain: this node creates a cluster, although it cannot exclude
    /// that the former cluster still runs.
    ///
    /// @param absent the names of the former voters that this node does not reach
    void onFoundingWithoutVoters(List<String> absent);

    /// Warns that a majority of the seeds creates no cluster, because the former cluster may still
    /// run.
    ///
    /// @param absent the names of the former voters that this node does not reach
    void onWaitingForVoters(List<String> absent);

    /// {@return the nodes at the addresses of the seeds}
    FoundingNodes founders();

    /// {@return the current time in milliseconds since 1970}
    long wallClock();
  }
}
