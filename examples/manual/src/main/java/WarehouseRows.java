import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.durable.Rows;
import dev.talma.durable.StoredMap;
import dev.talma.store.Stores;
import java.nio.file.Path;

sealed interface Warehouse {
  record Add(String sku, int pieces) implements Warehouse {}

  record Report() implements Warehouse, Request<Warehouse, String> {}
}

record Item(int pieces) {}

final Rows<Item> itemRows = Rows.of("items", Item.class);

final ActorType<Warehouse> warehouses =
    ActorType.stateful(
            "warehouse",
            Warehouse.class,
            Integer.class,
            () -> 0, // the state stays small: the total of all pieces
            (total, message, ctx) -> {
              StoredMap<Item> items = ctx.rows(itemRows);
              return switch (message) {
                case Warehouse.Add(String sku, int pieces) -> {
                  int before = items.get(sku).map(Item::pieces).orElse(0);
                  items.put(sku, new Item(before + pieces));
                  yield total + pieces;
                }
                case Warehouse.Report report -> {
                  ctx.reply(report, total + " pieces: " + items.after("", 50)); // the first 50 rows
                  yield total;
                }
              };
            })
        .durable()
        .withRows(itemRows);

void main() {
  var store = Stores.sqlite(Path.of("warehouses.db"));
  try (var system = ActorSystem.create("shop", s -> s.withStore(store).withTypes(warehouses))) {
    ActorRef<Warehouse> north = system.actor(warehouses, "north");
    north.send(new Warehouse.Add("tea", 5));
    north.send(new Warehouse.Add("coffee", 2));
    north.send(new Warehouse.Add("tea", 1));
    IO.println(north.ask(new Warehouse.Report()));
  }
}
