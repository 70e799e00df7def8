package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.List;
import java.util.Optional;

/// A message between the [Agreement]s of two nodes. A message may be lost.
public sealed interface AgreementMessage {

  /// Asks a node whether it has a running cluster.
  ///
  /// @param time when the sender has sent this message, by its own clock
  /// @param foundingStatus how the sender could take part in creating a cluster
  record Hello(long time, FoundingStatus foundingStatus) implements AgreementMessage {}

  /// Answers [Hello], if the sender has a valid lease.
  ///
  /// @param time the `time` of the question, so that the asker can tell a late answer
  /// @param identity the cluster of the sender
  /// @param view the view of the sender, unless the asker knows it
  record Alive(long time, ClusterIdentity identity, Optional<View> view)
      implements AgreementMessage {}

  /// Asks a member to pass a renewal to the engine.
  ///
  /// @param time when the sender has made the renewal, by its own clock
  /// @param identity the cluster that the renewal is for
  record Renew(long time, ClusterIdentity identity, TableCommand.Renew renewal)
      implements AgreementMessage {}

  /// Answers [Renew], when the engine has stored the renewal.
  ///
  /// @param time the `time` of the request
  /// @param identity the cluster of the engine
  /// @param granted whether the lease was renewed
  /// @param view the view of the engine, unless the asker knows it
  record Renewed(long time, ClusterIdentity identity, boolean granted, Optional<View> view)
      implements AgreementMessage {

    /// {@return the answer to a request whose renewal is in a table}
    public static Renewed of(Renew request, MembershipTable table) {
      View view = table.view();
      return new Renewed(
          request.time,
          view.identity(),
          table.grants(request.renewal),
          Optional.of(view).filter(_ -> view.number() > request.renewal.follows()));
    }
  }

  /// Asks the member that has passed on a [Renew] to pass on the answer.
  ///
  /// @param to the node that has asked
  record Return(NodeId to, Renewed answer) implements AgreementMessage {}

  /// Tells a member that the engine has stored a new view. A node with a database takes this only
  /// as a reason to read it.
  record Decided(View view) implements AgreementMessage {}

  /// Tells the planner that the sender has stored a new report.
  record Changed() implements AgreementMessage {}

  /// Asks a node to become one of the first voters of a new cluster.
  ///
  /// @param identity the new cluster
  /// @param voters all its first voters
  /// @param isSuccessor whether leases of a former cluster may still be valid
  record Found(ClusterIdentity identity, List<FoundingStatus.Voter> voters, boolean isSuccessor)
      implements AgreementMessage {}

  /// Carries a message of the Raft library.
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Raft(ClusterIdentity identity, byte[] bytes) implements AgreementMessage {}

  /// Answers [Hello]: the cluster of the sender keeps its view in a database.
  record OtherEngine() implements AgreementMessage {}
}
