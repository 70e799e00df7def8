package dev.talma.cluster.internal.membership;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.Suspicion;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// The members that this node suspects of having failed. A listener gets all suspicions at each
/// change. [Suspicion#REFUSED] is the stronger evidence, so it hides [Suspicion#SILENT].
///
/// *Threading*: only the thread of [Loop] calls the methods, except [#listen].
final class Suspicions {
  private final Map<NodeId, Suspicion> present = new HashMap<>();
  private volatile Consumer<Map<NodeId, Suspicion>> listener = _ -> {};

  void listen(Consumer<Map<NodeId, Suspicion>> next) {
    listener = next;
  }

  void suspect(NodeId member, Suspicion why) {
    Suspicion before = present.get(member);
    if (before != why && before != Suspicion.REFUSED) {
      present.put(member, why);
      listener.accept(Map.copyOf(present));
    }
  }

  /// Ends the suspicion that a member is silent.
  void answered(NodeId member) {
    if (present.get(member) == Suspicion.SILENT) {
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
