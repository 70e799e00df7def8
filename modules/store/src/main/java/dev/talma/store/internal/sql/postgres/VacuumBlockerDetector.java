package dev.talma.store.internal.sql.postgres;

import dev.talma.spi.PlainText;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Finds a snapshot that keeps PostgreSQL from removing the dead rows of the store. While there is
/// one, the searches for due actors go on from where they were.
///
/// *Threading*: one thread at a time calls [#look]; any thread calls the other methods.
public final class VacuumBlockerDetector {
  private static final Duration OLD = Duration.ofSeconds(30);
  private static final long MANY_ROWS = 20_000;

  /// How far a search goes back, and how often it begins at the start. Only a hand or a crashed
  /// process leaves a wake-up time further in the past.
  private static final Duration OVERLAP = Duration.ofMinutes(1);

  /// Each role sees these columns of all sessions. A vacuum holds back nothing.
  private static final String OLDEST =
      """
      select (select sum(pg_stat_get_dead_tuples(to_regclass('talma_' || name))) from unnest(array[
          'state', 'timer', 'message', 'reply', 'entry', 'index', 'event', 'batch', 'inbox', 'row']) as name),
        held::text, holder
      from (values (1)) as one left join (select * from (
        select coalesce(backend_xmin, backend_xid) as held,
          'pid ' || pid || ' (' || concat_ws(', ', usename, nullif(application_name, '')) || ')' as holder
        from pg_stat_activity where (datname = current_database() or datname is null)
          and pid not in (select pid from pg_stat_progress_vacuum)
        union all select xmin, 'the replication slot ' || slot_name from pg_replication_slots
        union all select transaction, 'the prepared transaction ' || gid from pg_prepared_xacts
          where database = current_database()) as holders
        where held is not null order by age(held) desc limit 1) as oldest on true\
      """;

  /// @param held the oldest transaction id that somebody needs; empty if there is none
  private record Look(long deadRows, String held, String holder) {}

  /// @param deadRows the number at the look before
  private record Beginning(String held, long deadRows, Instant time) {}

  /// @param full when the last search from the start has run
  private record Front(Instant time, long full) {}

  private final Map<String, Front> fronts = new ConcurrentHashMap<>();
  private volatile boolean hurts;
  private @Nullable Beginning beginning;
  private long deadRows = Long.MAX_VALUE;

  /// See [dev.talma.jdbc.Vacuumed#oldSnapshot].
  public Optional<String> look(JdbcSession session, Instant now) throws SQLException {
    if (!session.finds("select 1 where $seesSessions")) {
      return Optional.empty();
    }
    Look[] read = new Look[1];
    session.read(
        OLDEST,
        row ->
            read[0] =
                new Look(
                    row.getLong(1),
                    Objects.toString(row.getString(2), ""),
                    String.valueOf(row.getString(3))));
    Look look = read[0];
    if (beginning == null || !beginning.held.equals(look.held)) {
      beginning = new Beginning(look.held, Math.min(deadRows, look.deadRows), now);
    }
    deadRows = look.deadRows;
    long kept = look.deadRows - beginning.deadRows;
    hurts = !look.held.isEmpty() && kept >= MANY_ROWS && !now.isBefore(beginning.time.plus(OLD));
    if (!hurts) {
      fronts.clear();
      return Optional.empty();
    }
    return Optional.of(
        "The database cannot remove %d dead rows of the store, because %s has held a snapshot for at least %d s"
            .formatted(
                kept,
                PlainText.of(look.holder),
                Duration.between(beginning.time, now).toSeconds()));
  }

  public boolean hurts() {
    return hurts;
  }

  /// {@return the earliest wake-up time that a search of a type has to look at}
  public Instant earliestWake(String type) {
    Front front = fronts.get(type);
    return front == null || System.nanoTime() - front.full > OVERLAP.toNanos()
        ? Instant.MIN
        : front.time;
  }

  /// Called after a search.
  ///
  /// @param from the result of [#earliestWake]
  /// @param first no actor has an earlier wake-up time
  public void searched(String type, Instant from, Instant first) {
    if (hurts) {
      var next = new Front(ColumnText.kept(first).minus(OVERLAP), System.nanoTime());
      fronts.merge(
          type,
          next,
          (last, _) -> from.equals(Instant.MIN) ? next : new Front(next.time, last.full));
    }
  }
}
