package dev.talma.store.internal.sql.tables;

import dev.talma.durable.ActorId;
import dev.talma.durable.Store;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import dev.talma.store.internal.sql.jdbc.Sessions;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Deletes old replies, expired states and empty rows of the types that a system runs. No statement
/// waits for a locked row.
///
/// In a row without a state, the column `expires` has the end of the [lease][Store#LEASE]. So one
/// index finds expired states and empty rows. Format 1 has written empty rows without a lease; a
/// slow *sweep* through all names gives them one.
public final class ExpiredRowCleaner {
  /// The number of rows that one batch of the sweep reads, after a batch that has found rows.
  private static final int SWEPT = 50_000;

  /// The same after other batches.
  private static final int SAMPLED = 1_000;

  private static final Duration BETWEEN_SWEEPS = Duration.ofDays(1);

  /// When an empty row is looked at again, if something has kept it.
  private static final Duration KEPT = Duration.ofHours(1);

  /// How long a receiver may remember the id of a deleted message, with a margin.
  private static final Duration REMEMBERED = Duration.ofHours(2);

  private static final String CLEAN_REPLIES =
      """
      with old as materialized
        (select type, name, request from talma_reply
        where message is null and at >= ? and at < ? and $own order by at limit ? $skip)
      delete from talma_reply where (type, name, request) in (select type, name, request from old)\
      """;
  private static final String CLEAN_HANDLED =
      """
      with old as materialized
        (select r.type, r.name, r.request from talma_reply as r
        where r.message is not null and r.at >= ? and r.at < ? and $own
          and not exists (select 1 from talma_message as m
            where m.type = r.sender_type and m.name = r.sender_name and m.number = r.message)
          and not exists (select 1 from talma_failure as f
            where f.type = r.sender_type and f.name = r.sender_name and f.number = r.message)
        order by r.at limit ? $skip)
      delete from talma_reply where (type, name, request) in (select type, name, request from old)\
      """;
  private static final String EXPIRED =
      "select type, name from talma_state where expires >= ? and expires < ? and $own order by expires limit ? $skip";
  private static final String CLEAN_STATES =
      "with old as materialized ("
          + EXPIRED
          + """
          ) update talma_state set body = null, expires = null
          where (type, name) in (select type, name from old)\
          """;

  /// An expired state may belong to a running actor, so its row stays for one more lease.
  private static final String DELETE_EMPTY =
      """
      delete from talma_state as s
      where (type, name) in (select r.type, r.name from $rows as r)
        and (body is null or expires <= ?) and wake is null and revision <= ? and label is null
        and rows_epoch is null
        and not exists (select 1 from talma_entry as e where e.type = s.type and e.name = s.name)
        and not exists (select 1 from talma_timer as t where t.type = s.type and t.name = s.name)
        and not exists (select 1 from talma_message as m where m.type = s.type and m.name = s.name)
        and not exists (select 1 from talma_failure as f where f.type = s.type and f.name = s.name)\
      """;

  /// An actor with a wake-up time or with lasting rows needs no lease: its next change gives it one.
  private static final String LOOK_AGAIN =
      """
      update talma_state set body = null,
        expires = case when wake is not null or not rows_expire then null
          when body is null then r.kept else r.lease end
      from $rows as r where talma_state.type = $type and talma_state.name = r.name\
      """;

  /// Format 1 numbers messages by the revision of their sender, far below the present numbers. The
  /// oldest ids show an upgrade, and the newest ids a rollback.
  private static final String HAS_FIRST_FORMAT_IDS =
      """
      select 1 from (select message from talma_reply where message is not null and at > ?
        order by at %s limit 10000) as ids where message < 72057594037927936 limit 1\
      """;

  private static final String KEEP =
      """
      with running as materialized
        (select s.type, s.name, r.lease from $rows as r
        join talma_state as s on s.type = $type and s.name = r.name
        where s.body is null or s.expires <= r.now $skipStates)
      update talma_state set body = null, expires = r.lease from running as r
      where talma_state.type = $type and talma_state.name = r.name\
      """;
  private static final String END_OF_BATCH =
      "select name from talma_state where type = ? and name > ? order by name limit 1 offset ?";
  private static final String SWEEP =
      """
      with found as materialized
        (select type, name from talma_state where type = ? and name > ? %s
          and body is null and expires is null and wake is null and rows_expire is not false $skip)
      update talma_state set expires = ? where (type, name) in (select type, name from found)\
      """;

  /// How far the sweep of a type has come.
  ///
  /// @param after the last name that was read
  /// @param next the earliest time of the next batch
  /// @param rows how many rows that batch reads
  private record Sweep(String after, Instant next, int rows) {}

  private final Sessions sessions;
  private final StaleOperatorActionCheck staleActionCheck;
  private final Map<String, Sweep> sweeps = new ConcurrentHashMap<>();
  private final CleanupScanRanges replies =
      new CleanupScanRanges("talma_reply where message is null", "at");
  private final CleanupScanRanges handled =
      new CleanupScanRanges("talma_reply where message is not null", "at");
  private final CleanupScanRanges expired =
      new CleanupScanRanges("talma_state where expires is not null", "expires");
  private final CleanupScanRanges empty =
      new CleanupScanRanges("talma_state where expires is not null", "expires");

