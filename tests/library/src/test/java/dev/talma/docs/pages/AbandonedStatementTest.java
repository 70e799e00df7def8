package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.Executors;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/// Tests the role setting that the reference teaches for a timeout around SQL.
@Tag("gate")
@EnabledOnOs(OS.LINUX)
class AbandonedStatementTest {
  private static final String WAITING =
      "pg_locks join pg_database d on d.oid = database where not granted and datname = current_database()";

  @ParameterizedTest(name = "behind PgBouncer: {0}")
  @ValueSource(booleans = {false, true})
  void serverEndsOnlyTheStatementOfTheInterruptedThread(boolean isPooled) throws Exception {
    String taught =
        Files.readAllLines(Path.of("../../docs/reference/stores.md")).stream()
            .filter(it -> it.startsWith("alter role shop set client_connection_check_interval"))
            .findFirst()
            .orElseThrow();
    var server = TestPostgres.newDatabase("create table orders (id int)");
    var application = new PGSimpleDataSource();
    application.setUrl(server.getUrl());
    application.setUser("postgres");
    try (var bouncer = isPooled ? TestPostgres.pgBouncerBefore(server) : null;
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        var migration = server.getConnection();
        var sql = migration.createStatement()) {
      assumeTrue(migration.getMetaData().getDatabaseMajorVersion() >= 14, "needs PostgreSQL 14");
      if (bouncer != null) {
        application.setPortNumbers(new int[] {bouncer.port()});
      }
      sql.execute(taught.replace("shop", "postgres in database " + server.getDatabaseName()));
      migration.setAutoCommit(false);
      sql.execute("lock table orders");
      var patient = threads.submit(() -> insert(application));
      var timedOut = threads.submit(() -> insert(application));
      Await.until("both inserts wait", () -> count(sql, WAITING) == 2);

      timedOut.cancel(true);
      Await.until("one session has ended", () -> count(sql, WAITING) == 1);
      migration.commit();
      assertEquals(1, patient.get());
      assertEquals(1, count(sql, "orders"));
    }
  }

  private static int insert(DataSource source) throws SQLException {
    try (var connection = source.getConnection();
        var sql = connection.createStatement()) {
      return sql.executeUpdate("insert into orders values (1)");
    }
  }

  private static int count(Statement sql, String rows) throws SQLException {
    try (var result = sql.executeQuery("select count(*) from " + rows)) {
      result.next();
      return result.getInt(1);
    }
  }
}
