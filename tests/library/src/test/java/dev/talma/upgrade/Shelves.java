package dev.talma.upgrade;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.durable.Rows;
import dev.talma.durable.Store;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.WorkflowType;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/// The rows and the calls from SQL that are stored from `version-4` on. The stored data have the
/// names of these records and of their fields, so do not rename them.
sealed interface Shelves {
  /// Adds to the row of an article.
  record Add(String article, int count) implements Shelves {}

  record Remove(String article) implements Shelves {}

  /// The reply has a text for each row, as in `tea=[1, 2]`.
  record Show() implements Shelves, Request<Shelves, List<String>> {}

  record Stock(List<Integer> deliveries) {}

  record Need(String article, long count) {}

  record Approval(String by) {}

  Rows<Stock> STOCK = Rows.of("stock", Stock.class);

  ActorType<Shelves> TYPE =
      ActorType.of("shelf", Shelves.class, () -> Actor.stateful(() -> 0, Shelves::handle))
          .withState(Integer.class)
          .durable()
          .withRows(STOCK)
          .withSqlMessages(Add.class);

  WorkflowType<Need, String> RESTOCK =
      WorkflowType.resilient(
              "restock",
              Need.class,
              String.class,
              (need, flow) -> {
                Approval approval = flow.receive(Approval.class, Duration.ofDays(30)).orElseThrow();
                return need.count + " " + need.article + " by " + approval.by;
              })
          .withMessages(Approval.class)
          .withSqlStart()
          .withSqlMessages(Approval.class);

  private static int handle(int messages, Shelves message, Context<Shelves> ctx) {
    switch (message) {
      case Add(String article, int count) -> {
        List<Integer> all = new ArrayList<>();
        ctx.rows(STOCK).get(article).ifPresent(stock -> all.addAll(stock.deliveries));
        all.add(count);
        ctx.rows(STOCK).put(article, new Stock(List.copyOf(all)));
      }
      case Remove(String article) -> ctx.rows(STOCK).remove(article);
      case Show show ->
          ctx.reply(
              show,
              ctx.rows(STOCK).after("", 100).entrySet().stream()
                  .map(row -> row.getKey() + "=" + row.getValue().deliveries)
                  .toList());
    }
    return messages + 1;
  }

  /// Writes the rows. On PostgreSQL, then makes calls that no system takes.
  static void write(Store store, DataSource source) throws SQLException {
    try (ActorSystem system = Wallet.system(store, new VirtualTime(), TYPE, RESTOCK.actors())) {
      var shelf = system.actor(TYPE, "north");
      List.of(new Add("tea", 1), new Add("salt", 9), new Add(Wallet.ODD_NAME, 3), new Add("tea", 2))
          .forEach(shelf::send);
      shelf.send(new Remove("salt"));
      shelf.ask(new Show());
      RESTOCK.on(system, "begun").start(new Need("salt", 4));
    }
    if (source instanceof PGSimpleDataSource) {
      for (String call :
          List.of(
              "talma_send('shelf', 'south', 'Add', '{\"article\": \"rice\", \"count\": 5}', 'first')",
              "talma_send('shelf', 'south', 'Add', '{\"article\": \"rice\", \"count\": 6}')",
              "talma_deliver('restock', 'begun', 'yes', 'Approval', '{\"by\": \"ada\"}')",
              "talma_start('restock', 'waiting', '{\"article\": \"tea\", \"count\": 7}')",
              "talma_deliver('restock', 'waiting', 'yes', 'Approval', '{\"by\": \"bob\"}')")) {
        List<String> _ = select(source, call);
      }
    }
  }

  /// {@return the first column of a query}
  static List<String> select(DataSource source, String what) throws SQLException {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("select " + what)) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.getString(1));
      }
      return values;
    }
  }
}
