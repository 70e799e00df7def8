package dev.talma.examples.practical;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.durable.Event;
import dev.talma.store.Projection;
import dev.talma.store.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;
import org.sqlite.SQLiteDataSource;

/// A warehouse program with two parts. Durable actors check commands, and emit events. A projection
/// applies the events to a table, from which plain SQL answers the queries.
///
/// In a cluster: an item can be a named actor, if all nodes share a store.
final class Cqrs {
  sealed interface Item {}

  /// Moves an item into the warehouse or, if the count is negative, out of the warehouse.
  record Move(int count) implements Item, Request<Item, Done> {}

  record Moved(int count) {}

  /// One actor for each item. Its state has only what the checks need: the stock.
  static final ActorType<Item> ITEM =
      ActorType.stateful("item", Item.class, Integer.class, () -> 0, Cqrs::handle)
          .durable()
          .withEvents(Moved.class);

  private static int handle(int stock, Item command, Context<Item> ctx) {
    return switch (command) {
      case Move move -> {
        int next = Math.addExact(stock, move.count());
        if (next < 0) {
          ctx.fail(move, new IllegalStateException("not enough " + ctx.self().name()));
          yield stock;
        }
        ctx.emit(new Moved(move.count()));
        ctx.reply(move);
        yield next;
      }
    };
  }

  static void addSale(Event<Moved> event, Connection connection) throws SQLException {
    if (event.value().count() < 0) {
      try (var insert = connection.prepareStatement("insert into sales values (?, ?)")) {
        insert.setString(1, event.name());
        insert.setInt(2, -event.value().count());
        insert.executeUpdate();
      }
    }
  }

  static void main() throws IOException, SQLException {
    Path folder = Files.createTempDirectory("warehouse");
    Path file = folder.resolve("warehouse.db");
    var database = new SQLiteDataSource();
    database.setUrl("jdbc:sqlite:" + file);
    var sales = Projection.sql("sales-1", ITEM, Moved.class, database, Cqrs::addSale);

    try (var system =
            ActorSystem.create(
                "warehouse",
                s -> s.withStore(Stores.sqlite(file)).withTypes(ITEM, sales.actors()));
        var connection = database.getConnection();
        var sql = connection.createStatement()) {
      sql.execute("create table if not exists sales (item text, count integer)");
      ActorRef<Item> tea = system.actor(ITEM, "tea");
      // With an id, a caller can repeat a command after a timeout, and the stock changes once.
      tea.askOnce("delivery-1", new Move(10));
      tea.askOnce("order-1", new Move(-3));
      try {
        tea.askOnce("order-2", new Move(-8));
      } catch (RequestFailedException e) {
        IO.println("refused: " + e.getCause());
      }

      sales.awaitCurrent(system, Duration.ofSeconds(10)); // the table follows a moment later
      try (var row = sql.executeQuery("select item, sum(count) from sales group by item")) {
        while (row.next()) {
          IO.println("sold: " + row.getInt(2) + " " + row.getString(1));
        }
      }
      for (Event<Moved> event : system.events(ITEM, Moved.class, "tea", 0, 100)) {
        IO.println("event " + event.number() + " of tea: " + event.value());
      }
    } finally {
      try (Stream<Path> files = Files.walk(folder)) {
        files.sorted(Comparator.reverseOrder()).forEach(each -> each.toFile().delete());
      }
    }
  }

  private Cqrs() {}
}
