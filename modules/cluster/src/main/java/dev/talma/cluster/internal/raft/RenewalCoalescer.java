package dev.talma.cluster.internal.raft;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreementMessage;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Decides which renewals a leader writes to the log: one of each node at a time, and then the
/// newest of those that have come meanwhile.
///
/// A node whose answer is late renews more often, and through each voter. If the leader wrote all
/// these renewals, its answers would be later still, and the views would wait behind them.
final class RenewalCoalescer {
  private final Map<NodeId, Pending> writing = new HashMap<>();
  private final Map<NodeId, Pending> waiting = new HashMap<>();

  /// A renewal without an answer.
  ///
  /// @param senders the nodes that get the answer: the asker, or those that have passed a renewal
  ///   on for it. More may join until [#written] is called
  record Pending(AgreementMessage.Renew request, Set<NodeId> senders) {
    private boolean covers(AgreementMessage.Renew other) {
      return request.renewal().beat() >= other.renewal().beat();
    }
  }

  /// {@return the renewal to write now; empty if an earlier one of its node is being written}
  Optional<Pending> add(NodeId sender, AgreementMessage.Renew request) {
    NodeId asker = request.renewal().node();
    Pending present = writing.get(asker);
    Pending added = new Pending(request, new LinkedHashSet<>(Set.of(sender)));
    if (present == null) {
      writing.put(asker, added);
      return Optional.of(added);
    }
    if (present.covers(request)) {
      present.senders.add(sender);
    } else {
      waiting.merge(asker, added, RenewalCoalescer::merged);
    }
    return Optional.empty();
  }

  private static Pending merged(Pending earlier, Pending later) {
    earlier.senders.addAll(later.senders);
    return earlier.covers(later.request) ? earlier : new Pending(later.request, earlier.senders);
  }

  /// Called when a write has ended or failed. {@return the renewal of its node to write now}
  Optional<Pending> written(Pending done) {
    NodeId asker = done.request.renewal().node();
    return Optional.ofNullable(writing.compute(asker, (_, _) -> waiting.remove(asker)));
  }
}
