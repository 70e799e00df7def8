package dev.talma.store.internal.projection;

import dev.talma.durable.StateNotStoredException;
import dev.talma.durable.StoreException;
import dev.talma.plumbing.Causes;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientConnectionException;
import java.util.Set;
import java.util.stream.Stream;

/// Tells the failure of a database from the failure of an event. An operator must not be led to
/// skip an event that has no fault.
final class OutageClassifier {
  /// SQL states: a lost connection, a conflict with another transaction, too few resources, a
  /// stopped or damaged server, a lock, and a server that can only read.
  private static final String STATES = "(08|40|53|57P|58).*|55P03|25006";

  private static final String SQLITE = "(?s)\\[SQLITE_(BUSY|LOCKED|FULL|IOERR|CANTOPEN|READONLY).*";

  /// Errors of MariaDB without a state of their own: a full disk or table, a lock, a server that
  /// can only read, and a killed connection.
  private static final Set<Integer> MARIADB = Set.of(1021, 1114, 1205, 1290, 1836, 1927);

  /// A cut value, and the signal of a trigger. The driver of MariaDB calls them failures of the
  /// connection.
  private static final String STATES_OF_DATA = "(01|45).*";

  private static final int MOST_CAUSES = 20;

  private OutageClassifier() {}

  /// A failed rollback is a suppressed exception. It shows a lost connection even if the program
  /// has dropped the cause.
  static boolean explain(Throwable failure) {
    return Stream.concat(
            Causes.of(failure)
                .limit(MOST_CAUSES)
                .takeWhile(cause -> !(cause instanceof StateNotStoredException)),
            Stream.of(failure.getSuppressed()))
        .anyMatch(OutageClassifier::isOutage);
  }

  private static boolean isOutage(Throwable failure) {
    return switch (failure) {
      case SQLException sql when String.valueOf(sql.getSQLState()).matches(STATES_OF_DATA) -> false;
      case StoreException _,
          SQLRecoverableException _,
          SQLTransientConnectionException _,
          SQLNonTransientConnectionException _ ->
          true;
      case SQLException sql ->
          String.valueOf(sql.getSQLState()).matches(STATES)
              || String.valueOf(sql.getMessage()).matches(SQLITE)
              || MARIADB.contains(sql.getErrorCode());
      default -> false;
    };
  }
}
