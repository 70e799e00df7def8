package dev.talma.store;

import dev.talma.ActorSystem;
import dev.talma.durable.Event;
import dev.talma.durable.OwnTransaction;
import dev.talma.durable.StoreException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;

/// Applies events to the program's tables, in the transaction that moves the position.
///
/// The stamp has a row of its own, so the table keeps its columns. That row also has the low bits
/// of the position. So the stamp lapses if an older Talma or an operator moves only the position.
final class SqlTarget<E> implements ProjectionTarget {
  private static final String CREATE =
      "create table if not exists talma_projection (name varchar(600) primary key, applied bigint not null)";
  private static final String ADD = "insert into talma_projection (applied, name) values (?, ?)";
  private static final String SET = "update talma_projection set applied = ? where name = ?";
  private static final String MOVE = SET + " and applied = ?";

  private final EventFeed<E> feed;
  private final DataSource source;
  private final Projection.Sql<List<Event<E>>> sql;
  private final boolean takesPages;
  private volatile boolean isSqlite;

  /// @param takesPages whether the code gets all events of a page in one call
  SqlTarget(
      EventFeed<E> feed,
      DataSource source,
      Projection.Sql<List<Event<E>>> sql,
      boolean takesPages) {
    this.feed = feed;
    this.source = source;
    this.sql = sql;
    this.takesPages = takesPages;
  }

  /// The positions of two types have nothing in common, so the row belongs to the type, too.
  private String key() {
    return feed.type().name() + ":" + feed.name();
  }

  private String keyOfStamp() {
    return key() + " stamp";
  }

  /// The result is negative, so that nobody takes it for a position.
  private static long packed(long position, int stamp) {
    return Long.MIN_VALUE | (position << Integer.SIZE) | Integer.toUnsignedLong(stamp);
  }

  @Override
  public boolean isActor() {
    return false;
  }

  @Override
  public boolean blocksWriters() {
    return isSqlite;
  }

  @Override
  public Bookmark bookmark(ActorSystem system) throws Exception {
    Map<String, Long> rows = OwnTransaction.runWithTable(source, CREATE, this::read);
    long position = rows.getOrDefault(key(), 0L);
    return new Bookmark(
        position,
        Optional.ofNullable(rows.get(keyOfStamp()))
            .filter(row -> row == packed(position, row.intValue()))
            .map(Long::intValue));
  }

  private Map<String, Long> read(Connection connection) throws SQLException {
    isSqlite = connection.getMetaData().getDatabaseProductName().equals("SQLite");
    try (PreparedStatement select =
        connection.prepareStatement(
            "select name, applied from talma_projection where name in (?, ?)")) {
      select.setString(1, key());
      select.setString(2, keyOfStamp());
      Map<String, Long> rows = new HashMap<>();
      try (ResultSet row = select.executeQuery()) {
        while (row.next()) {
          rows.put(row.getString(1), row.getLong(2));
        }
      }
      return rows;
    }
  }

  /// The position is written last. That statement fails if the program has hidden an error that has
  /// ended the transaction.
  @Override
  public Bookmark advance(ActorSystem system, Bookmark from, long head, int limit, Run run)
      throws Exception {
    EventFeed.Page<E> page = feed.page(system, from, head, limit).orElse(null);
    if (page == null) {
      return from;
    }
    var hasBegun = new AtomicBoolean();
    try {
      return OwnTransaction.run(
          source,
          connection -> {
            if (!lock(connection, from.position())) {
              return from;
            }
            hasBegun.set(true);
            Bookmark to =
                Bookmark.in(page.history(), apply(from.position(), page, connection, run));
            if (run.isKilled()) {
              throw new InterruptedException("The projection " + feed.name() + " was killed");
            }
            return write(connection, from.position(), to) ? to : from;
          });
    } catch (SQLException | RuntimeException failure) {
      if (hasBegun.get()) {
        throw failure;
      }
      throw new StoreException("The table talma_projection cannot be written: " + failure, failure);
    }
  }

  /// {@return the position after the applied events}
  private long apply(long from, EventFeed.Page<E> page, Connection connection, Run run)
      throws Exception {
    long begin = System.nanoTime();
    long position = from;
    for (var each : page.events().entrySet()) {
      if (run.isStopped() || PageSize.isOver(begin)) {
        return position;
      }
      if (takesPages) {
        sql.apply(List.copyOf(page.events().values()), connection);
        break;
      }
      sql.apply(List.of(each.getValue()), connection);
      position = each.getKey();
    }
    return page.end();
  }

  @Override
  public boolean move(ActorSystem system, long from, Bookmark to) throws Exception {
    return OwnTransaction.run(
        source, connection -> lock(connection, from) && write(connection, from, to));
  }

  /// {@return false if the position is another one} If two nodes insert the first row at the same
  /// time, one of them fails, and tries again.
  private boolean lock(Connection connection, long position) throws SQLException {
    return changes(connection, MOVE, position, key(), position)
        || (position == 0
            && !read(connection).containsKey(key())
            && changes(connection, ADD, 0L, key()));
  }

  private boolean write(Connection connection, long from, Bookmark to) throws SQLException {
    long stamp = to.stamp().map(known -> packed(to.position(), known)).orElse(0L);
    return changes(connection, MOVE, to.position(), key(), from)
        && (changes(connection, SET, stamp, keyOfStamp())
            || changes(connection, ADD, stamp, keyOfStamp()));
  }

  private static boolean changes(Connection connection, String sql, Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      return statement.executeUpdate() == 1;
    }
  }
}
