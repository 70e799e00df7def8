package dev.talma.store.internal.sql.tables;

import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.postgres.PostgresDialect;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Lets the poll of a queue go on from where it was. While a dump holds a snapshot, PostgreSQL keeps
/// all finished rows of the queue, and a poll from the start would read them each time.
///
/// No row at or below the *low watermark* waits, or will ever wait. Transactions commit in another
/// order than they take their ids. But a transaction locks the table before it takes an id. So the
/// ids up to the value of the sequence are final when the transactions that held such a lock have
/// ended.
///
/// *Threading*: any thread. Each state is correct by itself, so a lost update only costs time.
final class PollLowWatermark {
  private static final long BETWEEN_LOOKS = Duration.ofMillis(500).toNanos();

  /// A poll from the start finds the rows that an operator has put back.
  private static final long BETWEEN_FULL_POLLS = Duration.ofMinutes(1).toNanos();

  /// A transaction changes its name when it is prepared.
  private static final String PREPARED = "prepared";

  /// Reads the waiting rows.
  interface Poll {
    /// {@return the lowest id that waits; `Long.MAX_VALUE` if there is none}
    long above(long lowWatermark) throws SQLException;
  }

  /// @param server says which table of which running server this is
  /// @param issued the last value of the sequence; 0 if the role may not read it
  private record Sequence(String server, long issued) {
    boolean follows(Sequence earlier) {
      return server.equals(earlier.server) && issued >= earlier.issued;
    }
  }

  /// @param writers the transactions that may still commit ids up to that of the sequence
  private record State(
      long lowWatermark, Sequence sequence, Set<String> writers, long looked, long full) {}

  private final String sequenceSql;
  private final String writersSql;
  private final Map<String, State> states = new ConcurrentHashMap<>();

  PollLowWatermark(String table) {
    // After a failover or a restore, old rows can wait again. The first column changes then.
    this.sequenceSql =
        """
        select concat_ws(' ', extract(epoch from pg_postmaster_start_time()), current_database(), pg_relation_filenode('%1$s')),
          case when has_sequence_privilege(name, 'usage, select') then pg_sequence_last_value(name::regclass) end
        from pg_get_serial_sequence('%1$s', 'id') as name\
        """
            .formatted(table);
    this.writersSql =
        """
        select case when pid is null then '%s' else virtualtransaction end from pg_locks
        where relation = '%s'::regclass and mode = 'RowExclusiveLock' and pid is distinct from pg_backend_pid()
          and database = (select oid from pg_database where datname = current_database())\
        """
            .formatted(PREPARED, table);
  }

  /// Runs a poll.
  ///
  /// @param key the polls of one key select the same rows
  /// @param isExact false if the poll may miss rows for a moment after a failover
  void poll(JdbcSession session, String key, boolean isExact, Poll poll) throws SQLException {
    if (!(session.dialect instanceof PostgresDialect)) {
      long _ = poll.above(0);
      return;
    }
    long now = System.nanoTime();
    State last = states.get(key);
    if (last != null
        && now - last.looked < BETWEEN_LOOKS
        && (!isExact || sequence(session).follows(last.sequence))) {
      long _ = poll.above(last.lowWatermark);
    } else {
      Sequence sequence = sequence(session);
      boolean goesOn = last != null && sequence.follows(last.sequence);
      State from = goesOn ? last : new State(0, new Sequence("", 0), Set.of(), now, now);
      states.put(key, next(session, Objects.requireNonNull(from), sequence, now, poll));
    }
  }

  /// The order matters: first the sequence, then the locks, and then the rows.
  private State next(JdbcSession session, State last, Sequence sequence, long now, Poll poll)
      throws SQLException {
    Set<String> writers = new HashSet<>();
    if (sequence.issued > last.lowWatermark) {
      session.read(writersSql, row -> writers.add(row.getString(1)));
    }
    boolean isFull = now - last.full > BETWEEN_FULL_POLLS;
    long full = isFull ? now : last.full;
    long finished = poll.above(isFull ? 0 : last.lowWatermark) - 1;
    boolean haveEnded =
        last.writers.isEmpty()
            || (Collections.disjoint(last.writers, writers) && !writers.contains(PREPARED));
    return haveEnded
        ? new State(Math.min(finished, last.sequence.issued), sequence, writers, now, full)
        : new State(Math.min(finished, last.lowWatermark), last.sequence, last.writers, now, full);
  }

  private Sequence sequence(JdbcSession session) throws SQLException {
    Sequence[] read = new Sequence[1];
    session.read(sequenceSql, row -> read[0] = new Sequence(row.getString(1), row.getLong(2)));
    return read[0];
  }
}
