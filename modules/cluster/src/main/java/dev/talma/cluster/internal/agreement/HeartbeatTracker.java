package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.HashMap;
import java.util.Map;

/// Remembers when the heartbeat counter ([MemberRow#beat()]) of each row has last changed. No
/// engine has a clock, so each node measures the silence of the others by its own clock.
final class HeartbeatTracker {
  private record Seen(long beat, long at, boolean hasChanged) {}

  private final Map<NodeId, Seen> seen = new HashMap<>();

  /// Silence before this time does not count, because the engine was not available.
  private long countsFrom;

  HeartbeatTracker(long now) {
    this.countsFrom = now;
  }

  /// @param now a time after the table has arrived
  void onTable(MembershipTable table, long now) {
    table.rows().forEach((node, row) -> recordHeartbeat(node, row.beat(), now));
    for (AgreedMember member : table.view().members()) {
      if (!table.rows().containsKey(member.id())) {
        recordHeartbeat(member.id(), 0, now);
      }
    }
    if (seen.size() > table.rows().size()) {
      seen.keySet().removeIf(id -> !table.rows().containsKey(id) && !table.view().contains(id));
    }
  }

  private void recordHeartbeat(NodeId node, long beat, long now) {
    Seen last = seen.get(node);
    if (last == null || last.beat != beat) {
      seen.put(node, new Seen(beat, now, last != null));
    }
  }

  /// {@return how long the beat of a node has stayed the same}
  long age(NodeId node, long now) {
    Seen last = seen.get(node);
    return last == null ? Long.MAX_VALUE : now - last.at;
  }

  /// {@return how long a node could have renewed, but has not}
  long silence(NodeId node, long now) {
    return Math.min(age(node, now), now - countsFrom);
  }

  /// Returns whether this node has seen the beat of a node change.
  boolean hasChanged(NodeId node) {
    Seen last = seen.get(node);
    return last != null && last.hasChanged;
  }

  void ignoreSilenceUntil(long time) {
    if (time - countsFrom > 0) {
      countsFrom = time;
    }
  }
}
