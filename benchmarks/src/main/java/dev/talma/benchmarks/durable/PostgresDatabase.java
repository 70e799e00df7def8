package dev.talma.benchmarks.durable;

import com.zaxxer.hikari.HikariDataSource;
import dev.talma.ActorType;
import dev.talma.durable.Store;
import dev.talma.postgres.PostgresServer;
import dev.talma.store.Rehearsal;
import dev.talma.store.Stores;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.postgresql.ds.PGSimpleDataSource;

/// A PostgreSQL server with its default settings.
final class PostgresDatabase implements Database {
  private final PostgresServer server;
  private final PGSimpleDataSource source = new PGSimpleDataSource();

  PostgresDatabase() throws IOException, SQLException {
    server = PostgresServer.start();
    source.setUrl(server.url());
    requireOn("fsync");
    requireOn("synchronous_commit");
  }

  private void requireOn(String setting) throws SQLException {
    try (var connection = connect();
        var statement = connection.createStatement();
        var result = statement.executeQuery("show " + setting)) {
      if (!result.next() || !result.getString(1).equals("on")) {
        throw new IllegalStateException("the server does not wait for the disk: " + setting);
      }
    }
  }

  String url() {
    return server.url();
  }

  /// {@return the result of a query for one number}
  long number(String query) throws SQLException {
    try (var connection = connect();
        var statement = connection.createStatement();
        var result = statement.executeQuery(query)) {
      result.next();
      return result.getLong(1);
    }
  }

  /// {@return how many bytes the server has written to its log}
  long logBytes() throws SQLException {
    return number("select pg_current_wal_insert_lsn() - '0/0'");
  }

  /// {@return the main process of the server}
  ProcessHandle process() throws SQLException {
    return ProcessHandle.of(
            number("select pid from pg_stat_activity where backend_type = 'checkpointer'"))
        .flatMap(ProcessHandle::parent)
        .orElseThrow();
  }

  void analyze() throws SQLException {
    execute("analyze");
  }

  HikariDataSource newPool(int size) {
    var pool = new HikariDataSource();
    pool.setDataSource(source);
    pool.setMaximumPoolSize(size);
    return pool;
  }

  @Override
  public Rehearsal rehearsal(ActorType<?>... types) {
    return Rehearsal.of(source, types);
  }

  @Override
  public Store store() {
    return Stores.postgres(source);
  }

  /// {@return a store that shares only the server with other stores}
  Store storeInNewSchema(String schema) throws SQLException {
    execute("create schema " + schema);
    var inSchema = new PGSimpleDataSource();
    inSchema.setUrl(url());
    inSchema.setCurrentSchema(schema);
    return Stores.postgres(inSchema);
  }

  @Override
  public Connection connect() throws SQLException {
    return source.getConnection();
  }

  @Override
  public int pool() {
    return 8;
  }

  @Override
  public String table() {
    return """
    (select unnest(?::text[]) as name, unnest(?::bigint[]) as epoch, unnest(?::bigint[]) as revision,
      (select ?::text::timestamptz) as changed, unnest(?::text[])::json as body)\
    """;
  }

  @Override
  public List<Object[]> parameters(Connection connection, List<Row> group) throws SQLException {
    return List.<Object[]>of(
        new Object[] {
          connection.createArrayOf("text", group.stream().map(Row::name).toArray(String[]::new)),
          connection.createArrayOf("bigint", group.stream().map(Row::epoch).toArray(Long[]::new)),
          connection.createArrayOf(
              "bigint", group.stream().map(Row::revision).toArray(Long[]::new)),
          Instant.now().toString(),
          connection.createArrayOf("text", group.stream().map(Row::body).toArray(String[]::new))
        });
  }

  @Override
  public void close() {
    server.close();
  }
}
