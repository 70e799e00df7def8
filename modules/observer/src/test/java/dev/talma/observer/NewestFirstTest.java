package dev.talma.observer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.durable.ActorId;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.workflow.inspect.NewestFirst;
import dev.talma.workflow.inspect.WorkflowFilter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Pages through workflows of which many have the same time.
class NewestFirstTest {
  private static final Instant NOW = Instant.parse("2026-01-31T12:00:00.000001Z");

  @Test
  void sqliteListsEachMatchOnce(@TempDir Path folder) throws SQLException {
    Path file = folder.resolve("shop.db");
    try (Store store = Stores.sqlite(file);
        Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file)) {
      check(store, connection, 300);
    }
  }

  /// More than 10,000 ended workflows follow another index.
  @Test
  @Tag("long")
  void postgresListsEachMatchOnce() throws SQLException {
    var database = TestPostgres.newSchema();
    try (Store store = Stores.postgres(database);
        Connection connection = database.getConnection()) {
      check(store, connection, 14_000);
    }
  }

  private static void check(Store store, Connection connection, int count) throws SQLException {
    var _ = store.load(List.of(new ActorId("other", "makes the tables")), NOW, 1);
    List<StoreAdmin.Row> all = IntStream.range(0, count).mapToObj(NewestFirstTest::row).toList();
    try (Statement sql = connection.createStatement()) {
      sql.execute(
          all.stream()
              .map(it ->
                  "('%s', '%s', 1, 1, '%s', '%s', '%s')"
                      .formatted(
                          it.actor().type(),
                          it.actor().name(),
                          it.changed().orElseThrow(),
                          it.label().orElseThrow(),
                          it.state().orElseThrow()))
              .collect(
                  Collectors.joining(
                      ",",
                      "insert into talma_state (type, name, epoch, revision, changed, label, body) values ",
                      "")));
      // The oldest ones have no marks, as in data of format 3.
      sql.execute(
          "insert into talma_ended select type, name, label, changed from talma_state where label = 'FAILED' and changed > '%s'"
              .formatted(NOW.minusSeconds(count / 44)));
    }
    StoreAdmin admin = store.admin().orElseThrow();
    int size = count / 13;
    assertLists(all.stream(), list(admin, "", Optional.empty(), size));
    assertLists(
        all.stream().filter(it -> it.actor().name().matches("n1.*7.*")),
        list(admin, "n1*7", Optional.empty(), size));
    assertLists(
        all.stream().filter(it -> it.state().orElseThrow().contains("Ü2")),
        list(admin, "", Optional.of("NO \"ü2"), size));
  }

  private static StoreAdmin.Row row(int number) {
    String phase = number % 7 == 0 ? "STUCK" : "FAILED";
    String state =
        "{\"id\":\"1\",\"status\":{\"phase\":\"%s\",\"detail\":\"no \\\"Ü%d\"}}"
            .formatted(phase, number % 3);
    return new StoreAdmin.Row(
        new ActorId(number % 11 == 0 ? "label" : "order", "n" + number),
        Optional.of(phase),
        Optional.of(state),
        Optional.of(NOW.minusSeconds(number / 40)));
  }

  private static List<StoreAdmin.Row> list(
      StoreAdmin store, String name, Optional<String> cause, int size) {
    var filter =
        new WorkflowFilter(
            Optional.empty(), Optional.empty(), name, Optional.empty(), Optional.empty(), cause);
    List<StoreAdmin.Row> rows = new ArrayList<>();
    Optional<NewestFirst.Place> next = Optional.empty();
    do {
      NewestFirst page = NewestFirst.read(store, store.groups(1), filter, next, size).orElseThrow();
      rows.addAll(page.rows());
      next = page.next();
    } while (next.isPresent());
    return rows;
  }

  private static void assertLists(Stream<StoreAdmin.Row> matches, List<StoreAdmin.Row> listed) {
    List<StoreAdmin.Row> expected = matches.toList();
    assertEquals(
        expected.stream().map(StoreAdmin.Row::changed).toList(),
        listed.stream().map(StoreAdmin.Row::changed).toList());
    assertEquals(Set.copyOf(expected), Set.copyOf(listed));
  }
}
