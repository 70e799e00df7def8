package dev.talma.store.internal.sql.tables;

import dev.talma.store.internal.sql.jdbc.JdbcSession;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Set;

/// Says which ranges of an index of times a clean-up reads.
///
/// The index also has old rows that stay, such as those of a removed type. A search from its start
/// would read all of them each time. So a clean-up reads the rows that have become old since the
/// last one, and a [#WINDOW] of the older rows. That window moves down, and then begins again.
///
/// *Threading*: any thread.
final class CleanupScanRanges {
  /// The greatest number of rows that one statement handles.
  static final int MOST = 10_000;

  private static final int WINDOW = 1_000;

  /// Handles up to [#MOST] rows, so that the next call does not find them again.
  interface Range {
    /// {@return the number of handled rows}
    ///
    /// @param before the first time after the range
    int handle(Instant from, Instant before) throws SQLException;
  }

  private final String edge;

  // The lock of this object guards these fields.
  private Set<String> types = Set.of();
  private Instant last = Instant.MAX;
  private Instant window = Instant.MAX;

  /// @param rows the table and the condition of the index, as `table where condition`
  /// @param column the column of the index
  CleanupScanRanges(String rows, String column) {
    edge =
        "select %2$s from %1$s and %2$s < ? order by %2$s desc limit 1 offset %3$d"
            .formatted(rows, column, WINDOW);
  }

  /// {@return whether another call may find more at once} If the transaction fails, the window finds
  /// its rows later.
  ///
  /// @param own the types whose rows are handled
  synchronized boolean clean(JdbcSession session, Set<String> own, Instant before, Range range)
      throws SQLException {
    if (!own.equals(types)) {
      types = own;
      window = Instant.MAX;
    }
    Instant from = earlier(last, edge(session, before));
    int found = range.handle(from, before);
    if (found >= MOST) {
      return true;
    }
    last = before;
    if (from.equals(Instant.MIN)) {
      window = Instant.MAX;
      return false;
    }
    Instant top = earlier(window, from);
    Instant bottom = edge(session, top);
    int older = range.handle(bottom, top);
    if (older < MOST) {
      window = bottom.equals(Instant.MIN) ? Instant.MAX : bottom;
    }
    return older > 0;
  }

  /// {@return the start of the window that ends at a time}
  private Instant edge(JdbcSession session, Instant before) throws SQLException {
    Instant[] found = {Instant.MIN};
    session.read(edge, row -> found[0] = session.dialect.instant(row, 1), before);
    return found[0];
  }

  private static Instant earlier(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }
}
