package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/// An immutable snapshot of all that an engine (PostgreSQL, a Raft group, or memory) stores about a
/// cluster: the view, and one row for each node.
///
/// *Invariant*: the view and the rows are of the same moment. So no report in a table is older than
/// the reports from which the view was computed.
///
/// @param view the newest view; it has the number 0 in a new cluster
/// @param rows the rows of the members, and of the nodes that have recently tried to join
public record MembershipTable(View view, Map<NodeId, MemberRow> rows) {
  /// Copies the rows, and keeps their order.
  public MembershipTable {
    rows = Collections.unmodifiableMap(new LinkedHashMap<>(rows));
  }

  /// {@return the table after a command} Each command is a conditional write, like a
  /// compare-and-set. If its condition is false, the result equals this table.
  public MembershipTable after(TableCommand command) {
    Map<NodeId, MemberRow> next = new LinkedHashMap<>(rows);
    switch (command) {
      case TableCommand.Renew(NodeId node, long beat, long follows, NodeReport report) ->
          next.merge(
              node,
              new MemberRow(beat, follows, 0, report),
              (old, _) ->
                  old.beat() < beat ? new MemberRow(beat, follows, old.revoked(), report) : old);
      case TableCommand.Revoke(NodeId node, long beat, long since) ->
          next.computeIfPresent(
              node,
              (_, old) ->
                  old.beat() == beat && old.revoked() < since
                      ? new MemberRow(beat, old.follows(), since, old.report())
                      : old);
      case TableCommand.Forget(NodeId node, long beat) ->
          next.computeIfPresent(node, (_, old) -> old.beat() == beat ? null : old);
      case TableCommand.Replace(View other) -> {
        return other.number() == view.number() + 1 ? new MembershipTable(other, rows) : this;
      }
    }
    return new MembershipTable(view, next);
  }

  /// Returns whether a stored renewal has given its node a lease: the row contains this renewal or
  /// a later one, and the node is a member that has not been revoked.
  public boolean grants(TableCommand.Renew renewal) {
    MemberRow row = rows.get(renewal.node());
    return row != null
        && row.beat() >= renewal.beat()
        && view.find(renewal.node()).filter(member -> member.since() > row.revoked()).isPresent();
  }

  /// Returns whether a member that is no voter has reported that it has left the cluster, and the
  /// [ViewPlanner] has not revoked it yet.
  public boolean awaitsRevocation(NodeId node) {
    MemberRow row = rows.get(node);
    return row != null
        && row.report().phase() == NodeReport.Phase.HAS_LEFT
        && !view.voters().contains(node)
        && view.find(node).filter(member -> member.since() > row.revoked()).isPresent();
  }
}
