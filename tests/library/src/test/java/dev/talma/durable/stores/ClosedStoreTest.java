package dev.talma.durable.stores;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.durable.Store;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.TestSettings;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// No system with a durable type starts with a store that an earlier system has closed.
class ClosedStoreTest {
  record Count() implements Request<Count, Integer> {}

  private static final ActorType<Count> COUNTERS =
      ActorType.statefulFrom(
              "counter",
              Count.class,
              Integer.class,
              0,
              (count, request, ctx) -> {
                ctx.reply(request, count + 1);
                return count + 1;
              })
          .durable();

  @TempDir Path folder;

  private static int count(ActorSystem system) {
    return system.actor(COUNTERS, "main").ask(new Count(), TestSettings.defaults().patience());
  }

  private static int countInANewSystem(Store store) {
    try (var system = ActorSystem.create("shop", s -> s.withStore(store).withTypes(COUNTERS))) {
      return count(system);
    }
  }

  private static void assertRefused(Executable start) {
    String why = assertThrows(IllegalStateException.class, start).getMessage();
    assertTrue(why.matches("The store .* is closed.*Create a new store.*"), why);
  }

  @Test
  @Tag("DU-21")
  void secondSystemNeedsANewStore() {
    Store store = Stores.sqlite(folder.resolve("shop.db"));
    assertEquals(1, countInANewSystem(store));
    assertRefused(() -> countInANewSystem(store));
    assertEquals(2, countInANewSystem(Stores.sqlite(folder.resolve("shop.db"))));
  }

  @Test
  @Tag("DU-21")
  void systemWithoutADurableTypeIgnoresAClosedStore() {
    Store store = Stores.sqlite(folder.resolve("shop.db"));
    store.close();
    try (var system = ActorSystem.create("shop", s -> s.withStore(store))) {
      assertEquals("shop", system.name());
    }
  }

  @Test
  @Tag("DU-21")
  void storeInMemoryServesOneSystemAfterTheOther() {
    var store = new MemoryStore();
    assertEquals(1, countInANewSystem(store));
    assertEquals(2, countInANewSystem(store));
  }

  @Test
  @Tag("DU-21")
  void wrapperThatKeepsItsStoreOpenServesOneSystemAfterTheOther() {
    try (Store store = Stores.sqlite(folder.resolve("shop.db"))) {
      var wrapper =
          (Store)
              Proxy.newProxyInstance(
                  Store.class.getClassLoader(),
                  new Class<?>[] {Store.class},
                  (_, method, args) ->
                      method.getName().equals("close") ? null : method.invoke(store, args));
      assertEquals(1, countInANewSystem(wrapper));
      assertEquals(2, countInANewSystem(wrapper));
    }
  }

  @Test
  @Tag("DU-21")
  @Tag("gate")
  void joinAfterAFailedJoinNeedsANewStore() throws IOException, SQLException {
    DataSource database = TestPostgres.newDatabase("");
    Store store = Stores.postgres(database);
    try (var taken = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      assertThrows(RuntimeException.class, () -> join(database, store, taken.getLocalPort()));
    }
    assertRefused(() -> join(database, store, 0).close());
    try (Cluster node = join(database, Stores.postgres(database), 0)) {
      assertEquals(1, count(node));
    }
  }

  private static Cluster join(DataSource database, Store store, int port) {
    return Cluster.join(node ->
        node.withBind("127.0.0.1", port)
            .withPostgres(database)
            .withTypes(COUNTERS)
            .withSystem(system -> system.withStore(store).withWarmUp(false)));
  }
}
