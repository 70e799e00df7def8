package dev.talma.observer;

import static dev.talma.support.Browsers.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.testkit.Await;
import dev.talma.workflow.Limit;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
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
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/// The counts, the times and the results of workflows mean what they say.
@Tag("long")
@Timeout(300)
class RepairsBrowserTest extends OperatorDesk {
  record Approved(String by) {}

  record Declined(String why) {}

  record Paid(String reference) {}

  private static final Limit PAUSED = Limit.of("packing").withMaxRunning(0);

  @TempDir static Path folder;

  private final Path file = folder.resolve(UUID.randomUUID() + ".db");
  private final CountDownLatch depot = new CountDownLatch(1);
  private volatile boolean isBroken = true;
  private volatile String lastKey = "";

  private final WorkflowType<String, String> orders =
      WorkflowType.resilient("order", String.class, String.class, this::order)
          .withMessages(Approved.class, Declined.class, Paid.class)
          .withOperatorMessages(Approved.class, Declined.class);

  private ActorSystem shop = startShop();

  private ActorSystem startShop() {
    return ActorSystem.create(
        "shop",
        s ->
            s.withStore(Stores.sqlite(file))
                .withAskTimeout(SOON)
                .withTypes(orders.actors(), PAUSED.actors()));
  }

  private String order(String kind, Workflow flow) {
    if (kind.equals("mailed")) {
      flow.run("mail", _ -> {});
    }
    switch (kind) {
      case "approval" -> {
        return flow.receive(Approved.class).by();
      }
      case "two signals" -> {
        return flow.receive(Approved.class).by() + flow.receive(Declined.class).why();
      }
      case "bug" -> {
        flow.run("reserve", _ -> {});
        if (isBroken) {
          throw new IllegalStateException("coupon is null");
        }
        flow.run("store", _ -> depot.await());
      }
      case "queued" ->
          flow.async("pack", String.class, _ -> "box", StepOptions.limit(PAUSED)).get();
      case "label" -> flow.run("label", this::print, Retry.upTo(1).thenWaitForHelp());
      default -> {
        if (isBroken) {
          throw new WorkflowFailedException("card declined");
        }
      }
    }
    return kind;
  }

  private void print(String key) throws IOException {
    lastKey = key;
    throw new IOException("no paper");
  }

  @AfterEach
  void closeShop() {
    depot.countDown();
    shop.close();
  }

  private void open(String view) {
    browser.get(Observer.open(shop, ObserverSettings::withControl).address() + view);
  }

  private void start(String name, String kind, Phase phase) {
    var _ = orders.on(shop, name).start(kind);
    Await.until(name + " pauses", SOON, () -> orders.list(shop, phase, "", 99).contains(name));
  }

  @Test
  void startOverMovesNoEndAndIsCountedOnce() throws SQLException {
    start("A", "declined", Phase.FAILED);
    start("B", "declined", Phase.FAILED);
    start("C", "mailed", Phase.FAILED);
    shop.close();
    Instant end = Instant.now().minus(Duration.ofMinutes(30));
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      String time = end.toString().substring(0, 19) + ".000000Z";
      assertEquals(3, statement.executeUpdate("update talma_ended set at = '" + time + "'"));
    }
    shop = startShop();
    isBroken = false;
    open("#workflows?phase=FAILED");
    fill("//main//button[.='Start over 2']", "-again");
    confirm("This changes up to 2 workflows.", "needs a confirmation on its own page: 1.");
    shows(".notice", "2 done, 0 not done.");
    Await.until("the button is gone", SOON, () -> !text(browser, ".bulk").contains("Start over"));
    assertEquals(3, text(browser, ".rows").split("ended 3\\d min ago", -1).length - 1);
    assertTrue(holds("/^\\d{4}-/.test(document.querySelector('.rows td:last-child span').title)"));

