package dev.talma.cluster.internal.postgres;

import dev.talma.cluster.NodeId;
import java.time.Instant;
import java.util.function.Consumer;

/// Notices that the database has lost commits, as after the promotion of a standby that lagged. The
/// row of this node then has an older beat than the database has confirmed. PostgreSQL replicates
/// commits in their order, so all commits after a lost renewal are lost, too.
///
/// *Threading*: one thread at a time.
public final class LostCommitDetector {
  private final NodeId self;
  private final Consumer<String> report;
  private long confirmed;
  private Instant confirmedAt = Instant.EPOCH;

  /// @param report gets a sentence about each loss
  public LostCommitDetector(NodeId self, Consumer<String> report) {
    this.self = self;
    this.report = report;
  }

  /// Called when the database has confirmed a renewal. {@return whether it has lost an earlier one}
  ///
  /// @param before the beat that the row had; 0 if there was no row, which a planner may have
  ///   deleted
  boolean renewed(NodeId node, long before, long beat) {
    if (!node.equals(self)) {
      return false;
    }
    boolean isLost = before > 0 && before < confirmed;
    if (isLost) {
      report.accept(
          ("The database has lost commits that it had confirmed, among them this node's last %d renewals"
                  + " up to %s. Probably a backup or a standby that lagged behind has replaced it. Confirmed"
                  + " work of that time is gone")
              .formatted(confirmed - before, confirmedAt));
    }
    confirmed = beat;
    confirmedAt = Instant.now();
    return isLost;
  }
}
