package dev.talma.support;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.talma.postgres.PgBouncer;
import dev.talma.postgres.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.postgresql.ds.PGSimpleDataSource;

/// Starts PostgreSQL servers for tests. If PostgreSQL is not installed, the tests are skipped.
public final class TestPostgres {
  private static final AtomicInteger SCHEMAS = new AtomicInteger();

  /// The server of all tests that do not kill it.
  private static final class Shared {
    static final PostgresServer SERVER = withoutAutovacuum(launch());
  }

  private TestPostgres() {}

  private static PostgresServer launch() {
    try {
      return PostgresServer.startWithoutFlush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Autovacuum starts a process for each database once a minute, and the tests leave hundreds.
  private static PostgresServer withoutAutovacuum(PostgresServer server) {
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setUrl(server.url());
    try {
      execute(source, "alter system set autovacuum = off");
      execute(source, "select pg_reload_conf()");
      return server;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void assumeInstalled() {
    Tier.rejectIfQuick("PostgreSQL"); // also on a machine that would skip the test
    assumeTrue(
        PostgresServer.programs().isPresent(),
        "PostgreSQL is not installed. Install it, for example with `apt install postgresql`, or set TALMA_POSTGRES to the folder with its programs");
  }

  /// {@return a new server, which the test can kill}
  public static PostgresServer start() {
    assumeInstalled();
    return launch();
  }

  /// {@return a data source with an empty schema}
  ///
  /// @throws SQLException if the server refuses to create a schema
  public static PGSimpleDataSource newSchema() throws SQLException {
    assumeInstalled();
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setUrl(Shared.SERVER.url());
    String schema = "test" + SCHEMAS.incrementAndGet();
    execute(source, "create schema " + schema);
    source.setCurrentSchema(schema);
    return source;
  }

  /// {@return a data source with a new database, in which a script has run}
  ///
  /// @param script SQL statements, such as those of `pg_dump --inserts`
  /// @throws SQLException if the server refuses a statement
  public static PGSimpleDataSource newDatabase(String script) throws SQLException {
    assumeInstalled();
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setUrl(Shared.SERVER.url());
    String database = "test" + SCHEMAS.incrementAndGet();
    execute(source, "create database " + database);
    source.setDatabaseName(database);
    execute(source, script);
    return source;
  }

  /// {@return a new database with a copy of a schema, made by `pg_dump`}
  ///
  /// @param source from [#newSchema]
  /// @param options further options of `pg_dump`
  /// @throws IOException if `pg_dump` fails
  /// @throws InterruptedException if the thread is interrupted
  /// @throws SQLException if the server refuses the dump
  public static PGSimpleDataSource copy(PGSimpleDataSource source, String... options)
      throws IOException, InterruptedException, SQLException {
    var dump =
        new ProcessBuilder(
            PostgresServer.programs()
                .orElseThrow()
                .resolve("initdb")
                .toRealPath()
                .resolveSibling("pg_dump")
                .toString(),
            "--host=127.0.0.1",
            "--port=" + source.getPortNumbers()[0],
            "--username=postgres",
            "--dbname=" + source.getDatabaseName(),
            "--schema=" + source.getCurrentSchema(),
            "--inserts");
    dump.command().addAll(List.of(options));
    Process process = dump.redirectErrorStream(true).start();
    String script = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(script);
    }
    PGSimpleDataSource copy = newDatabase(script.replaceAll("(?m)^\\\\.*", "")); // commands of psql
    copy.setCurrentSchema(source.getCurrentSchema());
    return copy;
  }

  /// {@return a new PgBouncer before the server of a data source}
  ///
  /// @param source from [#newDatabase]
  /// @throws IOException if PgBouncer does not start
  public static PgBouncer pgBouncerBefore(PGSimpleDataSource source) throws IOException {
    assumeTrue(
        PgBouncer.program().isPresent(),
        "PgBouncer is not installed. Install it, for example with `apt install pgbouncer`");
    return PgBouncer.start(source.getPortNumbers()[0]);
  }

  private static void execute(PGSimpleDataSource source, String sql) throws SQLException {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
