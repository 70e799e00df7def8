package dev.talma.quarkus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.postgres.PostgresServer;
import dev.talma.store.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import liquibase.Liquibase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/// The script of the store runs in both tools, with their default settings.
class MigrationToolsTest {
  private static PostgresServer server;
  private final PGSimpleDataSource source = new PGSimpleDataSource();
  @TempDir Path folder;

  @BeforeAll
  static void start() throws IOException {
    server = PostgresServer.startWithoutFlush();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @BeforeEach
  void emptyDatabase() throws SQLException {
    source.setUrl(server.url());
    try (Connection connection = source.getConnection();
        Statement sql = connection.createStatement()) {
      sql.execute("drop schema public cascade; create schema public");
    }
  }

  /// The script changes no function of a tool's result, so the tool has changed none of the script.
  private void assertComplete() throws SQLException {
    Stores.admin(source).close();
    try (Connection connection = source.getConnection();
        Statement sql = connection.createStatement()) {
      String before = functions(sql);
      sql.execute(Stores.postgresSql());
      assertEquals(functions(sql), before);
    }
  }

  private static String functions(Statement sql) throws SQLException {
    try (ResultSet row =
        sql.executeQuery(
            "select string_agg(prosrc, '' order by oid) from pg_proc where proname like 'talma%'")) {
      row.next();
      return row.getString(1).replaceAll("--.*", "").replaceAll("\\s+", " ");
    }
  }

  @Test
  void scriptRunsInFlyway() throws Exception {
    Files.writeString(folder.resolve("V1__talma.sql"), Stores.postgresSql());
    Flyway.configure().dataSource(source).locations("filesystem:" + folder).load().migrate();
    assertComplete();
  }

  @ParameterizedTest
  @ValueSource(strings = {"changes.yaml", "formatted.sql", "talma.sql"})
  void scriptRunsInLiquibase(String changes) throws Exception {
    Files.writeString(folder.resolve("talma.sql"), Stores.postgresSql());
    Files.writeString(
        folder.resolve("formatted.sql"),
        "--liquibase formatted sql\n--changeset shop:1\n" + Stores.postgresSql());
    Files.writeString(
        folder.resolve("changes.yaml"),
        "databaseChangeLog: [changeSet: {id: 1, author: shop, changes: [sqlFile: {path: talma.sql}]}]");
    try (var liquibase =
        new Liquibase(
            changes,
            new DirectoryResourceAccessor(folder),
            new JdbcConnection(source.getConnection()))) {
      liquibase.update();
    }
    assertComplete();
  }
}
