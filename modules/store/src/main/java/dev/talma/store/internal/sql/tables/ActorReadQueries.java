package dev.talma.store.internal.sql.tables;

import dev.talma.durable.ActorId;
import dev.talma.durable.Store;
import dev.talma.durable.Store.Owned;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredTimer;
import dev.talma.durable.UnreadableStateException;
import dev.talma.plumbing.SafeToString;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import dev.talma.store.internal.sql.jdbc.SqlDialect;
import dev.talma.store.internal.sql.postgres.PostgresSession;
import dev.talma.store.internal.sql.postgres.VacuumBlockerDetector;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Reads the states and messages of actors, without a change of their owners.
public final class ActorReadQueries {
  /// With a plain name, the server could plan to read the messages of all senders to this receiver.
  private static final String TO_RECEIVER =
      " and m.target_type || '' = ? and m.target_name || '' = ?";

  private static final String LAST =
      "select number from talma_message where type = ? and name = ? order by number desc limit 1";
  private static final String OWNERS =
      PostgresSession.BY_KEY
          + """
          select s.type, s.name, s.epoch, s.revision from $rows as r join talma_state as s
          on s.type = $type and s.name = r.name and s.epoch = r.epoch\
          """;
  private static final String DUE =
      "select type, name, wake from talma_state where type = ? and wake between ? and ? order by wake limit ?";
  private static final String KNOWN =
      """
      select s.type, s.name
      from $rows as r join talma_state as s on s.type = $type and s.name = r.name\
      """;

  /// SQL for the beginning of the state `s`, which usually tells its reader enough.
  static final String BEGINNING = "substr(cast(s.body as text), 1, 200)";

  private static final String BEGINNINGS =
      PostgresSession.BY_KEY
          + """
          select s.type, s.name, %s from $rows as r
          join talma_state as s on s.type = $type and s.name = r.name where s.body is not null\
          """
              .formatted(BEGINNING);

  /// A page ends when it has about this many characters.
  private static final long PAGE_SIZE = 4 * 1024 * 1024;

  private ActorReadQueries() {}

  /// {@return the actors that have no row}
  public static Set<Owned> withoutRow(JdbcSession session, List<Owned> owned) throws SQLException {
    Set<ActorId> known = new HashSet<>();
    session.read(
        KNOWN, names(owned.stream().map(Owned::actor).toList()), row -> known.add(actor(row)));
    return owned.stream().filter(it -> !known.contains(it.actor())).collect(Collectors.toSet());
  }

  /// See [dev.talma.jdbc.DirectReads#beginnings].
  public static Map<ActorId, String> beginnings(JdbcSession session, List<ActorId> actors)
      throws SQLException {
    Map<ActorId, String> found = HashMap.newHashMap(actors.size());
    session.read(BEGINNINGS, names(actors), row -> found.put(actor(row), row.getString(3)));
    return found;
  }

  /// {@return the actors, each with the present time and the end of a new lease}
  static ParameterTable rows(List<ActorId> actors, Instant now) {
    ParameterTable rows =
        new ParameterTable("type text", "name text", "now timestamptz", "lease timestamptz");
    Instant lease = ColumnText.kept(now).plus(Store.LEASE);
    actors.forEach(actor -> rows.add(actor.type(), ColumnText.write(actor.name()), now, lease));
    return rows;
  }

  /// See [Store#messages].
  public static List<StoredMessage> messages(
      JdbcSession session,
      ActorId sender,
      Optional<ActorId> receiver,
      long first,
      long last,
      int limit)
      throws SQLException {
    List<Object> parameters =
        new ArrayList<>(List.of(sender.type(), ColumnText.write(sender.name())));
    receiver.ifPresent(to -> parameters.addAll(List.of(to.type(), ColumnText.write(to.name()))));
    String rest =
        " from talma_message as m where m.type = ? and m.name = ?"
            + (receiver.isPresent() ? TO_RECEIVER : "")
            + " and m.number between ? and ? order by m.number limit ?";
    parameters.addAll(List.of(first, last, limit));
    List<Long> sizes = new ArrayList<>();
    session.read(
        "select length(cast(m.message as text))" + rest,
        row -> sizes.add(row.getLong(1)),
        parameters.toArray());
    int count = fitting(sizes);
    List<StoredMessage> page = new ArrayList<>();
    if (count > 0) {
      parameters.set(parameters.size() - 1, count);
      session.read(
          "select " + SqlDialect.MESSAGE_COLUMNS + rest,
          row -> page.add(message(session.dialect, row)),
          parameters.toArray());
    }
    return page;
  }

