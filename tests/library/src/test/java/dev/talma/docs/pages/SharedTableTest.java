package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.Event;
import dev.talma.store.MemoryStore;
import dev.talma.store.Projection;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

/// Runs the two projections of `docs/reference/data.md` that fill one table.
class SharedTableTest {
  record Write(String text) implements Request<Write, Done> {}

  record Listed(String title) {}

  record Reviewed(String product) {}

  private static final ActorType<Write> PRODUCTS = type("product").withEvents(Listed.class);
  private static final ActorType<Write> REVIEWS = type("review").withEvents(Reviewed.class);

  private static ActorType<Write> type(String name) {
    return ActorType.stateful(
            name,
            Write.class,
            Integer.class,
            () -> 0,
            (count, write, ctx) -> {
              ctx.emit(
                  name.equals("product") ? new Listed(write.text()) : new Reviewed(write.text()));
              ctx.reply(write);
              return count + 1;
            })
        .durable();
  }

  void addProduct(Event<Listed> event, Connection connection) throws SQLException {
    try (var upsert =
        connection.prepareStatement(
            """
            insert into report (product, title, reviews) values (?, ?, 0)
            on conflict (product) do update set title = excluded.title
            """)) {
      upsert.setString(1, event.name());
      upsert.setString(2, event.value().title());
      upsert.executeUpdate();
    }
  }

  void addReview(Event<Reviewed> event, Connection connection) throws SQLException {
    try (var upsert =
        connection.prepareStatement(
            """
            insert into report (product, reviews) values (?, 1)
            on conflict (product) do update set reviews = report.reviews + 1
            """)) {
      upsert.setString(1, event.value().product());
      upsert.executeUpdate();
    }
  }

  @ParameterizedTest(name = "reviews first: {0}")
  @ValueSource(booleans = {false, true})
  void rebuildGivesTheSameReportInEitherOrder(boolean reviewsFirst, @TempDir Path folder)
      throws SQLException {
    var store = new MemoryStore();
    try (var system = ActorSystem.create("shop", s -> s.withStore(store))) {
      system.actor(PRODUCTS, "tea").ask(new Write("Green tea"));
      system.actor(REVIEWS, "1").ask(new Write("tea"));
      system.actor(REVIEWS, "2").ask(new Write("tea"));
    }
    var reports = new SQLiteDataSource();
    reports.setUrl("jdbc:sqlite:" + folder.resolve("reports.db"));
    var both =
        List.of(
            Projection.sql("products", PRODUCTS, Listed.class, reports, this::addProduct),
            Projection.sql("reviews", REVIEWS, Reviewed.class, reports, this::addReview));
    try (var connection = reports.getConnection();
        var sql = connection.createStatement()) {
      sql.execute("create table report (product text primary key, title text, reviews int)");
      for (Projection each : reviewsFirst ? both.reversed() : both) {
        try (var system =
            ActorSystem.create(
                "shop", s -> s.withStore(store).withTypes(PRODUCTS, REVIEWS, each.actors()))) {
          each.awaitCurrent(system, Duration.ofSeconds(30));
        }
      }
      try (var row =
          sql.executeQuery("select group_concat(title || ': ' || reviews) from report")) {
        row.next();
        assertEquals("Green tea: 2", row.getString(1));
      }
    }
  }
}
