package dev.talma.observer;

import static dev.talma.support.Browsers.all;
import static dev.talma.support.Browsers.errors;
import static dev.talma.support.Browsers.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Request;
import dev.talma.admin.Release;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.Timing;
import dev.talma.durable.Retries;
import dev.talma.durable.Rows;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.postgresql.ds.PGSimpleDataSource;

/// An operator's bad day with two nodes and PostgreSQL, in a real browser. Leaves pictures of the
/// page in `target/screenshots`.
@Tag("long")
class DurableBrowserTest extends OperatorDesk {

  /// This text becomes code if the page does not escape it, and forges a line of the log.
  private static final String HTML =
      "<img src=x onerror=\"document.title='harmed'\">\nERROR \u001b";

  sealed interface Payment {
    record Place(int cents) implements Payment, Request<Payment, Integer> {}

    record Charge(int cents) implements Payment {}

    record Remind() implements Payment {}
  }

  private static final Rows<String> LINES = Rows.of("lines", String.class);

  private final AtomicBoolean isBankDown = new AtomicBoolean(true);

  private final ActorType<Payment> payments =
      ActorType.of("payment", Payment.class, this::payment)
          .withState(Integer.class)
          .durable()
          .withRows(LINES)
          .withRetries(new Retries(1, Backoff.standard()));

  private final WorkflowType<String, String> trips =
      WorkflowType.resilient("trip", String.class, String.class, DurableBrowserTest::trip);

  private Actor<Payment> payment(String name) {
    return Actor.stateful(
        () -> 0,
        (paid, message, ctx) ->
            switch (message) {
              case Payment.Place place -> {
                ctx.remind("charge", Duration.ZERO, new Payment.Charge(place.cents()));
                ctx.remindEvery("receipt", Duration.ofDays(30), new Payment.Remind());
                ctx.rows(LINES).put(HTML, "two tickets");
                ctx.reply(place, paid);
                yield paid;
              }
              case Payment.Charge(int cents) when cents > 1_000 && isBankDown.get() ->
                  throw new IllegalStateException("The bank has declined the payment " + name);
              case Payment.Charge(int cents) -> paid + cents;
              case Payment.Remind() -> paid;
            });
  }

  private static String trip(String city, Workflow flow) {
    flow.undo("hotel", _ -> {});
    flow.undo(
        "flight / 1+1",
        _ -> {
          throw new WorkflowFailedException("The airline is gone");
        });
    String room = flow.step("hotel", String.class, _ -> "room 12 in " + city);
    if (city.equals("Atlantis")) {
      throw new IllegalArgumentException("No flight leads to " + city);
    }
    flow.sleep("cooling off", Duration.ofDays(1));
    return room;
  }

  private Cluster join(String name, PGSimpleDataSource database) {
    return Cluster.join(c ->
        c.withNode(name)
            .withPostgres(database)
            .withTiming(Timing.lan())
            .withTypes(payments, trips.actors())
            .withSystem(s -> s.withStore(Stores.postgres(database))));
  }

