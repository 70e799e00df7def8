package dev.talma.observer;

import static dev.talma.support.Browsers.errors;
import static dev.talma.support.Browsers.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Among 100,000 orders, an operator finds out what has happened to a few, with only the page.
@Tag("long")
class OrderBrowserTest extends OperatorDesk {
  record Order(String item, long customer, String note) {}

  private final CountDownLatch supplier = new CountDownLatch(1);
  private final WorkflowType<String, String> labels =
      WorkflowType.resilient("label", String.class, String.class, (item, _) -> "label of " + item);
  private final WorkflowType<Order, String> orders =
      WorkflowType.resilient("order", Order.class, String.class, this::order)
          .withKeepTrying(Duration.ZERO);

  private String order(Order order, Workflow flow) {
    flow.run("charge", _ -> {}, StepOptions.undo((_, _) -> {}));
    switch (order.item()) {
      case "piano" -> {
        String _ =
            flow.child(labels, flow.name(), order.item(), StepOptions.undo((_, _) -> {})).get();
        flow.run("invoice", Retry.upTo(1), _ -> refuse("unknown tax number"));
      }
      case "sofa" ->
          flow.run(
              "call the supplier",
              Retry.upTo(1).withTimeout(Duration.ofHours(1)),
              _ -> supplier.await());
      case "lamp" -> flow.run("notify", Retry.forever(), _ -> refuse("the mail server is down"));
      default -> {}
    }
    return "shipped";
  }

  private static void refuse(String why) throws IOException {
    throw new IOException(why);
  }

  @Test
  @Timeout(300)
  void pageSaysWhyOneOrderWasRefundedAndWhereAnotherHangs() throws Exception {
    var database = TestPostgres.newSchema();
    try (ActorSystem shop =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(Stores.postgres(database))
                    .withAskTimeout(SOON)
                    .withTypes(orders.actors(), labels.actors()))) {
      String _ = orders.on(shop, "4710").start(new Order("book", 1, "")).result(SOON);
      orders.on(shop, "4711").start(new Order("piano", 9_007_199_254_740_993L, "third floor"));
      orders.on(shop, "4712").start(new Order("sofa", 2, "soft ".repeat(60_000) + "the end"));
      orders.on(shop, "4713").start(new Order("lamp", 3, ""));
      copyFirstOrder(database);
      browser.get(Observer.open(shop, ObserverSettings::withControl).address().toString());
      shows(
          ".attention",
          "unknown tax number",
          "\"call the supplier\" of order has run for",
          "\"notify\" of order keeps failing",
          "the mail server is down");
      picture("troubled-orders");

      cancelsStuckOrder();
      readsWhatHasHappened();
      findsHangingOrder();
      assertEquals(List.of(), errors(browser));
      supplier.countDown();
    }
  }

  private static void copyFirstOrder(DataSource database) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement sql = connection.createStatement()) {
      sql.execute(
          """
          insert into talma_state (type, name, epoch, revision, changed, label, body)
            select type, 'A' || 200000 - n, epoch, revision, changed - n * interval '1 s', label, body
            from talma_state, generate_series(1, 100000) as n where name = '4710';
          insert into talma_ended select type, name, label, changed from talma_state where name like 'A%'\
          """);
    }
  }

  private void cancelsStuckOrder() {
    fill("//div[@class='summary']//a");
    shows(".rows", "order:4711");
    browser.navigate().refresh();
    shows(".rows", "order:4711");
    assertEquals(1, text(browser, ".rows").split("/order:", -1).length - 1);
    fill("//main//a[@title='/order:4711']");
    shows(".head", "stuck", "unknown tax number");
    assertEquals(
        List.of("Retry now", "Cancel workflow", "Abandon", "More actions"),
        text(browser, ".workflow .actions").lines().toList());
    fill("//article//button[.='Cancel workflow']", "the customer has withdrawn, ticket 815");
    shows(".head", "cancelled");
  }

  private void readsWhatHasHappened() throws IOException {
    fill("//button[.='Close']");
    go("#workflows");
    shows(".rows", "order:A199999", "the step \"call the supplier\", attempt 1, has run");
    assertTrue(text(browser, ".rows").matches("(?s).*order:4711.*order:4710.*A199999.*A199998.*"));
    fill("//main//a[@title='/order:4711']");
    shows(".action", "from 127.0.0.1", "ticket 815", "STUCK", "unknown tax number");
    shows(".head", "Undone:", "charge");
    shows(".values", "\"customer\": 9007199254740993");
    assertEquals(List.of("Start over"), text(browser, ".workflow .actions").lines().toList());
    picture("refunded-order");
    fill("//article//a[@title='/label:4711']");
    shows(".head", "done", "Parent /order:4711");
  }

  private void findsHangingOrder() throws IOException {
    go("#workflows");
    fill("//main//a[@title='/order:4712']");
    shows(".head", "running", "the step \"call the supplier\", attempt 1, has run");
    fill("//button[.='Show the whole value']");
    shows(".values", "soft the end");
    picture("hanging-order");
    fill("//a[.='← Back']");
    fill("//button[.='Next →']");
    shows(".rows", "order:A199979");
    filter("cause", "MAIL server");
    shows(".rows", "order:4713");
  }
}
