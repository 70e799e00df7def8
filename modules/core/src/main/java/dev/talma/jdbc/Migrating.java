package dev.talma.jdbc;

import java.util.concurrent.CompletionStage;

/// A store that changes its tables at its first use. Another session can keep it from doing so for
/// hours. A node must not take over actors meanwhile, because they work on the older nodes.
public interface Migrating {
  /// {@return completes when the tables are ready, or when the store has failed for another reason
  /// than a lock}
  CompletionStage<?> migration();
}