  public ExpiredRowCleaner(Sessions sessions, StaleOperatorActionCheck staleActionCheck) {
    this.staleActionCheck = staleActionCheck;
    this.sessions = sessions;
  }

  /// See [Store#clean].
  public boolean clean(
      Set<String> types, Instant repliesBefore, Instant messagesBefore, Instant now) {
    boolean more = delete("old replies", replies, CLEAN_REPLIES, repliesBefore, types);
    more |= delete("the ids of old messages", handled, CLEAN_HANDLED, messagesBefore, types);
    more |= delete("expired states", expired, CLEAN_STATES, after(now), types);
    more |=
        sessions.write(
            "delete old actions", session -> ActionRows.clean(session, staleActionCheck, now));
    return more;
  }

  private boolean delete(
      String what, CleanupScanRanges scanRanges, String sql, Instant before, Set<String> types) {
    return sessions.write(
        "delete " + what,
        session ->
            scanRanges.clean(
                session,
                types,
                before,
                (from, to) -> session.write(sql, from, to, listed(types), CleanupScanRanges.MOST)));
  }

  /// {@return the next time that a column can hold}
  private static Instant after(Instant time) {
    return ColumnText.kept(time).plus(1, ChronoUnit.MICROS);
  }

  /// {@return the parameter of `$own`} The name of a type has no comma.
  static String listed(Set<String> types) {
    return "," + String.join(",", types) + ",";
  }

  /// See [Store#keep].
  public void keep(List<ActorId> actors, Instant now) {
    ParameterTable rows = ActorReadQueries.rows(actors, now);
    sessions.write(
        "keep the rows of running actors",
        session -> {
          session.write(KEEP, rows);
          return true;
        });
  }

  /// See [Store#deleteEmpty].
  public boolean deleteEmpty(Set<String> types, Instant now) {
    boolean more =
        sessions.write(
            "delete empty rows",
            session ->
                empty.clean(
                    session,
                    types,
                    after(now),
                    (from, to) -> deleteEmpty(session, listed(types), from, to, now)));
    for (String type : types) {
      more |= sweep(type, now);
    }
    return more;
  }

  private static int deleteEmpty(
      JdbcSession session, String own, Instant from, Instant before, Instant now)
      throws SQLException {
    ParameterTable rows =
        new ParameterTable("type text", "name text", "lease timestamptz", "kept timestamptz");
    Instant lease = now.plus(Store.LEASE);
    Instant kept = now.plus(KEPT);
    session.read(
        EXPIRED,
        row -> rows.add(row.getString(1), row.getString(2), lease, kept),
        from,
        before,
        own,
        CleanupScanRanges.MOST);
    if (rows.values.isEmpty()) {
      return 0;
    }
    if (StoredMapMarkerColumns.deleteExpired(session, rows, now)) {
      return CleanupScanRanges.MOST;
    }
    // After a rollback of Talma, a new row would give a message a number that is still remembered.
    boolean revisionsMatter =
        session.finds(HAS_FIRST_FORMAT_IDS.formatted("asc"), now.minus(REMEMBERED))
            || session.finds(HAS_FIRST_FORMAT_IDS.formatted("desc"), now.minus(REMEMBERED));
    session.write(DELETE_EMPTY, rows, now.minus(Store.LEASE), revisionsMatter ? 0 : Long.MAX_VALUE);
    IndexRows.forget(session, rows);
    session.write(LOOK_AGAIN, rows);
    return rows.values.size();
  }

  /// Runs one batch of a sweep. {@return whether it has found rows, and has not reached the end}
  private boolean sweep(String type, Instant now) {
    Sweep sweep = sweeps.getOrDefault(type, new Sweep("", now, SAMPLED));
    if (now.isBefore(sweep.next)) {
      return false;
    }
    Optional<String> end =
        sessions.read("look for empty rows", session -> endOfBatch(session, type, sweep));
    Instant lease = now.plus(Store.LEASE);
    int found =
        sessions.write(
            "look for empty rows",
            session ->
                end.isPresent()
                    ? session.write(
                        SWEEP.formatted("and name <= ?"), type, sweep.after, end.get(), lease)
                    : session.write(SWEEP.formatted(""), type, sweep.after, lease));
    boolean goesOn = end.isPresent() && found > 0;
    sweeps.put(
        type,
        end.map(name ->
                goesOn
                    ? new Sweep(name, now, SWEPT)
                    : new Sweep(name, now.plusSeconds(30), SAMPLED))
            .orElseGet(() -> new Sweep("", now.plus(BETWEEN_SWEEPS), SAMPLED)));
    return goesOn;
  }

  private static Optional<String> endOfBatch(JdbcSession session, String type, Sweep sweep)
      throws SQLException {
    StringBuilder end = new StringBuilder();
    session.read(END_OF_BATCH, row -> end.append(row.getString(1)), type, sweep.after, sweep.rows);
    return end.isEmpty() ? Optional.empty() : Optional.of(end.toString());
  }
}
