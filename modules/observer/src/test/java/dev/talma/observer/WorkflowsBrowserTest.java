package dev.talma.observer;

import static dev.talma.support.Browsers.errors;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.durable.Retries;
import dev.talma.durable.StoreAdmin;
import dev.talma.store.Projection;
import dev.talma.store.Stores;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Limit;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// An operator repairs a shop on the page.
@Tag("long")
class WorkflowsBrowserTest extends OperatorDesk {
  private static final Limit DEPOT =
      Limit.of("depot").withMaxRunning(10).withRate(100, Duration.ofMinutes(1));

  sealed interface Mail {
    record Order() implements Mail {}

    record Send() implements Mail {}
  }

  private final AtomicInteger sent = new AtomicInteger();
  private volatile boolean isDown = true;
  @TempDir Path folder;

  private final ActorType<Mail> mails =
      ActorType.of("mail", Mail.class, this::mail)
          .withState(Integer.class)
          .durable()
          .withEvents(String.class)
          .withRetries(new Retries(1, Backoff.standard()));

  private Actor<Mail> mail() {
    return Actor.stateful(
        () -> 0,
        (count, message, ctx) -> {
          if (message instanceof Mail.Order) {
            ctx.emit("ordered");
            ctx.remind("send", Duration.ZERO, new Mail.Send());
          } else {
            String _ = callSupplier();
            sent.incrementAndGet();
          }
          return count + 1;
        });
  }

  private String callSupplier() {
    if (isDown) {
      throw new IllegalStateException("The supplier is down");
    }
    return "parcel";
  }

  private static void count(String name) {
    if (name.equals("bad")) {
      throw new IllegalArgumentException("unknown customer");
    }
  }

  private final VirtualTime time = new VirtualTime(Instant.now());
  private final AtomicInteger charges = new AtomicInteger();
  private final AtomicInteger refunds = new AtomicInteger();
  private final WorkflowType<String, String> orders =
      WorkflowType.resilient("order", String.class, String.class, this::order)
          .withProgress(String.class)
          .withKeepTrying(Duration.ZERO);

  private String order(String item, Workflow flow) {
    flow.run(
        "charge",
        _ -> charges.incrementAndGet(),
        StepOptions.undo((_, _) -> refunds.incrementAndGet()));
    flow.progress("paid");
    if (item.equals("piano")) {
      flow.sleep("cooling off", Duration.ofMinutes(1));
      flow.all(
          flow.async("insure", String.class, _ -> "policy 7"),
          flow.async("reserve", String.class, _ -> callSupplier()));
    }
    return flow.step("ship", String.class, _ -> callSupplier());
  }

  private ActorSystem shop() {
    return ActorSystem.create(
        "shop",
        s ->
            s.withStore(Stores.sqlite(folder.resolve("shop.db")))
                .withTimeSource(time)
                .withAskTimeout(Duration.ofDays(1))
                .withTypes(orders.actors(), DEPOT.actors()));
  }

  private void open(ActorSystem shop, String view) {
    browser.get(Observer.open(shop, ObserverSettings::withControl).address() + view);
  }

  private static List<StoreAdmin.Row> rows(ActorSystem shop) {
    return shop.settings()
        .store()
        .orElseThrow()
        .admin()
        .orElseThrow()
        .actors("order", Optional.empty(), "", 2_000);
  }

  private static long inPhase(ActorSystem shop, Phase phase) {
    return rows(shop).stream().filter(row -> row.label().equals(Optional.of(phase.name()))).count();
  }

  /// Lets five minutes pass. The clock moves only while all orders pause.
  private void passOutage(ActorSystem shop) {
    for (int i = 0; i < 10; i++) {
      Await.until("all orders pause", SOON, () -> rows(shop).stream().allMatch(this::pauses));
      time.advance(Duration.ofSeconds(30));
    }
  }

  private boolean pauses(StoreAdmin.Row row) {
    var status = row.state().flatMap(StoredWorkflow.Status::of).orElseThrow();
    return status.phase().equals("STUCK")
        || (status.until().filter(time.now()::isBefore).isPresent()
            && !status.detail().contains("retry lane")); // a lane becomes free without the clock
  }

