package dev.talma.cluster;

/// The work of a leader. See [Cluster#lead(String, LeaderTask)].
@FunctionalInterface
public interface LeaderTask {

  /// Does the work. If this node is no longer the leader, the thread that runs this method is
  /// interrupted. Then this method must end soon: it may return, or throw any exception.
  ///
  /// @param lease proves that this node is the leader
  /// @throws Exception any exception
  void run(Lease lease) throws Exception;
}
