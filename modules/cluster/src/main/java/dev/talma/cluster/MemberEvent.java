package dev.talma.cluster;

/// A change among the members of the cluster, as this node sees it. For each member, [Joined] comes
/// first, [Removed] comes last, and all other events come in between. A member that was removed by
/// mistake, while it was alive, joins again with the same [NodeId].
public sealed interface MemberEvent {

  /// {@return the member after the event; for [Removed], the member before the event}
  Member member();

  /// A node has become a member.
  ///
  /// @param member the member
  record Joined(Member member) implements MemberEvent {}

  /// A member has changed its published values.
  ///
  /// @param member the member
  /// @param before the member before the event
  record Updated(Member member, Member before) implements MemberEvent {}

  /// This node has no connection with a member. An unreachable node is still a member, because
  /// other nodes may reach it.
  ///
  /// @param member the member
  record Unreachable(Member member) implements MemberEvent {}

  /// This node has a connection with the member again.
  ///
  /// @param member the member
  record Reachable(Member member) implements MemberEvent {}

  /// A member has announced that it leaves.
  ///
  /// @param member the member
  record Leaving(Member member) implements MemberEvent {}

  /// A node is no member any more. The node has left in good order, or it is lost: it has not
  /// renewed its [lease][Timing#lease()].
  ///
  /// @param member the member
  /// @param orderly whether the node has left in good order
  record Removed(Member member, boolean orderly) implements MemberEvent {}
}
