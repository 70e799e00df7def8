package dev.talma.cluster;

/// The right to do something that only one node of the cluster may do at a time. See
/// [Cluster#lock(String, java.time.Duration)] and [Cluster#lead(String, LeaderTask)].
///
/// Another node can get the lease after [#close()], or after this node was lost. If the other nodes
/// cannot reach a node any more, that node loses its leases before another node can get them. But a
/// thread can pause between a check of [#isHeld()] and the next statement. So if the lease protects
/// a database or another system outside of the cluster, send the [token][#token()] with each write.
/// That system must remember the highest token, and reject each write with a lower token.
///
/// *Threading*: every method may be called from every thread.
public interface Lease extends AutoCloseable {

  /// {@return the name of the lease}
  String name();

  /// {@return the fencing token: a number that is higher than the token of each earlier lease of
  /// this cluster} The tokens of a new cluster begin with the time in milliseconds. So they are
  /// higher than all earlier tokens even if all nodes have restarted at once, unless the clock of a
  /// node was set back.
  long token();

  /// {@return whether this node still has the lease} The result becomes false when the lease is
  /// closed, and when this node has not reached a majority of the voters for too long: see
  /// [Timing#lease()]. For the task of a leader, the result also becomes false when the node begins
  /// to leave. If two clusters merge, the leases of the younger cluster end. In the older cluster, a
  /// lock keeps its lease, and a leader loses it if the younger cluster has reached its token.
  boolean isHeld();

  /// Gives the lease back, so that another node or thread can get it. If the lease was lost, or is
  /// closed already, nothing happens.
  @Override
  void close();
}
