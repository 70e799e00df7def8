package dev.talma.jdbc;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import javax.sql.DataSource;

/// The [feature][dev.talma.durable.Store#feature] of a store in an SQL database: where that database
/// is, and how healthy it is.
public interface StoreDatabase {
  /// A store changes its tables at its first use. Another session can keep it from doing so for
  /// hours. A node must not take over actors meanwhile, because they still work on the nodes of the
  /// last release.
  ///
  /// @return completes when the tables are ready, or when the store has failed for another reason
  ///   than a lock
  CompletionStage<?> migration();

  /// Says which cluster runs some types. From now on, the store rejects each use of these types if
  /// the database has the name of another cluster for one of them. Never waits.
  ///
  /// @param cluster the name of the cluster
  /// @param types the names of the durable types that this node runs
  void claim(String cluster, Set<String> types);

  /// Compares the [claims][#claim] with the database, and stores the new ones. The first use of a
  /// claimed type does that, too.
  ///
  /// @return why this node must not run its types; empty if it may, or if there are no tables yet
  Optional<String> confirmClaims();

  /// Sets the listener for confirmed commits that are lost, as when a standby that lags is promoted.
  ///
  /// @param listener gets a sentence about each loss; it must not block
  void onLostCommits(Consumer<String> listener);

  /// {@return a sentence about a snapshot that makes the tables grow; empty if there is none} The
  /// store compares with earlier calls, so one thread calls this method regularly.
  ///
  /// @param now the current time
  Optional<String> oldSnapshot(Instant now);

  /// {@return how many of the store's writer threads may serve groups of actors at a time} More
  /// groups would be smaller, and cost the server more for the same work.
  int maxGroups();

  /// {@return the data source that the program has given to the store; empty for a file}
  Optional<DataSource> dataSource();

  /// {@return whether the store was closed, so that each call fails} Never waits.
  boolean isClosed();
}
