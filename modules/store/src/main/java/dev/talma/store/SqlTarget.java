package dev.talma.store;

import dev.talma.ActorSystem;
import dev.talma.durable.Event;
import dev.talma.durable.OwnTransaction;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/// Applies events to the program's tables, in the transaction that moves the position.
record SqlTarget<E>(EventFeed<E> feed, DataSource source, Projection.Sql<List<Event<E>>> sql)
    implements ProjectionTarget {
  private static final String CREATE =
      "create table if not exists talma_projection (name varchar(600) primary key, applied bigint not null)";

  /// The positions of two types have nothing in common, so the row belongs to the type, too.
  private String key() {
    return feed.type().name() + ":" + feed.name();
  }

  @Override
  public long position(ActorSystem system) throws Exception {
    return OwnTransaction.runWithTable(source, CREATE, this::read).orElse(0L);
  }

  private Optional<Long> read(Connection connection) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement("select applied from talma_projection where name = ?")) {
      select.setString(1, key());
      try (ResultSet row = select.executeQuery()) {
        return row.next() ? Optional.of(row.getLong(1)) : Optional.empty();
      }
    }
  }

  @Override
  public long advance(ActorSystem system, long from, long head, int limit) throws Exception {
    EventFeed.Page<E> page = feed.page(system, from, head, limit);
    return apply(from, page.end(), List.copyOf(page.events().values()))
        ? page.end()
        : position(system);
  }

  @Override
  public boolean skip(ActorSystem system, long from, long to) throws Exception {
    return apply(from, to, List.of());
  }

  /// The position is written last. That statement fails if the program has hidden an error that has
  /// ended the transaction.
  private boolean apply(long from, long to, List<Event<E>> events) throws Exception {
    return OwnTransaction.run(
        source,
        connection -> {
          if (!lock(connection, from)) {
            return false;
          }
          if (!events.isEmpty()) {
            sql.apply(events, connection);
          }
          return move(connection, from, to);
        });
  }

  /// {@return false if the position is another one} If two nodes insert the first row at the same
  /// time, one of them fails, and tries again.
  private boolean lock(Connection connection, long position) throws SQLException {
    if (move(connection, position, position)) {
      return true;
    }
    if (position != 0 || read(connection).isPresent()) {
      return false;
    }
    try (PreparedStatement insert =
        connection.prepareStatement("insert into talma_projection values (?, 0)")) {
      insert.setString(1, key());
      return insert.executeUpdate() == 1;
    }
  }

  private boolean move(Connection connection, long from, long to) throws SQLException {
    try (PreparedStatement update =
        connection.prepareStatement(
            "update talma_projection set applied = ? where name = ? and applied = ?")) {
      update.setLong(1, to);
      update.setString(2, key());
      update.setLong(3, from);
      return update.executeUpdate() == 1;
    }
  }
}
