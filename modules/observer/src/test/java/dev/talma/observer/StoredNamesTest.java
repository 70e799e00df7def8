package dev.talma.observer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.observer.stored.StoredNames;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/// A search by the beginning of a name finds exactly its actors, also among their closest neighbours.
@Tag("gate")
class StoredNamesTest {
  private static final ActorType<String> USERS =
      ActorType.stateful("user", String.class, String.class, () -> "", (_, text, _) -> text)
          .durable();

  private static final List<String> NAMES =
      List.of(
          "User5", "a\\b", "a]", "user4", "user4~", "user4ü", "user4😀", "user5", "user5 ",
          "user5%", "user50", "user5_", "user5ü", "user6", "ü", "😀x");

  @ParameterizedTest
  @ValueSource(strings = {"memory", "sqlite", "postgres"})
  void eachPrefixFindsExactlyItsNamesPageByPage(String kind, @TempDir Path folder)
      throws SQLException {
    Store store =
        switch (kind) {
          case "memory" -> new MemoryStore();
          case "sqlite" -> Stores.sqlite(folder.resolve("shop.db"));
          default -> Stores.postgres(TestPostgres.newSchema());
        };
    try (var shop = ActorSystem.create("shop", s -> s.withStore(store).withTypes(USERS))) {
      NAMES.forEach(name -> shop.actor(USERS, name).send("hello"));
      StoreAdmin admin = store.admin().orElseThrow();
      Await.until("all are stored", () -> find(admin, "").size() == NAMES.size());
      for (String name : NAMES) {
        for (int length = 1; length <= name.codePointCount(0, name.length()); length++) {
          String prefix = name.substring(0, name.offsetByCodePoints(0, length));
          assertEquals(
              NAMES.stream().filter(it -> it.startsWith(prefix)).sorted().toList(),
              find(admin, prefix).stream().sorted().toList(),
              prefix);
        }
      }
      assertEquals(List.of(), find(admin, "user7"));
    }
  }

  @Test
  void searchesWorkInADatabaseWithTheEncodingLatin1() throws SQLException {
    PGSimpleDataSource source = TestPostgres.newDatabase("select 1");
    String database = source.getDatabaseName() + "_latin1";
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(
          "create database " + database + " template template0 locale 'C' encoding 'LATIN1'");
    }
    source.setDatabaseName(database);
    Store store = Stores.postgres(source);
    var orders = WorkflowType.resilient("order", String.class, String.class, (item, _) -> item);
    List<String> matches = List.of("user5", "user50", "user5ü", "user5ÿÿ");
    try (var shop =
        ActorSystem.create("shop", s -> s.withStore(store).withTypes(USERS, orders.actors()))) {
      for (String name :
          Stream.concat(Stream.of("user4ü", "user4ÿ", "user4ÿÿ", "user6"), matches.stream())
              .toList()) {
        shop.actor(USERS, name).send("hello");
        assertEquals("tea", orders.on(shop, name).start("tea").result(Duration.ofMinutes(1)));
      }
      StoreAdmin admin = store.admin().orElseThrow();
      Await.until("all are stored", () -> find(admin, "").size() == 8);
      assertEquals(matches, find(admin, "user5"));
      assertEquals(List.of("user5ÿÿ"), find(admin, "user5ÿ"));
      Instant until = Instant.now().plus(Duration.ofDays(1));
      var search = new StoreAdmin.Search("order", "DONE", "user5", "", "", until, "");
      assertEquals(
          matches,
          admin.newest(search, 9).orElseThrow().stream()
              .map(it -> it.actor().name())
              .sorted()
              .toList());
    }
  }

  private static List<String> find(StoreAdmin store, String prefix) {
    List<String> names = new ArrayList<>();
    boolean hasMore = true;
    while (hasMore) {
      String after = names.isEmpty() ? "" : names.getLast();
      hasMore =
          names.addAll(
              StoredNames.page(store, "user", prefix, after, 2).stream()
                  .map(it -> it.actor().name())
                  .toList());
    }
    return names;
  }
}
