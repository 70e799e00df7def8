import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.Index;
import dev.talma.durable.Transactions;
import dev.talma.store.Stores;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Set;

sealed interface Command {
  record Place(long cents) implements Command {}
}

record Order(String status, long cents) {}

final Index<Order> byStatus = Index.of("status", Order.class, order -> Set.of(order.status()));

final ActorType<Command> orders =
    ActorType.stateful(
            "order",
            Command.class,
            Order.class,
            () -> new Order("NEW", 0),
            (_, message, _) ->
                switch (message) {
                  case Command.Place(long cents) -> new Order("OPEN", cents);
                })
        .durable()
        .withIndex(byStatus);

void main() throws SQLException, InterruptedException {
  var store = Stores.sqlite(Path.of("shop.db"));
  try (var system = ActorSystem.create("shop", s -> s.withStore(store).withTypes(orders))) {
    String url = "jdbc:sqlite:shop.db?transaction_mode=IMMEDIATE&busy_timeout=30000";
    try (Connection connection = DriverManager.getConnection(url)) {
      connection.setAutoCommit(false);
      Transactions.of(system).send(connection, orders, "order-1", new Command.Place(500));
      connection.rollback();

      // your own SQL on this connection belongs here
      Transactions.of(system).send(connection, orders, "order-2", new Command.Place(700));
      connection.commit();
    }
    while (system.find(orders, byStatus, "OPEN", "", 100).isEmpty()) {
      Thread.sleep(50); // the message arrives shortly after the commit
    }
    IO.println("Open: " + system.find(orders, byStatus, "OPEN", "", 100));
    IO.println("All: " + system.names(orders, "", 100));
  }
}
