package dev.talma.observer;

import static dev.talma.support.Browsers.all;
import static dev.talma.support.Browsers.errors;
import static dev.talma.support.Browsers.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.cron.Cron;
import dev.talma.durable.Retries;
import dev.talma.store.Stores;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/// An operator finds stored actors, reads their reminders, and handles their parked work.
@Tag("long")
@Timeout(300)
class StoreBrowserTest extends OperatorDesk {
  record Sale(String item) {}

  private static final ActorType<Sale> LEDGERS =
      ActorType.stateful(
              "ledger",
              Sale.class,
              Integer.class,
              () -> 0,
              (_, _, _) -> {
                throw new IllegalStateException("no price");
              })
          .durable()
          .withRetries(new Retries(1, Backoff.standard()));

  private static final ActorType<String> USERS =
      ActorType.stateful("user", String.class, String.class, () -> "", StoreBrowserTest::handle)
          .durable();

  private static String handle(String state, String command, Context<String> ctx) {
    if (command.equals("subscribe")) {
      ctx.remindEvery("nag", Duration.ofMinutes(150), "nag");
      ctx.remindOn("invoice", Cron.of("0 9 1 1 *", ZoneId.of("Europe/Berlin")), "invoice");
    } else if (command.startsWith("buy ")) {
      ctx.system()
          .actor(LEDGERS, command.substring(4))
          .send(new Sale("tea from " + ctx.self().path()));
    }
    return command;
  }

  @TempDir static Path folder;

  private final Path file = folder.resolve(UUID.randomUUID() + ".db");
  private ActorSystem shop = startShop();

  private ActorSystem startShop() {
    return ActorSystem.create(
        "shop", s -> s.withStore(Stores.sqlite(file)).withTypes(USERS, LEDGERS));
  }

  @AfterEach
  void closeShop() {
    shop.close();
    assertEquals(List.of(), errors(browser));
  }

  private void open(String view) {
    browser.get(Observer.open(shop, ObserverSettings::withControl).address() + view);
  }

  @Test
  void searchFindsAnActorThatDoesNotRunAndTheAddressKeepsThePage() throws IOException {
    IntStream.range(0, 600).forEach(i -> shop.actor(USERS, "user" + i).send("hello"));
    shop.close();
    shop = startShop();
    open("#actors?search=user:user55");
    shows(".stored", "At least 10 stored actors", "/user:user55", "/user:user550");
    shows(".found", "0 running actors");
    picture("search");
    go("#actors?search=user555");
    shows(".stored", "1 stored actor whose", "/user:user555");

    go("#actors?search=user5");
    fill("//a[.='Show all matches of the type user']");
    shows("main", "/user:user5\t", "/user:user520");
    fill("//button[.='Next →']");
    shows("main", "/user:user521");
    browser.navigate().refresh();
    shows("main", "/user:user521", "← Back");
    assertFalse(text(browser, "main").contains("/user:user520"));
    browser.findElement(By.name("prefix")).sendKeys("x");
    shows("main", "No stored actor of the type user has a name that begins with “user5x”");
  }

  @Test
  void remindersHaveTheirExactPeriodTheirScheduleAndADate() {
    shop.actor(USERS, "ada").send("subscribe");
    open("#store");
    resize(420);
    for (String view : List.of("#store", "#store/shop/%2Fuser:ada")) {
      go(view);
      String part = view.equals("#store") ? "main" : ".details";
      shows(part, "2 h 30 min", "0 9 1 1 *", "Europe/Berlin");
      assertFalse(text(browser, part).contains("on schedule"));
      assertTrue(text(browser, part + " .date").matches("\\d{4}-\\d\\d-\\d\\d .*"));
    }
  }

  @Test
  void dialogAndRecordNameTheParkedMessageAndTheRecordContinues() throws IOException {
    IntStream.range(0, 30).forEach(i -> shop.actor(USERS, "u" + i).send("buy l" + i));
    Await.until("the sales are parked", SOON, () -> shop.parkedWork().count() == 30);
    open("#store");
    fill("//button[.='Show more']");
    Await.until("all are listed", SOON, () -> all(browser, ".parked").size() == 30);
    browser.executeScript(
        "document.querySelector(\"a[title='/user:u7']\").scrollIntoView({ block: 'center' })");
    fill("//article[.//a[@title='/user:u7']]//button[.='Discard']");
    shows("dialog:modal", "tea from /user:u7");
    picture("discard");
    confirm("message from /user:u7 for /ledger:l7", "cannot be undone");
    shows(".action", "the message Sale from user:u7 to ledger:l7");
    assertFalse(text(browser, ".action").contains("tea"), "the record has no contents");

    browser.executeScript("scrollTo(0, 0)");
    press("//button[.='Retry all 29']");
    shows(".notice", "29 done, 0 not done.");
    Await.until("the record is cut", SOON, () -> all(browser, ".action").size() == 25);
    fill("//div[contains(@class, 'notice')]/button[.='Close']");
    fill("//section[.//li[@class='action']]/button[.='Show more']");
    shows(".timeline", "discard the parked work", "/ledger:l7");
  }
}