  @Test
  @Timeout(300)
  void operatorSeesEachProblemAndFixesIt() throws Exception {
    PGSimpleDataSource database = TestPostgres.newDatabase("select 1");
    try (Cluster north = join("north", database);
        Cluster south = join("south", database)) {
      assertTrue(north.awaitMembers(2, SOON) && south.awaitMembers(2, SOON));
      for (String name : List.of("1001", "1002", "1003")) {
        int _ = south.actor(payments, name).ask(new Payment.Place(500), SOON);
      }
      for (String name : List.of("4711", HTML)) {
        int _ = south.actor(payments, name).ask(new Payment.Place(4_200), SOON);
      }
      var rome = trips.on(south, "rome").start("Rome");
      var atlantis = trips.on(south, "atlantis").start("Atlantis");
      Await.until("the payments are parked", SOON, () -> north.parkedWork().count() == 2);

      URI looking = Observer.open(north).address();
      browser.get(looking.toString());
      shows("main", "Work is parked", "Workflows are stuck");
      int _ = south.actor(payments, "1001").ask(new Payment.Place(1), SOON);
      shows("main", "Types of actors", "payment\t");
      picture("overview");
      followsEveryLink();
      cannotChangeAnything(looking, north);

      browser.get(Observer.open(north, ObserverSettings::withControl).address().toString());
      retriesAndDiscards(north);
      ends("/trip:rome", "Cancel workflow");
      ends("/trip:rome", "Skip undo");
      Await.until("the trip is cancelled", SOON, () -> rome.status().phase() == Phase.CANCELLED);
      shows(".workflow", "Undone: hotel", "skipped", "cancelled");
      picture("cancelled");
      ends("/trip:atlantis", "Abandon");
      Await.until("the trip has ended", SOON, () -> atlantis.status().phase() == Phase.ABANDONED);

      survivesOutage(database, north, south);
      assertEquals("north · Talma", browser.getTitle());
      assertEquals(List.of(), errors(browser));
      assertLogHasEachChangeOnOneLine();
    }
  }

  /// Opens each view and each list of the store, and each link that appears on the way.
  private void followsEveryLink() throws IOException {
    List<String> links = new ArrayList<>(List.of("#overview"));
    for (int i = 0; i < links.size(); i++) {
      String link = links.get(i);
      go(link);
      if (link.contains("/")) {
        showsActor(link);
      } else {
        explore(link, links);
      }
      collect(links);
    }
    for (String expected :
        List.of("#cluster", "#store?type=payment/", "#failures/", "#actors/", "img")) {
      assertTrue(links.stream().anyMatch(link -> link.contains(expected)), expected + links);
    }
  }

  private void explore(String view, List<String> links) throws IOException {
    switch (view) {
      case "#store" -> {
        shows("main", "The bank has declined the payment <img", "Show the workflows", "in 30 days");
        picture("store");
        for (int chip = 0; chip < all(browser, ".chip").size(); chip++) {
          all(browser, ".chip").get(chip).click();
          Await.until("the list is there", SOON, () -> !text(browser, "main").contains("Asking"));
          collect(links);
        }
      }
      case "#actors" -> {
        // Starts at the bottom, because the children of a node move the rows below it.
        all(browser, "tr[data-path] button").reversed().forEach(twig -> twig.click());
        shows("main", "payment:1001", "payment:1002", "payment:1003");
        picture("actors");
      }
      case "#failures" -> {
        shows("main", "The bank has declined the payment 4711"); // from before the page opened
        picture("failures");
      }
      case "#workflows" -> shows("main", "trip:rome", "trip:atlantis", "This page only looks");
      case String _ when view.startsWith("#workflows") ->
          shows(".rows", view.contains("STUCK") ? "trip:atlantis" : "trip:rome");
      case String _ when view.startsWith("#store?") ->
          shows("main", "Parked work", "The bank has declined the payment");
      case "#cluster" ->
          shows("main", "north", "south", "this page", " ago", Release.CURRENT.toString());
      default -> shows("main", "Types of actors");
    }
  }

  private void showsActor(String link) throws IOException {
    Await.until(
        link + " has details",
        SOON,
        () -> !all(browser, ".details > .figures, .workflow").isEmpty());
    if (link.endsWith("payment%3A1003")) {
      shows(".details", "idle", "Stored state", "500", "receipt", "Rows of lines", "two tickets");
    } else if (link.endsWith("payment%3A4711")) {
      shows(".details", "Stored state", "Last crashes", "declined");
      picture("payment");
    } else if (link.endsWith("trip%3Aatlantis")) {
      fill("//summary[.='Journal']");
      shows(".workflow", "Calls", "step hotel", "room 12 in Atlantis", "No flight leads");
      picture("workflow");
    }
  }

  private void collect(List<String> links) {
    Object found =
        browser.executeScript("return [...document.links].map(link => link.getAttribute('href'))");
    ((List<?>) found)
        .stream()
            .map(String::valueOf)
            .distinct()
            .filter(it -> !links.contains(it))
            .forEach(links::add);
  }

