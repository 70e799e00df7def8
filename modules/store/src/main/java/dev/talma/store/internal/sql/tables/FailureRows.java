package dev.talma.store.internal.sql.tables;

import dev.talma.durable.ActorId;
import dev.talma.durable.Remarks;
import dev.talma.durable.StoredFailure;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import dev.talma.store.internal.sql.jdbc.SqlDialect;
import dev.talma.store.internal.sql.jdbc.StatementSink;
import dev.talma.store.internal.sql.postgres.PostgresSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// The table `talma_failure`: messages and reminders that have failed, or are parked.
public final class FailureRows {
  private static final String PARKED = "f.status in ('PARKED', 'PARTLY_DONE')";
  private static final String SELECT =
      """
      select f.type, f.name, f.id, f.target_type, f.target_name, f.reminder, f.number, f.origin,
        f.message, f.status, f.attempts, f.retries, f.at, f.error
      """;
  private static final String OF_OWNERS =
      PostgresSession.BY_KEY
          + SELECT
          + "from $rows as r join talma_failure as f on f.type = $type and f.name = r.name where not "
          + PARKED;
  private static final String PAGE =
      SELECT
          + "from talma_failure as f where (f.at, f.id) > (?, ?) and "
          + PARKED
          + " order by f.at, f.id limit ?";
  private static final String OF_ONE_OWNER =
      SELECT + "from talma_failure as f where f.type = ? and f.name = ? and " + PARKED;
  private static final String AT_ONE_ACTOR =
      SELECT
          + "from talma_failure as f where (f.type = ? and f.name = ? or f.target_type = ? and f.target_name = ?) and "
          + PARKED
          + " order by f.at, f.id limit ?";
  private static final String ONE = SELECT + "from talma_failure as f where f.id = ? and " + PARKED;
  private static final String COUNT = "select count(*) from talma_failure as f where " + PARKED;
  private static final String DISCARD =
      "delete from talma_failure as f where f.id = ? and " + PARKED;
  private static final String END = "delete from talma_failure where $keys";
  private static final String PUT =
      """
      insert into talma_failure (id, type, name, target_type, target_name, reminder, number, origin,
        message, status, attempts, retries, at, error) $values
      on conflict (id) do update set status = excluded.status, attempts = excluded.attempts,
        retries = excluded.retries, at = excluded.at, error = excluded.error\
      """;

  private FailureRows() {}

  /// Writes the failures of changes.
  static void write(StatementSink sink, List<CommitWriter.Entry> changes) throws SQLException {
    ParameterTable ended = new ParameterTable("id text");
    ParameterTable rows =
        new ParameterTable(
            "id text",
            "type text",
            "name text",
            "target_type text",
            "target_name text",
            "reminder text",
            "number bigint",
            "origin timestamptz",
            "message json",
            "status text",
            "attempts bigint",
            "retries bigint",
            "at timestamptz",
            "error text");
    for (CommitWriter.Entry entry : changes) {
      ActorId actor = entry.change().actor();
      Remarks remarks = entry.remarks();
      remarks.endedFailures().forEach(id -> ended.addFor(actor, ColumnText.write(id)));
      for (StoredFailure each : remarks.failures()) {
        rows.addFor(
            actor,
            ColumnText.write(each.id()),
            each.owner().type(),
            ColumnText.write(each.owner().name()),
            each.receiver().type(),
            ColumnText.write(each.receiver().name()),
            each.reminder().map(ColumnText::write).orElse(null),
            each.number(),
            each.origin(),
            each.message(),
            each.status().name(),
            (long) each.attempts(),
            (long) each.retries(),
            each.time(),
            ColumnText.write(each.error()));
      }
    }
    sink.write(END, ended);
    sink.write(PUT, rows);
    SqlActorEraser.dropFailures(sink, changes);
  }

  /// See `Store.failures`. Inside [JdbcSession#together], the list is filled at the end of that
  /// call.
  public static List<StoredFailure> of(JdbcSession session, List<ActorId> owners)
      throws SQLException {
    List<StoredFailure> found = new ArrayList<>();
    session.read(
        OF_OWNERS, ActorReadQueries.names(owners), row -> found.add(read(session.dialect, row)));
    return found;
  }

  /// See `StoreAdmin.parkedOf`.
  public static List<StoredFailure> parkedOf(JdbcSession session, ActorId owner)
      throws SQLException {
    List<StoredFailure> found = new ArrayList<>();
    session.read(
        OF_ONE_OWNER,
        row -> found.add(read(session.dialect, row)),
        owner.type(),
        ColumnText.write(owner.name()));
    return found;
  }

  /// See `StoreAdmin.parkedAt`.
  public static List<StoredFailure> parkedAt(JdbcSession session, ActorId actor, int limit)
      throws SQLException {
    List<StoredFailure> found = new ArrayList<>();
    String name = ColumnText.write(actor.name());
    session.read(
        AT_ONE_ACTOR,
        row -> found.add(read(session.dialect, row)),
        actor.type(),
        name,
        actor.type(),
        name,
        limit);
    return found;
  }

  /// See `Store.parkedAfter`.
  public static List<StoredFailure> parkedAfter(
      JdbcSession session, Instant time, String id, int limit) throws SQLException {
    List<StoredFailure> found = new ArrayList<>();
    session.read(
        PAGE, row -> found.add(read(session.dialect, row)), time, ColumnText.write(id), limit);
    return found;
  }

  /// See `Store.parked`.
  public static Optional<StoredFailure> parked(JdbcSession session, String id) throws SQLException {
    List<StoredFailure> found = new ArrayList<>();
    session.read(ONE, row -> found.add(read(session.dialect, row)), ColumnText.write(id));
    return found.stream().findFirst();
  }

  public static long countParked(JdbcSession session) throws SQLException {
    AtomicLong count = new AtomicLong();
    session.read(COUNT, row -> count.set(row.getLong(1)));
    return count.get();
  }

  /// See `Store.discard`.
  public static boolean discard(JdbcSession session, String id) throws SQLException {
    session.awaitSafety(); // an attempt that was never confirmed may have deleted the row
    return session.write(DISCARD, ColumnText.write(id)) > 0;
  }

  private static StoredFailure read(SqlDialect dialect, ResultSet row) throws SQLException {
    try {
      return parse(dialect, row);
    } catch (DateTimeException | IllegalArgumentException e) {
      throw ActorReadQueries.unreadable("talma_failure", row, e);
    }
  }

  private static StoredFailure parse(SqlDialect dialect, ResultSet row) throws SQLException {
    return new StoredFailure(
        ColumnText.read(row.getString(3)),
        ActorReadQueries.actor(row),
        new ActorId(row.getString(4), ColumnText.read(row.getString(5))),
        Optional.ofNullable(row.getString(6)).map(ColumnText::read),
        row.getLong(7),
        dialect.instant(row, 8),
        row.getString(9),
        StoredFailure.Status.valueOf(row.getString(10)),
        row.getInt(11),
        row.getInt(12),
        dialect.instant(row, 13),
        ColumnText.read(row.getString(14)));
  }
}
