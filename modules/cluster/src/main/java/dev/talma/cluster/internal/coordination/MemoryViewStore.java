package dev.talma.cluster.internal.coordination;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreementSettings;
import dev.talma.cluster.internal.agreement.ClusterIdentity;
import dev.talma.cluster.internal.agreement.MemberRow;
import dev.talma.cluster.internal.agreement.MembershipTable;
import dev.talma.cluster.internal.agreement.TableCommand;
import dev.talma.cluster.internal.agreement.View;
import dev.talma.cluster.internal.agreement.ViewStore;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The engine of a cluster whose nodes all run in this JVM. It lives as long as the JVM, so the
/// cluster survives the crash of every node. It also knows for certain when a node has crashed.
///
/// *Threading*: every thread may call every method.
public final class MemoryViewStore implements ViewStore {
  /// Stands for this engine as the only voter.
  private static final NodeId WITNESS = new NodeId("witness", "");

  private final Set<NodeId> ended = new HashSet<>();
  private MembershipTable table =
      new MembershipTable(
          View.founding(
              new ClusterIdentity(System.currentTimeMillis(), WITNESS),
              List.of(WITNESS),
              AgreementSettings.SHARDS),
          Map.of());

  @Override
  public synchronized MembershipTable apply(List<TableCommand> commands) {
    for (TableCommand command : commands) {
      table = table.after(command);
    }
    for (NodeId node : ended) {
      MemberRow row = table.rows().get(node);
      if (row != null) {
        table = table.after(new TableCommand.Revoke(node, row.beat(), Long.MAX_VALUE));
      }
    }
    return table;
  }

  /// Called when a node has crashed. The other nodes remove it at once.
  public synchronized void ended(NodeId node) {
    ended.add(node);
  }
}
