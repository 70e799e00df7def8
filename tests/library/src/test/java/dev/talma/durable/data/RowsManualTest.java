package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.durable.ActorId;
import dev.talma.durable.Rows;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Simulation;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The examples of the manual's page on rows.
class RowsManualTest {
  record Item(int count) {
    static final Item NONE = new Item(0);

    Item plus(int more) {
      return new Item(count + more);
    }
  }

  record Stock(Map<String, Item> items) {}

  record Add(String sku) implements Request<Add, String> {}

  static final Rows<Item> ITEMS = Rows.of("items", Item.class);

  private final MemoryStore store = new MemoryStore();

  private static ActorType<Add> type(Supplier<Actor<Add>> code) {
    return ActorType.of("stock", Add.class, code).withState(Stock.class).durable().withRows(ITEMS);
  }

  private static String add(String sku, Context<Add> ctx) {
    var items = ctx.rows(ITEMS);
    items.put(sku, items.get(sku).orElse(Item.NONE).plus(1));
    var page = items.after("sku-100", 50); // in the order of the keys
    var some = items.startingWith("sku-2", "", 50);
    return page + " " + some.keySet();
  }

  record Cart(List<String> items) {
    Cart {
      items = List.copyOf(items); // nobody can change this list
    }

    Cart with(String item) {
      return new Cart(Stream.concat(items.stream(), Stream.of(item)).toList());
    }
  }

  static final Rows<Cart> CARTS = Rows.of("carts", Cart.class);

  @Test
  void immutableValueChangesThroughPut() {
    Handler<Add> handler =
        (add, ctx) -> {
          Cart cart = ctx.rows(CARTS).get("ada").orElse(new Cart(List.of()));
          ctx.rows(CARTS).put("ada", cart.with("tea"));
          ctx.reply(add, cart.items().toString());
        };
    try (var system = ActorSystem.create("shop", s -> s.withStore(store))) {
      var actor = system.actor(type(() -> Actor.handler(() -> handler)).withRows(CARTS), "main");
      assertEquals("[]", actor.ask(new Add("")));
      assertEquals("[tea]", actor.ask(new Add("")));
    }
  }

  static Stock intoRows(Stock stock, Context<?> ctx) {
    if (stock.items().isEmpty()) {
      return stock;
    }
    stock.items().forEach(ctx.rows(ITEMS)::put);
    var moved = new Stock(Map.of());
    ctx.save(moved);
    ctx.stored();
    return moved;
  }

  static Stock outOfRows(Stock stock, Context<?> ctx) {
    var rows = ctx.rows(ITEMS).after("", Integer.MAX_VALUE);
    if (rows.isEmpty()) {
      return stock;
    }
    var items = new HashMap<>(stock.items());
    items.putAll(rows);
    ctx.rows(ITEMS).clear();
    var moved = new Stock(items);
    ctx.save(moved);
    ctx.stored();
    return moved;
  }

  private static Stock before(Stock stock, Add add, Context<Add> ctx) {
    var items = new TreeMap<>(outOfRows(stock, ctx).items());
    items.merge(add.sku(), new Item(1), (item, _) -> item.plus(1));
    ctx.reply(add, items.toString());
    return new Stock(Map.copyOf(items));
  }

  private static Stock after(Stock stock, Add add, Context<Add> ctx) {
    Stock small = intoRows(stock, ctx);
    ctx.reply(add, add(add.sku(), ctx));
    return small;
  }

  private String run(boolean keepsRows, String sku) {
    var type =
        type(() ->
            Actor.<Add, Stock>stateful(
                () -> new Stock(Map.of()),
                keepsRows ? RowsManualTest::after : RowsManualTest::before));
    try (var system =
        ActorSystem.create("shop", s -> s.withStore(store).withAskTimeout(DataTestBase.PATIENCE))) {
      return system.actor(type, "main").ask(new Add(sku));
    }
  }

  @Test
  void collectionMovesBetweenTheStateAndRowsWithItsActor() {
    assertEquals("{sku-101=Item[count=1]}", run(false, "sku-101"));
    assertEquals("{sku-101=Item[count=1], sku-200=Item[count=1]} [sku-200]", run(true, "sku-200"));
    assertEquals(Optional.of("{\"items\":{}}"), store.state(new ActorId("stock", "main")));
    assertEquals("{sku-101=Item[count=2], sku-200=Item[count=1]}", run(false, "sku-101"));
    assertEquals("{sku-101=Item[count=2], sku-200=Item[count=2]} [sku-200]", run(true, "sku-200"));
  }

  /// A stock that changes between the code of both deploys, and asks after it has moved its items.
  private static ActorType<Add> deploying(ActorType<Add> prices) {
    return type(() ->
        Actor.<Add, Stock>stateful(
            () -> new Stock(Map.of()),
            (stock, add, ctx) -> {
              boolean keepsRows = add.sku().startsWith("new");
              Stock moved = keepsRows ? intoRows(stock, ctx) : outOfRows(stock, ctx);
              String _ = ctx.system().actor(prices, "eu").ask(add);
              var items = new TreeMap<>(moved.items());
              if (keepsRows) {
                ctx.rows(ITEMS).put(add.sku(), Item.NONE);
              } else {
                items.put(add.sku(), Item.NONE);
              }
              ctx.reply(add, items.keySet().toString());
              return new Stock(Map.copyOf(items));
            }));
  }

  @Test
  @Tag("long")
  void noFaultLosesAnItemOnItsWayBetweenStateAndRows() {
    Simulation.defaults()
        .withSeeds(30)
        .check(trial -> {
          Set<String> asked = ConcurrentHashMap.newKeySet();
          var prices =
              ActorType.of(
                  "prices",
                  Add.class,
                  () ->
                      Actor.<Add>handler(() ->
                          (add, ctx) -> {
                            if (asked.add(add.sku())) {
                              ctx.fail(add, new IOException("down for a moment"));
                            } else {
                              ctx.reply(add, "5");
                            }
                          }));
          var stock = deploying(prices);
          trial.start(new MemoryStore(), stock, prices);
          String last = "";
          for (String sku : List.of("old1", "new1", "old2", "new2", "old3")) {
            last = trial.request(system -> system.actor(stock, "main").ask(new Add(sku)));
          }
          assertEquals("[new1, new2, old1, old2, old3]", last);
        });
  }
}
