package dev.talma.cluster.internal.membership;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.SuspicionReason;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// The members that this node suspects of having failed. A listener gets all suspicions at each
/// change. [SuspicionReason#REFUSED] is the stronger evidence, so it hides
/// [SuspicionReason#SILENT].
///
/// *Threading*: only the thread of [MembershipEventLoop] calls the methods, except [#listen].
final class LocalSuspicions {
  private final Map<NodeId, SuspicionReason> present = new HashMap<>();
  private volatile Consumer<Map<NodeId, SuspicionReason>> listener = _ -> {};

  void listen(Consumer<Map<NodeId, SuspicionReason>> next) {
    listener = next;
  }

  void suspect(NodeId member, SuspicionReason why) {
    SuspicionReason before = present.get(member);
    if (before != why && before != SuspicionReason.REFUSED) {
      present.put(member, why);
      listener.accept(Map.copyOf(present));
    }
  }

  /// Ends the suspicion that a member is silent.
  void answered(NodeId member) {
    if (present.get(member) == SuspicionReason.SILENT) {
      clear(member);
    }
  }

  /// Ends every suspicion of a member.
  void clear(NodeId member) {
    if (present.remove(member) != null) {
      listener.accept(Map.copyOf(present));
    }
  }
}
