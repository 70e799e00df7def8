package dev.talma.store.internal.sql.jdbc;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

/// Limits how many listing queries (*lists*) of programs and operators run at a time. They start in
/// the order of their arrival.
///
/// Lists get at most half of the store's connections. A pool that is too small must not stop commits, so a
/// third list runs only while the store holds two further connections for commits. With a setting of
/// 16 and a pool of 6, four lists run at a time.
///
/// A store keeps the connections that its lists need. If it has taken the whole pool, it must not keep
/// the application out forever. So a third list also needs three connections that were borrowed
/// recently. Otherwise the running lists end, and their connections return to the pool.
///
/// *Threading*: guarded by the [StoreConnectionPool].
final class ListQueryLimiter {
  /// So many lists run whatever connections the store has.
  private static final int ALWAYS = 2;

  private static final int FOR_COMMITS = 2;

  private final int max;
  private final Deque<CompletableFuture<Boolean>> waiting = new ArrayDeque<>();
  private int running;

  /// @param connections the greatest number of connections of the store
  ListQueryLimiter(int connections) {
    this.max = Math.max(1, connections / 2);
  }

  /// {@return a future that [#admit] completes when the new list may run}
  CompletableFuture<Boolean> add() {
    waiting.add(new CompletableFuture<>());
    return waiting.getLast();
  }

  /// Called when a list has ended.
  void remove() {
    running--;
  }

  /// Lets the waiting lists run for which the connections are enough.
  ///
  /// @param open the connections that the store holds
  /// @param fresh those of them that are not yet due to return to their pool
  void admit(int open, int fresh) {
    while (lacksOnlyConnections()
        && (running < ALWAYS || (open > running + FOR_COMMITS && fresh > FOR_COMMITS))) {
      running++;
      waiting.remove().complete(true);
    }
  }

  /// Whether a list waits although fewer than the greatest number of lists run.
  boolean lacksOnlyConnections() {
    return !waiting.isEmpty() && running < max;
  }

  /// {@return how many connections the store must not give back}
  int connectionsToKeep() {
    return running > ALWAYS ? running + FOR_COMMITS : 0;
  }
}
