package dev.talma.store.internal.sql.jdbc;

import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Warns once if a store holds more connections than it has by default, and its pool is exhausted at
/// three checks in a row. Counting checks instead of time ignores a pause of the JVM.
///
/// HikariCP shows whether it is exhausted. Any other pool counts as exhausted while the store itself
/// waits for a connection.
///
/// *Threading*: the thread that exchanges the [StoreConnectionPool].
final class PoolExhaustionCheck {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final int DEFAULT_CONNECTIONS = 4;
  private static final int CHECKS = 3;

  private final int connections;
  private final Supplier<Optional<Boolean>> isPoolTooSmall;
  private @Nullable Long lastAttempt;
  private int inARow;

  /// @param connections the greatest number of connections of the store
  PoolExhaustionCheck(int connections, Supplier<Optional<Boolean>> isPoolTooSmall) {
    this.connections = connections;
    this.isPoolTooSmall = isPoolTooSmall;
  }

  /// Called at regular intervals.
  ///
  /// @param held the number of connections that the store holds
  /// @param attempt identifies the current attempt to borrow a connection; null if there is none
  void check(int held, @Nullable Long attempt) {
    if (connections <= DEFAULT_CONNECTIONS || inARow == CHECKS) {
      return;
    }
    boolean stillWaits = attempt != null && attempt.equals(lastAttempt);
    lastAttempt = attempt;
    inARow = held > DEFAULT_CONNECTIONS && isPoolTooSmall.get().orElse(stillWaits) ? inARow + 1 : 0;
    if (inARow == CHECKS) {
      LOG.warn(
          "The connection pool is exhausted while the store holds {} of its connections. Other users"
              + " of this pool have to wait. Give the pool {} connections for the store in addition to"
              + " those of the application, or lower that number in Stores.postgres or"
              + " talma.store.connections",
          held,
          connections);
    }
  }
}