  /// {@return how many of the first values make one page}
  public static int fitting(List<Long> sizes) {
    int count = 0;
    for (long size = 0; count < sizes.size() && size < PAGE_SIZE; count++) {
      size += sizes.get(count);
    }
    return count;
  }

  /// See [Store#lastMessage].
  public static long lastMessage(JdbcSession session, ActorId sender) throws SQLException {
    long[] last = {0};
    session.read(
        LAST, row -> last[0] = row.getLong(1), sender.type(), ColumnText.write(sender.name()));
    return last[0];
  }

  /// {@return the revisions of the actors that have the given epochs}
  public static Map<Owned, Long> revisions(JdbcSession session, List<Owned> owned)
      throws SQLException {
    ParameterTable rows = new ParameterTable("type text", "name text", "epoch bigint");
    for (Owned each : owned) {
      rows.add(each.actor().type(), ColumnText.write(each.actor().name()), each.epoch());
    }
    Map<Owned, Long> owners = HashMap.newHashMap(owned.size());
    session.read(
        OWNERS, rows, row -> owners.put(new Owned(actor(row), row.getLong(3)), row.getLong(4)));
    return owners;
  }

  /// See [Store#due].
  public static List<ActorId> due(
      JdbcSession session,
      VacuumBlockerDetector vacuumBlockers,
      String type,
      Instant until,
      int limit)
      throws SQLException {
    List<ActorId> due = new ArrayList<>();
    Instant from = vacuumBlockers.earliestWake(type);
    Instant[] first = {until};
    JdbcSession.RowReader reader =
        row -> {
          if (due.isEmpty() && vacuumBlockers.hurts()) {
            first[0] = session.dialect.instant(row, 3);
          }
          due.add(actor(row));
        };
    session.read(DUE, reader, type, from, until, limit);
    vacuumBlockers.searched(type, from, first[0]);
    return due;
  }

  /// {@return the actors whose states another transaction has locked} Fails if a whole table is
  /// locked.
  public static Set<ActorId> locked(JdbcSession session, List<ActorId> actors) throws SQLException {
    session.read("$impatient", _ -> {});
    session.read("$writable", _ -> {});
    Set<ActorId> locked = new HashSet<>();
    session.read(KNOWN, names(actors), row -> locked.add(actor(row)));
    session.read(KNOWN + " $skipStates", names(actors), row -> locked.remove(actor(row)));
    return locked;
  }

  public static ParameterTable names(List<ActorId> actors) {
    ParameterTable rows = new ParameterTable("type text", "name text");
    actors.forEach(actor -> rows.add(actor.type(), ColumnText.write(actor.name())));
    return rows;
  }

  /// {@return the actor in the first two columns of a row}
  public static ActorId actor(ResultSet row) throws SQLException {
    return new ActorId(row.getString(1), ColumnText.read(row.getString(2)));
  }

  /// {@return the exception for a row with a value that the store would not have written}
  static UnreadableStateException unreadable(String table, ResultSet row, RuntimeException cause)
      throws SQLException {
    return new UnreadableStateException(
        """
        A row of %s in the table %s cannot be read: %s. Correct or delete the row. \
        In SQLite, a time has the form 2026-01-31T12:00:00.000000Z\
        """
            .formatted(SafeToString.of(actor(row)), table, cause.getMessage()),
        cause);
  }

  static StoredTimer timer(SqlDialect dialect, ResultSet row) throws SQLException {
    try {
      return new StoredTimer(
          ColumnText.read(row.getString(3)),
          dialect.instant(row, 4),
          Optional.ofNullable(row.getString(5)).map(Duration::parse),
          row.getString(6));
    } catch (DateTimeException e) {
      throw unreadable("talma_timer", row, e);
    }
  }

  static StoredMessage message(SqlDialect dialect, ResultSet row) throws SQLException {
    try {
      return new StoredMessage(
          row.getLong(3),
          new ActorId(row.getString(4), ColumnText.read(row.getString(5))),
          dialect.instant(row, 6),
          row.getString(7));
    } catch (DateTimeException e) {
      throw unreadable("talma_message", row, e);
    }
  }
}
