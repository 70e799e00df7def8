package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.durable.ActorId;
import dev.talma.durable.RowStore;
import dev.talma.durable.Rows;
import dev.talma.durable.Store;
import dev.talma.durable.StoredMap;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a stored map reads and writes, as its store sees it.
class RowCostsTest {
  private static final Rows<Integer> COUNTS = Shelf.COUNTS;
  private static final ActorId ID = new ActorId("shelf", "s");

  private final Shelf shelf = new Shelf();

  private void change(Store store, Consumer<Context<Shelf.Run>> code) {
    try (var system =
        ActorSystem.create("shop", s -> s.withStore(store).withAskTimeout(DataTestBase.PATIENCE))) {
      assertEquals("done", system.actor(shelf.type, "s").ask(shelf.change(code)));
    }
  }

  private static <T> T proxy(Class<T> type, T real, String name, UnaryOperator<Object> change) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              Object result = method.invoke(real, arguments);
              return method.getName().equals(name) ? change.apply(result) : result;
            }));
  }

  /// @param staying how many entries stay at the head of the queue
  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void queueDoesNotReadItsRemovedRowsAgain(int staying) {
    var store = new MemoryStore();
    var read = new AtomicInteger();
    RowStore counting =
        proxy(
            RowStore.class,
            store.rows(),
            "page",
            page -> {
              read.addAndGet(((List<?>) page).size());
              return page;
            });
    change(
        store, ctx -> IntStream.range(1_000, 1_300).forEach(i -> ctx.rows(COUNTS).put("" + i, i)));
    change(
        proxy(Store.class, store, "rows", _ -> counting),
        ctx -> {
          for (int i = 1_000 + staying; i < 1_300; i++) {
            assertEquals(i, ctx.rows(COUNTS).after("", staying + 1).lastEntry().getValue());
            ctx.rows(COUNTS).remove("" + i);
          }
          ctx.rows(COUNTS).put("1100", 7);
          assertEquals(7, ctx.rows(COUNTS).after("", 9).get("1100"));
        });
    assertTrue(read.get() < 300 * 10, read + " rows");
  }

  @Test
  void clearOfAnEmptyMapIsNoChange() {
    var store = new MemoryStore();
    change(store, ctx -> ctx.save(ctx.saved(Integer.class).orElse(1)));
    change(
        store,
        ctx -> {
          long before = store.read(ID).orElseThrow().revision();
          ctx.rows(COUNTS).clear();
          ctx.stored();
          assertEquals(before, store.read(ID).orElseThrow().revision());
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("long")
  @Tag("DA-26")
  void rowsGoWithAStateThatAnOlderReleaseDeletes(boolean isPostgres, @TempDir Path folder)
      throws SQLException {
    Path file = folder.resolve("store.db");
    DataSource source = TestPostgres.newSchema();
    Supplier<Store> store = () -> isPostgres ? Stores.postgres(source) : Stores.sqlite(file);
    change(
        store.get(),
        ctx -> {
          ctx.save(ctx.saved(Integer.class).orElse(1));
          ctx.rows(COUNTS).put("a", 1);
        });
    try (Connection connection =
            isPostgres
                ? source.getConnection()
                : DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute("delete from talma_state");
    }
    change(store.get(), ctx -> assertEquals(Map.of(), ctx.rows(COUNTS).after("", 1)));
  }

  record Mixed(List<Integer> list, Set<Integer> set, Map<Integer, List<Integer>> map) {
    static Mixed fresh() {
      return new Mixed(
          new ArrayList<>(List.of(2, 1)),
          new LinkedHashSet<>(List.of(2, 1)),
          new LinkedHashMap<>(Map.of(1, new ArrayList<>())));
    }
  }

  @Test
  @Tag("DA-25")
  void changeThroughAViewOfACollectionIsNoticedAndNeedsAPut() {
    List<Consumer<Mixed>> changes =
        List.of(
            it -> it.list.sort(null),
            it -> it.list.subList(0, 1).set(0, 9),
            it -> it.list.reversed().add(9),
            it -> it.list.clear(),
            it -> it.list.removeIf(n -> n == 1),
            it -> it.set.retainAll(Set.of(1)),
            it -> it.set.add(9),
            it -> it.map.replaceAll((_, _) -> List.of(9)),
            it -> it.map.values().clear(),
            it -> it.map.keySet().remove(1),
            it -> it.map.computeIfAbsent(2, List::of),
            it -> it.map.get(1).add(9));
    Rows<Mixed> rows = Rows.of("mixed", Mixed.class);
    var store = new MemoryStore();
    try (var system =
        ActorSystem.create("shop", s -> s.withStore(store).withAskTimeout(DataTestBase.PATIENCE))) {
      var actor = system.actor(shelf.bare.withRows(rows), "s");
      for (Consumer<Mixed> change : changes) {
        Mixed expected = Mixed.fresh();
        change.accept(expected);
        List<Consumer<StoredMap<Mixed>>> lives =
            List.of(
                map -> map.put("a", Mixed.fresh()),
                map -> {
                  Mixed read = map.get("a").orElseThrow();
                  change.accept(read);
                  map.put("a", read);
                },
                map -> assertEquals(expected, map.get("a").orElseThrow()));
        for (var life : lives) {
          assertEquals("done", actor.ask(shelf.change(ctx -> life.accept(ctx.rows(rows)))));
          actor.stop();
        }
        var other =
            system.actor(shelf.bare.withRows(rows), "without put " + changes.indexOf(change));
        assertEquals(
            "done", other.ask(shelf.change(ctx -> ctx.rows(rows).put("a", Mixed.fresh()))));
        Shelf.Run withoutPut =
            shelf.change(ctx -> change.accept(ctx.rows(rows).get("a").orElseThrow()));
        String why = assertThrows(AskException.class, () -> other.ask(withoutPut)).getMessage();
        assertTrue(why.contains("has not put it again"), why);
      }
    }
  }

  record Order(String key, List<String> items) implements Request<Order, String> {}

  @Test
  @Tag("DA-25")
  void senderMayUseItsListAgainAfterTheReply() {
    var orders =
        ActorType.of(
                "orders",
                Order.class,
                () ->
                    Actor.<Order>handler(() ->
                        (order, ctx) -> {
                          ctx.rows(Shelf.NOTES).put(order.key, order.items);
                          ctx.reply(order, ctx.rows(Shelf.NOTES).after("", 9).toString());
                        }))
            .withState(Integer.class)
            .durable()
            .withRows(Shelf.NOTES);
    try (var system =
        ActorSystem.create(
            "shop", s -> s.withStore(new MemoryStore()).withAskTimeout(DataTestBase.PATIENCE))) {
      List<String> cart = new ArrayList<>(List.of("tea"));
      assertEquals("{1=[tea]}", system.actor(orders, "a").ask(new Order("1", cart)));
      cart.clear();
      assertEquals("{1=[tea], 2=[]}", system.actor(orders, "a").ask(new Order("2", List.of())));
    }
  }
}
