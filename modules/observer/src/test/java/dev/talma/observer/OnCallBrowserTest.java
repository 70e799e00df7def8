package dev.talma.observer;

import static dev.talma.support.Browsers.all;
import static dev.talma.support.Browsers.errors;
import static dev.talma.support.Browsers.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

/// An operator on call reads the summary, repairs one cause, reads one workflow, and sends a signal.
@Tag("long")
class OnCallBrowserTest extends OperatorDesk {
  private static final String HTML = "<img src=x>";
  private static final String CHARGE = "//div[@class='summary']//tr[contains(., 'step charge')]";

  record Approved(String by) {}

  private volatile boolean isDown = true;

  private final WorkflowType<String, String> shipments =
      WorkflowType.resilient(
          "shipment",
          String.class,
          String.class,
          (_, flow) -> flow.step(HTML, String.class, this::call, Retry.upTo(1).thenWaitForHelp()));

  private final WorkflowType<String, String> orders =
      WorkflowType.resilient("order", String.class, String.class, this::order)
          .withMessages(Approved.class)
          .withOperatorMessages(Approved.class);

  private final ActorSystem shop =
      ActorSystem.create(
          "shop",
          s ->
              s.withStore(new MemoryStore())
                  .withAskTimeout(SOON)
                  .withTypes(orders.actors(), shipments.actors()));

  private String call(String key) throws IOException {
    if (isDown) {
      throw new IOException(HTML + " 503 for " + key);
    }
    return "ok";
  }

  private String order(String kind, Workflow flow) {
    flow.step("reserve", String.class, _ -> "shelf 12", StepOptions.undo((_, _) -> {}));
    return switch (kind) {
      case "approval" -> flow.receive(Approved.class).by();
      case "child" -> flow.child(shipments, "eu/1", kind, StepOptions.pointOfNoReturn()).get();
      case "stolen" -> throw new WorkflowFailedException("the card is stolen");
      default -> flow.step(kind, String.class, this::call, Retry.upTo(1).thenWaitForHelp());
    };
  }

  @AfterEach
  void closeShop() {
    try (shop) {
      assertEquals(List.of(), all(browser, "main img"));
      assertEquals(List.of(), errors(browser));
    }
  }

  private void open(String view) {
    browser.get(Observer.open(shop, ObserverSettings::withControl).address() + view);
  }

  private void start(String name, String kind, Phase phase) {
    var _ = orders.on(shop, name).start(kind);
    Await.until(name + " pauses", SOON, () -> orders.list(shop, phase, "", 99).contains(name));
  }

  private void tabToFirstRow() {
    for (int stops = 0;
        !holds("document.activeElement.closest('tbody tr') === document.querySelector('tbody tr')");
        stops++) {
      assertTrue(stops < 10, "ten stops do not reach the first row");
      new Actions(browser).sendKeys(Keys.TAB).perform();
    }
  }

  private void assertRowsAreOnTheFirstScreen() {
    for (int width : List.of(420, 900)) {
      resize(width);
      assertTrue(
          holds(
              "document.querySelector('tbody tr:nth-child(2)').getBoundingClientRect().bottom < innerHeight"),
          "at " + width);
      assertTrue(holds("document.documentElement.scrollWidth <= innerWidth"), "at " + width);
      assertTrue(
          holds(
              "[...document.querySelectorAll('tbody a')].every(it => it.getBoundingClientRect().height < 30)"),
          "at " + width);
    }
  }

  @Test
  @Timeout(300)
  void summaryLeadsToExactlyItsWorkflows() {
    List.of("A-1001", "A-1002", "A-1003").forEach(it -> start(it, "charge", Phase.STUCK));
    start("B-1", "refund", Phase.STUCK);
    start("C-1", "approval", Phase.WAITING);
    open("#workflows");
    shows(
        ".summary",
        "step charge",
        "IOException " + HTML + " 503 for",
        "Retry 3",
        "Retry 1",
        "receive Approved");
    assertRowsAreOnTheFirstScreen();
    tabToFirstRow();
    new Actions(browser).sendKeys(Keys.ENTER).perform();
    shows(
        ".listing",
        "3 stuck workflows of the type order at \"step charge\" with IOException",
        "Cancel 3",
        "at this call for");
    assertFalse(text(browser, ".rows").contains("B-1"));
    assertRowsAreOnTheFirstScreen();
    tabToFirstRow();

    start("A-1000", "charge", Phase.STUCK);
    awaitPulses();
    assertFalse(text(browser, ".rows").contains("A-1000"), "the list holds still");
    fill("//button[.='Refresh']");
    shows(".listing", "A-1000", "Cancel 4");
    fill("//button[.='Cancel 4']");
    shows("dialog:modal", "This changes up to 4 workflows.");
    new Actions(browser).sendKeys(Keys.ESCAPE).perform();

    fill("//a[.='← Summary']");
    fill(CHARGE + "//button[.='Retry 4']");
    shows("dialog:modal", "This changes up to 4 workflows.");
    start("A-0", "charge", Phase.STUCK); // the operator does not confirm this one
    isDown = false;
    confirm("at \"step charge\" with IOException", "This changes up to 4 workflows.");
    shows(".notice", "4 done, 0 not done.");
    Await.until(
        "the charges are done", SOON, () -> orders.list(shop, Phase.DONE, "", 9).size() == 4);
    assertEquals(List.of("A-0", "B-1"), orders.list(shop, Phase.STUCK, "", 9));
  }

