package dev.talma.durable.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.Store;
import dev.talma.plumbing.HiddenOptions;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.postgresql.ds.PGSimpleDataSource;

/// A schema of its own for each test, and a system on it.
abstract class OnPostgres {
  static final Duration PATIENCE = Duration.ofSeconds(45);

  PGSimpleDataSource source;
  ActorSystem system;

  @BeforeEach
  void createSchema() throws SQLException {
    source = TestPostgres.newSchema();
    source.setApplicationName(source.getCurrentSchema());
  }

  @AfterEach
  void stop() {
    if (system != null) {
      system.close();
    }
  }

  Store newStore() {
    return Stores.postgres(source);
  }

  /// Replaces the system.
  void start(ActorType<?>... types) {
    stop();
    system =
        ActorSystem.create(
            "shop", s -> s.withStore(newStore()).withTypes(types).withAskTimeout(PATIENCE));
    awaitKnown(types);
  }

  void awaitKnown(ActorType<?>... types) {
    awaitRows("select 1 from pg_views where schemaname = current_schema limit 1", "1");
    awaitRows(
        "select distinct type from talma_examples order by 1",
        Stream.of(types)
            .filter(type -> !HiddenOptions.get().sqlCalls(type).isEmpty())
            .map(ActorType::name)
            .sorted()
            .toArray(String[]::new));
  }

  /// {@return a new role that has only the rights which the manual grants}
  PGSimpleDataSource caller() throws SQLException {
    String role = "caller_" + source.getCurrentSchema();
    sql(
        """
        create role %1$s login;
        grant usage on schema %2$s to %1$s;
        grant execute on function talma_send, talma_start, talma_deliver to %1$s;
        grant select on talma_workflows, talma_examples to %1$s\
        """
            .formatted(role, source.getCurrentSchema()));
    return as(role);
  }

  PGSimpleDataSource as(String role) {
    var other = new PGSimpleDataSource();
    other.setUrl(source.getUrl());
    other.setUser(role);
    return other;
  }

  List<String> sql(String text) throws SQLException {
    return sql(source, text);
  }

  static List<String> sql(DataSource as, String text) throws SQLException {
    try (Connection connection = as.getConnection()) {
      return sql(connection, text);
    }
  }

  /// {@return the first column of the first result}
  static List<String> sql(Connection connection, String text) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      if (statement.execute(text)) {
        ResultSet row = statement.getResultSet();
        while (row.next()) {
          values.add(row.getString(1));
        }
      }
    }
    return values;
  }

  void awaitRows(String query, String... rows) {
    Await.untilPasses(PATIENCE, () -> assertEquals(List.of(rows), sql(query)));
  }

  static void awaitHistory(
      ActorSystem on, ActorType<Shop.Account> type, String name, String... entries) {
    Await.untilPasses(
        PATIENCE,
        () -> assertEquals(List.of(entries), on.actor(type, name).ask(new Shop.History())));
  }

  static void assertRefused(DataSource as, String text, String part) {
    String message = assertThrows(SQLException.class, () -> sql(as, text), text).getMessage();
    assertTrue(message.contains(part), message);
  }
}
