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
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