  @Test
  @Timeout(300)
  void overviewShowsTheBoundOfEachTypeWithItsReason() {
    try (ActorSystem shop =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(Stores.sqlite(folder.resolve("shop.db")))
                    .withTypes(orders.withMaxRunning(3).actors(), DEPOT.actors()))) {
      open(shop, "");
      shows("main", "Concurrency limits of stored work", "the setting withMaxRunning", "the heap");
      assertEquals(List.of(), errors(browser));
    }
  }

  @Test
  @Timeout(300)
  void oneActionLetsThousandOrdersGoOnAfterOutage() throws IOException {
    try (ActorSystem shop = shop()) {
      for (int i = 1_000; i < 2_000; i++) {
        var _ = orders.on(shop, "A" + i).start("book");
      }
      passOutage(shop);
      assertEquals(1_000, inPhase(shop, Phase.STUCK));
      isDown = false;
      open(shop, "#workflows?phase=STUCK&order=name");
      shows("main", "1,000", "order:A1000", "waits for help");
      fill("//button[.='Next →']");
      shows("main", "order:A1025", "Cancel up to 1,000");
      picture("outage-of-supplier");
      fill("//main//button[.='Retry 1,000']");
      confirm("This changes up to 1,000 workflows.");
      shows(".notice", "1,000 done, 0 not done.");
      Await.until("all orders are done", SOON, () -> inPhase(shop, Phase.DONE) == 1_000);
      assertEquals(List.of(1_000, 0), List.of(charges.get(), refunds.get()));
      assertEquals(
          1_000,
          log.messages().stream()
              .filter(it -> it.contains("from 127.0.0.1) has asked to retry the workflow"))
              .count());
      assertEquals(List.of(), errors(browser));
    }
  }

  @Test
  @Timeout(300)
  void operatorReadsTimelineForksAndChangesLimit() throws IOException, SQLException {
    try (ActorSystem shop = shop()) {
      for (String name : List.of("A1", "A2", "B1", "B2")) {
        var _ = orders.on(shop, name).start(name.equals("A1") ? "piano" : "book");
      }
      passOutage(shop);
      open(shop, "#workflows/shop/%2Forder:A1");
      fill("//summary[.='Journal']");
      shows(
          ".workflow",
          "\"paid\"",
          "parallel step insure",
          "policy 7",
          "60 s",
          "4 min so far · 5 attempts");
      fill("//summary[.='Stack trace']");
      shows(".workflow", "callSupplier(");
      go("#workflows");
      fill("//button[.='10']", "-1", "");
      shows("dialog:modal .refusal", "a number from 0");
      assertEquals("10 at once, 100 in PT1M", DEPOT.status(shop).bounds());
      fill("//dialog//button[.='Close']");
      fill("//button[.='10']", "25", "a larger contract");
      shows("main", "10 in the code");
      assertEquals("25 at once, 100 in PT1M", DEPOT.status(shop).bounds());
      picture("workflows");
      isDown = false;
      go("#workflows/shop/%2Forder:A2");
      shows(".workflow", "order:A2");
      fill("//summary[.='Journal']");
      repairsSingleOrders();
      go("#workflows");
      filter("name", "B");
      shows(".listing", "2 workflows of all types named B*");
      fill("//main//button[.='Retry 2']");
      confirm();
      shows(".notice", "named B*", "2 done, 0 not done.");
      Await.until("all orders are done", SOON, () -> inPhase(shop, Phase.DONE) == 4);
      assertEquals(List.of(4, 0), List.of(charges.get(), refunds.get()));
      removeTimes();
      go("#workflows/shop/%2Forder:A2-b");
      shows(".workflow", "Comes from /order:A2", "have no times");
      assertEquals(List.of(), errors(browser));
    }
  }

  private void forkAs(String name) {
    fill("//li[strong='ship']/button", name, "");
  }

  private void repairsSingleOrders() {
    fill("//article//summary[.='More actions']");
    forkAs("B1");
    shows(".notice", "Not done", "is taken");
    forkAs("A2-b");
    shows(".workflow", "Goes on as /order:A2-b");
    go("#workflows/shop/%2Forder:A1");
    shows(".workflow", "order:A1");
    fill("//article//button[.='Retry now']", "");
    shows(".notice", "Done: Retry now, for order:A1");
  }

  /// Removes the times of the entries, which data of format 2 lack.
  private void removeTimes() throws SQLException {
    try (Connection connection =
            DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("shop.db"));
        Statement statement = connection.createStatement()) {
      assertTrue(statement.executeUpdate("update talma_entry set times = null") > 0);
    }
  }

  @Test
  @Timeout(300)
  void operatorSkipsEventAndRetriesAllParkedWork() throws IOException {
    Projection sums =
        Projection.sending("sums", mails, String.class, (event, _) -> count(event.name()));
    try (ActorSystem shop =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(Stores.sqlite(folder.resolve("shop.db")))
                    .withTypes(mails, sums.actors()))) {
      for (int i = 0; i < 60; i++) {
        shop.actor(mails, i == 0 ? "bad" : "m" + i).send(new Mail.Order());
      }
      Await.until("the mails are parked", SOON, () -> shop.parkedWork().count() == 60);
      open(shop, "#overview");
      shows(".causes", "The supplier is down", "60 of 60 checked");
      press("//button[.='Skip event']");
      shows(".notice", "Done: Skip the event");
      sums.awaitCurrent(shop, SOON);
      go("#store");
      fill("//summary[.='Stack trace']");
      shows(".parked", "callSupplier(");
      picture("parked-trace");
      isDown = false;
      fill("//button[.='Retry all 25+']");
      shows("dialog:modal", "This retries 60 items.");
      assertTrue(shop.parkedWork().retry(shop.parkedWork().list(1).getFirst().id()));
      shows("dialog:modal", "This retries 59 items.", "Retry 59");
      confirm();
      shows(".notice", "59 done, 0 not done.");
      Await.until("the mails are sent", SOON, () -> sent.get() == 60);
      assertEquals(List.of(), errors(browser));
    }
  }
}
