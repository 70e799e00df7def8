import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.Event;
import dev.talma.store.Projection;
import dev.talma.store.Stores;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.sqlite.SQLiteDataSource;

sealed interface Product {
  record Sell(int pieces) implements Product, Request<Product, Done> {}
}

record Sold(int pieces) {}

final ActorType<Product> products =
    ActorType.stateful(
            "product",
            Product.class,
            Integer.class,
            () -> 100, // the pieces in stock
            (stock, message, ctx) ->
                switch (message) {
                  case Product.Sell sell -> {
                    ctx.emit(new Sold(sell.pieces()));
                    ctx.reply(sell);
                    yield stock - sell.pieces();
                  }
                })
        .durable()
        .withEvents(Sold.class);

void addSale(Event<Sold> event, Connection connection) throws SQLException {
  try (var insert = connection.prepareStatement("insert into sales values (?, ?)")) {
    insert.setString(1, event.name()); // the name of the actor
    insert.setInt(2, event.value().pieces());
    insert.executeUpdate();
  }
}

void main() throws SQLException {
  var reports = new SQLiteDataSource(); // any DataSource
  reports.setUrl("jdbc:sqlite:reports.db");
  var sales = Projection.sql("sales-1", products, Sold.class, reports, this::addSale);

  try (var connection = reports.getConnection();
      var sql = connection.createStatement()) {
    sql.execute("create table if not exists sales (product text, pieces integer)");
    var store = Stores.sqlite(Path.of("products.db"));
    try (var system =
        ActorSystem.create("shop", s -> s.withStore(store).withTypes(products, sales.actors()))) {
      system.actor(products, "tea").ask(new Product.Sell(2));
      system.actor(products, "tea").ask(new Product.Sell(3));
      for (Event<Sold> event : system.events(products, Sold.class, "tea", 0, 100)) {
        IO.println("Event " + event.number() + ": " + event.value());
      }
      sales.awaitCurrent(system, Duration.ofSeconds(10));
    }
    try (var total = sql.executeQuery("select sum(pieces) from sales")) {
      total.next();
      IO.println("Sold in total: " + total.getInt(1));
    }
  }
}
