package com.example.tickets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.docs.pages.Story;
import dev.talma.testkit.TestSystem;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.sqlite.SQLiteDataSource;

/// The [Story] of `docs/manual/one-page.md`. Each deploy sells one ticket, whose payment ends in the
/// next deploy. The last deploy rebuilds the report in a new database.
public final class TicketsStory {
  private TicketsStory() {}

  /// Loses each answer in the deploy that has made the charge.
  private record SlowBank(Story story) implements Bank {
    @Override
    public boolean charge(String key, String order) throws IOException {
      story.record(key, "charge " + order);
      if (order.endsWith("/" + story.deploy)) {
        throw new IOException("no answer");
      }
      return true;
    }

    @Override
    public boolean refund(String key, String chargeKey) {
      story.record(key, "refund");
      return true;
    }
  }

  public static void play(Story story) throws IOException, SQLException {
    var reports = new SQLiteDataSource();
    reports.setUrl("jdbc:sqlite:" + story.folder.resolve(story.isLast() ? "new.db" : "old.db"));
    try (var connection = reports.getConnection();
        var sql = connection.createStatement()) {
      sql.execute("create table if not exists sales (show text, id text)");
    }
    var purchases = Purchase.type(new SlowBank(story));
    var sales = Sales.projection(reports);
    TestSystem system =
        story.start(Show.TYPE, Points.TYPE, Countdown.TYPE, purchases.actors(), sales.actors());
    ActorRef<Show> show = system.actor(Show.TYPE, "hamlet");
    story.passMinutes(2);
    assertEquals(
        story.deploy == 1 ? 600 : 0,
        system.actor(Countdown.TYPE, "doors").ask(new Countdown.Read()));
    if (!story.isLast()) {
      String order = "" + story.deploy;
      assertTrue(show.askOnce("hold-" + order, new Show.Hold(order, "ada")));
      purchases.on(system, "hamlet/" + order).start(new Purchase("hamlet", order));
      system.advanceThrough(Duration.ofSeconds(2));
      return;
    }

    assertEquals(
        List.of("charge hamlet/1", "charge hamlet/2", "charge hamlet/3"), story.effects(""));
    assertEquals(97, show.ask(new Show.Free()));
    assertEquals(30, system.actor(Points.TYPE, "ada").ask(new Points.Add(0)));
    assertEquals("1,2,3", sold(reports));

    assertTrue(system.erase(Points.TYPE, "ada"));
    assertTrue(system.erase(Show.TYPE, "hamlet"));
    assertTrue(system.erase(Countdown.TYPE, "doors"));
    assertEquals(0, system.actor(Points.TYPE, "ada").ask(new Points.Add(0)));
    assertEquals(100, show.ask(new Show.Free()));
    assertEquals(List.of(), system.names(Points.TYPE, "", 10));
    assertEquals(List.of(), system.names(Show.TYPE, "", 10));
    assertEquals(600, system.actor(Countdown.TYPE, "doors").ask(new Countdown.Read()));

    assertTrue(show.askOnce("hold-9", new Show.Hold("9", "ada")));
    var purchase = purchases.on(system, "hamlet/9").start(new Purchase("hamlet", "9"));
    story.passMinutes(1);
    assertEquals(Phase.DONE, purchase.status().phase());
    assertEquals(10, system.actor(Points.TYPE, "ada").ask(new Points.Add(0)));
    assertEquals("1,2,3,9", sold(reports));
  }

  private static String sold(SQLiteDataSource reports) throws SQLException {
    try (var connection = reports.getConnection();
        var sql = connection.createStatement();
        var row = sql.executeQuery("select group_concat(id order by id) from sales")) {
      row.next();
      return row.getString(1);
    }
  }
}
