package dev.talma.observer;

import static dev.talma.support.Browsers.all;
import static dev.talma.support.Browsers.errors;
import static dev.talma.support.Browsers.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestSystem;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.openqa.selenium.By;

/// The page shows stored work where it belongs, and its addresses and dialogs mean one thing.
@Tag("long")
@Timeout(300)
class StoredOutcomesBrowserTest extends OperatorDesk {
  private final Shop shop = new Shop(new MemoryStore(), s -> s);

  @AfterEach
  void closeShop() {
    shop.close();
  }

  private void open(String view) {
    browser.get(Observer.open(shop.system, ObserverSettings::withControl).address() + view);
  }

  private static String pageOf(String order) {
    return "#workflows/shop/%2Forder:" + order;
  }

  private void inZone(String zone) {
    browser.executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
  }

  private void assertNoTableIsCut() {
    assertTrue(
        holds(
            "[...document.querySelectorAll('.scroll')].every(it => it.scrollWidth <= it.clientWidth)"));
  }

  @Test
  void workflowsSayWhatHasHappenedAndNoDialogOutlivesItsPage() throws IOException {
    shop.start("late", "last step");
    List.of("parallel", "child", "signal", "pivot", "limit").forEach(it -> shop.start(it, it));
    inZone("Europe/Berlin");
    open("#workflows?phase=WAITING&actorType=order");
    shows(".bulk", "Cancel 2");

    go(pageOf("parallel"));
    press("//button[.='Abandon']");
    shows(".calls", "insure", "abandoned");
    assertTrue(
        holds(
            "[...document.querySelectorAll('.calls .end .number')].every(it => / s$|\\d{3} ms$/.test(it.textContent))"));

    go(pageOf("late"));
    fill("//button[.='Cancel workflow']");
    confirm("can come too late");
    shows(".notice", "Under way: Cancel workflow", "has not finished yet");
    shop.depot.complete(null);
    shows(".notice", "Not done: Cancel workflow", "has come too late");
    shows(".action", "refused", "too late");
    picture("too-late");

    go(pageOf("child"));
    press("//button[.='Abandon']");
    shows(".workflow .head", "abandoned");
    picture("abandoned-child");
    assertTrue(
        holds(
            "[...document.querySelectorAll('.calls .end .number')].some(it => / s$/.test(it.textContent))"));

    go(pageOf("signal"));
    fill("//button[.='Send signal']");
    browser.findElement(By.name("json")).sendKeys("{\"by\":\"ada\",\"tags\":[\"a\",null]}");
    shows("dialog:modal .sample", "\"tags\":", "Copy");
    confirm();
    shows("dialog:modal .refusal", "each element of the field tags");
    picture("signal");
    browser.navigate().back();
    Await.until("the dialog is closed", SOON, () -> all(browser, "dialog").isEmpty());
    go(pageOf("signal"));
    fill("//button[.='Abandon']");
    shows("dialog:modal", "order:signal");
    browser.navigate().back();
    Await.until("the dialog is closed", SOON, () -> all(browser, "dialog").isEmpty());
    go(pageOf("signal"));
    press("//button[.='Abandon']");
    shows(".calls", "Approved", "abandoned");

    go("#workflows");
    fill("//button[starts-with(@title, 'Change \"At once\"')]", "many");
    shows("dialog:modal .refusal", "is a number from 0");
    browser.findElement(By.name("value")).clear();
    browser.findElement(By.name("value")).sendKeys("3");
    confirm();
    shows(".notice", "Done: Change");
    resize(375);
    assertNoTableIsCut();
    resize(1200);

    fill("//button[.='Filters']");
    browser.executeScript(
        """
        const field = document.querySelector("[name=since]");
        field.value = "2020-01-31T08:00";
        field.dispatchEvent(new Event("input"));
        """);
    assertTrue(holds("location.hash.endsWith('since=2020-01-31T07%3A00Z')"));
    inZone("America/New_York");
    browser.navigate().refresh();
    shows(".listing > h2", "changed since 2020-01-31T02:00 America/New_York");
    assertEquals(List.of(), errors(browser));
  }

  @Test
  void parkedWorkIsAtItsActorInTheSearchAndBehindAFilter() throws IOException {
    shop.start("done", "short");
    shop.system.actor(shop.hooks, "bank").send("done");
    Await.until("the signal is parked", SOON, () -> shop.store.parkedAfter("", 9).size() == 1);
    shop.parkSales(IntStream.range(0, 18).mapToObj(i -> "item" + i).toList());
    shop.await("done", Phase.DONE);

    open(pageOf("done"));
    shows(".workflow", "Parked work", "hook-7");
    picture("parked-at-workflow");
    fill("//button[.='Discard']");
    confirm(". Its error: ");
    shows(".notice", "Done: Discard");
    go("#overview/shop/%2Fledger:item3");
    shows(".details", "Parked work", "no price for item3");

    String id = shop.store.parkedAfter("", 9).getLast().id();
    go("#actors?search=" + URLEncoder.encode(id, StandardCharsets.UTF_8));
    shows(".parked-found", "1 parked item");

    // The first search fails after a long wait, as behind a lock.
    browser.executeScript(
        """
        const real = window.fetch;
        window.fetch = async (address, request) => {
          if (!request.body.includes("StoredByName")) return real(address, request);
          window.fetch = real;
          await new Promise((resume) => setTimeout(resume, 3000));
          return Response.json({ nodes: { shop: { type: "Failed", reason: "The table is locked" } } });
        };
        """);
    go("#actors?search=c-item");
    shows(".stored", "The table is locked");
    fill("//a[.='Show all matches of the type cart']");
    shows(".stored-actors", "/cart:c-item0");
    assertTrue(
        holds(
            "document.querySelector('.stored-actors').getBoundingClientRect().top < innerHeight / 2"));
    picture("all-matches");

    browser.findElement(By.name("find")).sendKeys("item17");
    Await.until("one item matches", SOON, () -> all(browser, ".parked").size() == 1);
    assertTrue(holds("location.hash.includes('find=item17')"));

    press("//button[.='Run now']");
    shows(".stacked", "Last failure at", "no printer");
    resize(375);
    browser.executeScript("document.querySelector('.stacked').scrollIntoView({ block: 'center' })");
    picture("phone");
    assertNoTableIsCut();
    assertEquals(List.of(), errors(browser));
  }

  @Test
  void parkedCancellationIsShownInWords() {
    ActorType<String> desks =
        ActorType.statefulFrom(
                "desk",
                String.class,
                Integer.class,
                0,
                (calls, order, ctx) -> {
                  shop.orders.cancel(ctx, order);
                  return calls + 1;
                })
            .durable();
    try (var late =
        TestSystem.create(
            "late",
            s ->
                s.withVirtualTime()
                    .toleratingCrashes()
                    .withSystem(it ->
                        it.withStore(new MemoryStore()).withTypes(shop.orders.actors(), desks)))) {
      late.actor(desks, "ada").send("never started");
      late.advanceThrough(Duration.ofDays(3));

      browser.get(Observer.open(late).address() + "#store");

      shows(".parked", "cancellation from");
      assertFalse(text(browser, ".parked").contains("isFromActor"));
    }
  }
}