  private void cannotChangeAnything(URI page, Cluster node) {
    go("#store");
    shows("main", "This page only looks");
    assertEquals(List.of(), all(browser, ".actions"));
    String discard =
        "{\"type\":\"Intervene\",\"action\":\"DISCARD\",\"actorType\":\"payment\",\"name\":\"%s\"}"
            .formatted(node.parkedWork().list(1).getFirst().id());
    assertTrue(Http.askNode(page, "north", discard).contains("may not change stored work"));
    String skip =
        "{\"type\":\"Mend\",\"change\":{\"type\":\"SkipEvent\",\"projection\":\"p\",\"position\":1}}";
    assertTrue(Http.askNode(page, "north", skip).contains("may not change stored work"));
    assertEquals(2, node.parkedWork().count());
  }

  private void retriesAndDiscards(Cluster node) throws IOException {
    shows("main", "Show the parked work");
    browser.findElement(By.linkText("Show the parked work")).click();
    shows("main", "Retry");
    picture("parked");
    browser.manage().window().setSize(new Dimension(500, 1200));
    picture("narrow");
    browser.manage().window().setSize(new Dimension(1400, 1200));
    isBankDown.set(false);
    press("//article[contains(., 'payment:4711')]//button[.='Retry']");
    Await.until("one payment is left", SOON, () -> all(browser, ".parked").size() == 1);
    press("//button[.='Discard']");
    shows("main", "No message and no reminder is parked");
    assertEquals(4_200, node.actor(payments, "4711").ask(new Payment.Place(0), SOON));
    assertEquals(0, node.actor(payments, HTML).ask(new Payment.Place(0), SOON));
  }

  private void ends(String workflow, String button) {
    go("#store/north/" + workflow.replace("/", "%2F"));
    shows(".workflow", workflow, button);
    press("//article//button[.='" + button + "']");
  }

  private void survivesOutage(PGSimpleDataSource database, Cluster... nodes) throws Exception {
    go("#overview");
    allowConnections(database, false);
    shows("main", "The store is down", "The node has no quorum");
    assertFalse(text(browser, "h1").contains("No problem"));
    shows("main", "south cannot be asked", "Without a quorum, north", "works again: it could not");
    picture("outage");
    go("#store");
    assertFalse(text(browser, "main").contains("Parked work"), "the view of the last visit");
    shows("main", "The store cannot be read");
    go("#overview");
    allowConnections(database, true);
    shows(".attention", "No problem was found");
    Await.until(
        "no node has a problem",
        SOON,
        () -> Stream.of(nodes).allMatch(node -> node.problems().now().isEmpty()));
    shows("main", "The store is down", "The node has no quorum", " ago"); // in grey
    picture("recovered");
  }

  private static void allowConnections(PGSimpleDataSource database, boolean isAllowed)
      throws SQLException {
    String name = database.getDatabaseName();
    try (Connection connection = TestPostgres.newSchema().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("alter database " + name + " allow_connections " + isAllowed);
      statement.execute(
          "select pg_terminate_backend(pid) from pg_stat_activity where datname = '" + name + "'");
    }
  }

  private void assertLogHasEachChangeOnOneLine() {
    String lines = String.join("\n", log.messages());
    for (String action : List.of("retry", "discard", "cancel", "skip", "abandon")) {
      assertTrue(lines.contains("(the observer, from 127.0.0.1) has asked to " + action), lines);
    }
    for (String kind : List.of("parked_work", "stuck_workflows", "store_down", "no_quorum")) {
      assertTrue(lines.contains("[problem " + kind + "]"), kind + " in " + lines);
      assertTrue(lines.matches("(?s).*The problem " + kind + "[ a-z]* is over.*"), lines);
    }
    assertEquals(
        List.of(),
        log.messages().stream()
            .filter(line -> line.chars().anyMatch(Character::isISOControl))
            .toList());
  }
}