    Instant later = end.plus(Duration.ofMinutes(15));
    for (String order : List.of("", "&order=name")) {
      go("#workflows?phase=FAILED&since=" + later + order);
      shows(".listing", "0 failed workflows", "No workflow matches");
      go("#workflows?phase=FAILED&before=" + later + order);
      shows(".listing", "3 failed workflows", "order:A", "order:B", "order:C");
    }
  }

  @Test
  void repairedWorkflowIsRunningDuringItsNextStep() throws SQLException {
    start("A", "bug", Phase.STUCK);
    shop.close();
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) { // the next try is due
      assertEquals(
          1, statement.executeUpdate("update talma_state set wake = changed where type = 'order'"));
      assertEquals(
          1,
          statement.executeUpdate(
              "update talma_timer set due = (select changed from talma_state where type = 'order') where type = 'order'"));
    }
    isBroken = false;
    shop = startShop();
    open("#workflows/shop/%2Forder:A");
    shows(".head", "running", "the step \"store\", attempt 1");
    shows(".calls", "store", "running");
    assertFalse(text(browser, ".workflow").matches("(?s).*(stuck|coupon|Retry now).*"));
    go("#workflows");
    shows(".summary", "running", "step store");
    assertFalse(text(browser, "main").contains("coupon"));
    depot.countDown();
    assertEquals("bug", orders.on(shop, "A").result(SOON));
  }

  @Test
  void abandonedAndForkedWorkflowsKeepTheirStepAndItsKey() {
    start("A", "label", Phase.STUCK);
    String key = lastKey;
    open("#workflows/shop/%2Forder:A");
    fill("//button[.='Abandon']");
    confirm("cannot be undone");
    shows(".head", "abandoned");
    shows(".calls", "label", "abandoned", "no paper");
    fill("//summary[strong='label']");
    shows(".calls", key);
    fill("//summary[.='Journal']");
    shows(".journal", "label", "1 attempt", key);

    start("B", "label", Phase.STUCK);
    go("#workflows/shop/%2Forder:B");
    shows(".workflow", "order:B");
    fill("//article//summary[.='More actions']");
    fill("//article//button[.='Fork']", " ");
    assertTrue(holds("document.querySelector('dialog input').validity.patternMismatch"));
    browser.findElement(By.cssSelector("dialog input")).sendKeys("B2 ");
    confirm();
    shows(".head", "Goes on as /order:B2");
    shows(".calls", "label", "abandoned");
  }

  @Test
  void filtersIgnoreATrailingSpace() {
    start("A-1", "label", Phase.STUCK);
    open("#workflows?name=A-1+&at=step+label+");
    shows(".listing", "1 workflow of all types named A-1*", "order:A-1");
  }

  @Test
  void signalDialogSendsNoExampleAndNoNullAndRecognizesItsLostTry() throws IOException {
    start("A", "approval", Phase.WAITING);
    open("#workflows/shop/%2Forder:A");
    press("//button[.='Send signal']");
    WebElement json = browser.findElement(By.name("json"));
    assertTrue(holds("document.querySelector('textarea').validity.valueMissing"));
    json.sendKeys("{\"by\":null}");
    confirm();
    shows("dialog .refusal", "needs a value in the field by");
    assertTrue(text(browser, "dialog .refusal").matches("(?s).*needs a value.*An example.*"));
    picture("signal");

    json.sendKeys(Keys.chord(Keys.CONTROL, "a"), "{\"by\":\"grace\"}");
    loseNextReply();
    confirm();
    shows("dialog .refusal", "may still happen", "another try is safe");
    assertEquals("grace", orders.on(shop, "A").result(SOON));
    confirm();
    shows(".notice", "Done: Send Approved", "The earlier try has arrived");
  }

  @Test
  void nextSignalDialogOffersTheIdOfATryWithAnUnknownOutcome() {
    start("A", "approval", Phase.WAITING);
    open("#workflows/shop/%2Forder:A");
    press("//button[.='Send signal']");
    String id = browser.findElement(By.name("id")).getDomProperty("value");
    browser.findElement(By.name("json")).sendKeys("{\"by\":null}"); // so that it keeps waiting
    loseNextReply();
    confirm();
    shows("dialog .refusal", "another try is safe");
    fill("//dialog//button[.='Close']");

    press("//button[.='Send signal']");
    shows("dialog .refusal", "may have arrived");
    assertEquals(id, browser.findElement(By.name("id")).getDomProperty("value"));
  }

  @Test
  void idOfALostTryBelongsToItsClass() {
    start("A", "two signals", Phase.WAITING);
    open("#workflows/shop/%2Forder:A");
    press("//button[.='Send signal']");
    String id = browser.findElement(By.name("id")).getDomProperty("value");
    browser.findElement(By.name("json")).sendKeys("{\"by\":\"grace\"}");
    loseNextReply();
    confirm();
    shows("dialog .refusal", "another try is safe");
    fill("//dialog//button[.='Close']");
    shows(".calls", "Declined");

    fill("//button[.='Send signal']");
    shows("dialog .refusal", "An earlier Approved may have arrived. Choose its class");
    assertNotEquals(id, browser.findElement(By.name("id")).getDomProperty("value"));
    fill("//dialog//option[.='Approved']");
    shows("dialog .refusal", "this is its id");
    assertEquals(id, browser.findElement(By.name("id")).getDomProperty("value"));

    fill("//dialog//option[.='Declined']");
    shows("dialog .refusal", "Choose its class");
    browser.findElement(By.name("json")).sendKeys("{\"why\":\"late\"}");
    browser.findElement(By.name("id")).sendKeys(Keys.chord(Keys.CONTROL, "a"), id);
    confirm();
    shows("dialog .refusal", "(class Approved)", "nothing was sent again");
    assertFalse(text(browser, "body").contains("Done: Send"));
  }

  @Test
  void stuckIsExplainedAndRetryPromisesOnlyAnUpperBound() {
    start("A", "label", Phase.STUCK);
    open("#workflows");
    shows(".summary", "making an automatic attempt now");
    shows(".listing", "making an automatic attempt now");
    fill("//div[@class='summary']//button[.='Retry 1']");
    shows("dialog:modal", "This changes up to 1 workflow.", "unless an attempt is already running");
  }

  @Test
  void parallelStepThatWaitsForALimitIsNotShownAsRunning() {
    start("A", "queued", Phase.WAITING);
    open("#workflows/shop/%2Forder:A");
    shows(".calls", "pack", "open");
    assertFalse(text(browser, ".calls").contains("running"));
  }

  @Test
  void retriedWorkflowIsNoLongerBlamedForItsBug() {
    start("A", "bug", Phase.STUCK);
    isBroken = false;
    orders.on(shop, "A").retry();
    open("#workflows");
    shows(".summary", "running", "step store");
    assertFalse(text(browser, "main").contains("coupon"));
    depot.countDown();
    assertEquals("bug", orders.on(shop, "A").result(SOON));
  }

  @Test
  void cancellationWhoseReplyIsLostIsUnknown() {
    start("A", "approval", Phase.WAITING);
    start("B", "approval", Phase.WAITING);
    open("#workflows/shop/%2Forder:A");
    shows(".head", "waiting");
    loseNextReply();
    press("//button[.='Cancel workflow']");
    shows(".notice", "Unknown whether this was done: Cancel workflow");
    shows(".head", "cancelled");

    go("#workflows?phase=WAITING");
    loseNextReply();
    shows(".bulk", "Cancel 1");
    assertFalse(text(browser, ".bulk").contains("Retry"), "no step has failed");
    press("//button[.='Cancel 1']");
    shows(".notice", "it is unknown what the last batch has changed");
  }

  @Test
  void parkedSignalIsReadableAndLinkedFromItsWorkflow() {
    start("A", "approval", Phase.WAITING);
    orders.on(shop, "A").deliver("p-1", new Paid("r 7"));
    orders.on(shop, "A").deliver("a-1", new Approved("grace"));
    Await.until("the signal is parked", SOON, () -> shop.parkedWork().count() == 1);
    open("#workflows/shop/%2Forder:A");
    fill("//a[.='unread, parked']");
    shows(".parked.linked", "signal Paid with the id \"p-1\"", "\"reference\": \"r 7\"");
    assertFalse(text(browser, ".parked").matches("(?s).*(isFromActor|message from).*"));
    press("//button[.='Discard']");
    shows(".action", "the signal Paid with the id \"p-1\" to order:A");
    fill("//li[@class='action']//a");
    shows(".calls", "unread, not parked");
  }
}