  @Test
  @Timeout(300)
  void openDialogCountsAgainAndTakesNoLaterMatch() {
    List.of("A-1", "A-2").forEach(it -> start(it, "charge", Phase.STUCK));
    open("#workflows?phase=STUCK");
    fill("//button[.='Cancel 2']");
    shows("dialog:modal", "This changes up to 2 workflows.");
    orders.on(shop, "A-2").abandon();
    start("A-3", "charge", Phase.STUCK);
    shows(
        "dialog:modal",
        "This changes up to 1 workflow.",
        "since this dialog opened: 1.",
        "Cancel 1");

    browser.executeScript(
        """
        window.realFetch = window.fetch;
        window.fetch = (address, request) =>
          request.body.includes("CountMatches") ? Promise.reject(new TypeError("cut")) : realFetch(address, request);
        """);
    shows("dialog:modal", "These figures are old");
    assertTrue(holds("document.querySelector('dialog [type=submit]').disabled"));
    browser.executeScript("window.fetch = window.realFetch");
    Await.until(
        "the figures are current",
        SOON,
        () -> holds("!document.querySelector('dialog [type=submit]').disabled"));
    confirm();
    shows(".notice", "1 done, 0 not done.");
    Await.until(
        "A-1 is cancelled", SOON, () -> orders.list(shop, Phase.CANCELLED, "", 9).contains("A-1"));
    assertEquals(List.of("A-3"), orders.list(shop, Phase.STUCK, "", 9));
  }

  @Test
  @Timeout(300)
  void emptyFilterValueChangesOnlyWhatTheDialogHasNamedAndCounted() {
    start("A-1", "charge", Phase.STUCK);
    start("B-1", "approval", Phase.WAITING);
    open("#workflows?name=&key=&cause=&at=&exception=");
    shows(".listing", "All workflows", "A-1", "B-1");
    awaitPulses();
    assertEquals(List.of(), all(browser, ".bulk"));

    browser.executeScript("location.hash = '#workflows?name=&phase=STUCK'");
    fill("//button[.='Cancel 1']");
    shows(
        "dialog:modal", "for all stuck workflows of all types?", "This changes up to 1 workflow.");
    start("A-2", "charge", Phase.STUCK);
    confirm();
    shows(".notice", "1 done, 0 not done.");
    Await.until(
        "A-1 is cancelled", SOON, () -> orders.list(shop, Phase.CANCELLED, "", 9).contains("A-1"));
    assertEquals(List.of("A-2"), orders.list(shop, Phase.STUCK, "", 9));
    assertEquals(List.of("B-1"), orders.list(shop, Phase.WAITING, "", 9));
  }

  @Test
  @Timeout(300)
  void pageOfAWorkflowHasOneLineForEachCall() {
    start("A-1", "child", Phase.WAITING);
    start("B-1", "stolen", Phase.FAILED);
    open("#actors?search=A-1");
    assertEquals(
        "A-1", browser.findElement(By.cssSelector("input[type=search]")).getDomProperty("value"));
    fill("//div[contains(@class,'lookup')]//a");
    shows(".calls", "reserve", "/shipment:eu/1", "stuck", HTML + " 503");
    assertEquals(2, all(browser, ".calls > details").size());
    assertEquals("order:A-1 · shop · Talma", browser.getTitle());
    assertFalse(text(browser, ".calls").contains("shelf 12"));

    fill("//summary[strong='reserve']");
    shows(".calls", "shelf 12", "Idempotency key");
    fill("//button[@aria-label='Copy the value']");
    Await.until(
        "the value is copied", SOON, () -> !all(browser, ".copy[data-result='✓']").isEmpty());
    fill("//summary[.='Journal']");
    shows(".timeline", "#1 input", "start shipment:eu/1");
    fill("//div[@class='calls']//a");
    shows(".head", "Parent /order:A-1");
    fill("//div[@class='calls']//strong");
    shows(".calls", "Stack trace", "OnCallBrowserTest.call(");

    browser
        .findElement(By.cssSelector("input[type=search]"))
        .sendKeys(Keys.chord(Keys.CONTROL, "a"), Keys.BACK_SPACE);
    browser.switchTo().activeElement().sendKeys(Keys.HOME + "B-1");
    shows(".lookup", "order:B-1");
    assertTrue(holds("location.hash === '#actors?search=B-1'"));
    fill("//div[contains(@class,'lookup')]//a[@title='/order:B-1']");
    shows(".head", "failed", "Undone: reserve");
  }

  @Test
  @Timeout(300)
  void operatorCorrectsAndSendsASignal() {
    start("A-1", "approval", Phase.WAITING);
    open("#workflows/shop/%2Forder:A-1");
    fill("//button[.='Send signal']");
    shows("dialog:modal", "Approved");
    WebElement json = browser.findElement(By.name("json"));
    shows("dialog:modal .sample", "\"by\":");
    assertEquals("", json.getDomProperty("value"));
    json.sendKeys(Keys.chord(Keys.CONTROL, "a"), "{\"who\":1}");
    browser.findElement(By.name("reason")).sendKeys("approved by phone");
    confirm();
    shows("dialog .refusal", "no valid Approved", "who");

    json.sendKeys(Keys.chord(Keys.CONTROL, "a"), "{\"by\":\"grace\"}");
    confirm();
    shows(".notice", "Done: Send Approved to order:A-1");
    assertEquals("grace", orders.on(shop, "A-1").result(SOON));
    shows(".action", "send the signal Approved", "approved by phone");
    assertFalse(text(browser, ".action").contains("grace"));
  }
}
