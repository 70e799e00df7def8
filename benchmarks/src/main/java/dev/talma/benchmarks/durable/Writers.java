package dev.talma.benchmarks.durable;

import dev.talma.benchmarks.durable.Database.Row;
import dev.talma.durable.ActorId;
import dev.talma.durable.Store;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/// Threads that change accounts by plain JDBC, without actors and without callers. Each thread has
/// a connection and accounts of its own, in the table of Talma's store.
final class Writers implements AutoCloseable {
  private final List<Writer> writers = new ArrayList<>();

  private Writers() {}

  /// {@return writers that change all their accounts in one commit}
  ///
  /// @param store loads the accounts, and determines the number of connections
  static Writers ofGroups(Database database, Store store) throws SQLException {
    var accounts = load(store, "group-");
    int each = accounts.size() / store.lanes();
    var writers = new Writers();
    for (int i = 0; i < store.lanes(); i++) {
      writers.add(database, accounts.subList(i * each, (i + 1) * each), each);
    }
    return writers;
  }

  /// {@return writers that change only one account in each commit}
  ///
  /// @param store loads the accounts
  static Writers ofSingleChanges(Database database, Store store) throws SQLException {
    var accounts = load(store, "single-");
    int each = accounts.size() / database.pool();
    var writers = new Writers();
    for (int i = 0; i < database.pool(); i++) {
      writers.add(database, accounts.subList(i * each, (i + 1) * each), 1);
    }
    return writers;
  }

  /// {@return one writer that changes one account in each commit}
  ///
  /// @param store loads the account
  static Writers ofOneConnection(Database database, Store store) throws SQLException {
    var writers = new Writers();
    writers.add(database, load(store, "alone-").subList(0, 1), 1);
    return writers;
  }

  private static List<Row> load(Store store, String prefix) {
    var actors =
        IntStream.range(0, Accounts.COUNT).mapToObj(i -> new ActorId("jdbc", prefix + i)).toList();
    var loaded = store.load(actors, Instant.now(), 100);
    return IntStream.range(0, Accounts.COUNT)
        .mapToObj(i -> new Row(actors.get(i).name(), loaded.get(i).epoch(), 0, ""))
        .toList();
  }

  private void add(Database database, List<Row> accounts, int group) throws SQLException {
    writers.add(new Writer(database, accounts, group));
  }

  /// Runs all writers for the given time. {@return the number of changes per second}
  double run(Duration time) throws InterruptedException {
    var runs = new ArrayList<Future<Long>>();
    long begin = System.nanoTime();
    try (var threads = Executors.newFixedThreadPool(writers.size())) {
      for (var writer : writers) {
        runs.add(threads.submit(() -> writer.run(begin + time.toNanos())));
      }
    }
    double seconds = (System.nanoTime() - begin) / 1e9;
    long changes = 0;
    for (var run : runs) {
      try {
        changes += run.get();
      } catch (ExecutionException e) {
        throw new IllegalStateException("a writer has failed", e);
      }
    }
    return changes / seconds;
  }

  @Override
  public void close() throws SQLException {
    for (var writer : writers) {
      writer.connection.close();
    }
  }

  private static final class Writer {
    private final Database database;
    private final Connection connection;
    private final PreparedStatement statement;
    private final List<Row> accounts;
    private final int group;
    private int next;

    Writer(Database database, List<Row> accounts, int group) throws SQLException {
      this.database = database;
      this.connection = database.connect();
      this.accounts = new ArrayList<>(accounts);
      this.group = group;
      connection.setAutoCommit(false);
      // The shortest statement with the fence of Talma's store. It takes no further lock, sorts
      // nothing, and returns only a count.
      statement =
          connection.prepareStatement(
              """
              update talma_state set revision = r.revision, changed = r.changed, body = r.body
              from %s as r
              where talma_state.type = 'jdbc' and talma_state.name = r.name
                and talma_state.epoch = r.epoch and talma_state.revision = r.revision - 1\
              """
                  .formatted(database.table()));
    }

    /// {@return the number of changes}
    long run(long end) throws SQLException {
      long changes = 0;
      while (System.nanoTime() - end < 0) {
        var rows = accounts.subList(next, next + group);
        rows.replaceAll(Writer::change);
        write(rows);
        connection.commit();
        changes += group;
        next = (next + group) % accounts.size();
      }
      return changes;
    }

    private static Row change(Row row) {
      long changes = row.revision() + 1;
      return new Row(
          row.name(),
          row.epoch(),
          changes,
          "{\"owner\":\"somebody\",\"balance\":%1$d,\"changes\":%1$d}".formatted(changes));
    }

    private void write(List<Row> rows) throws SQLException {
      int written = 0;
      for (Object[] parameters : database.parameters(connection, rows)) {
        for (int i = 0; i < parameters.length; i++) {
          statement.setObject(i + 1, parameters[i]);
        }
        written += statement.executeUpdate();
      }
      if (written != rows.size()) {
        throw new IllegalStateException(
            "only %d of %d changes were stored".formatted(written, rows.size()));
      }
    }
  }
}
