package dev.talma.store;

import dev.talma.durable.StateNotStoredException;
import dev.talma.durable.StoreException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientConnectionException;
import java.util.Objects;
import java.util.stream.Stream;

/// Tells the failure of a database from the failure of an event. An operator must not be led to
/// skip an event that has no fault.
final class Outages {
  /// SQL states: a lost connection, a conflict with another transaction, too few resources, a
  /// stopped or damaged server, a lock, and a server that can only read.
  private static final String STATES = "(08|40|53|57P|58).*|55P03|25006";

  private static final String SQLITE = "(?s)\\[SQLITE_(BUSY|LOCKED|FULL|IOERR|CANTOPEN|READONLY).*";

  /// Causes can form a cycle.
  private static final int MOST_CAUSES = 20;

  private Outages() {}

  /// A failed rollback is a suppressed exception. It shows a lost connection even if the program
  /// has dropped the cause.
  static boolean explain(Throwable failure) {
    return Stream.concat(
            Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MOST_CAUSES)
                .takeWhile(cause -> !(cause instanceof StateNotStoredException)),
            Stream.of(failure.getSuppressed()))
        .anyMatch(Outages::isOutage);
  }

  private static boolean isOutage(Throwable failure) {
    return switch (failure) {
      case StoreException _,
          SQLRecoverableException _,
          SQLTransientConnectionException _,
          SQLNonTransientConnectionException _ ->
          true;
      case SQLException sql ->
          String.valueOf(sql.getSQLState()).matches(STATES)
              || String.valueOf(sql.getMessage()).matches(SQLITE);
      default -> false;
    };
  }
}
