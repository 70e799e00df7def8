package dev.talma.observer;

import static dev.talma.support.Browsers.all;
import static dev.talma.support.Browsers.errors;
import static dev.talma.support.Browsers.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Supervision;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The page gives no all-clear without a look, and noise hides no evidence.
@Tag("long")
@Timeout(300)
class EvidenceBrowserTest extends OperatorDesk {
  private static final Actor<String> CRASHING =
      Actor.<String>handler(() ->
              (text, _) -> {
                throw new IllegalStateException(text);
              })
          .supervised(Supervision.resume());

  private final ActorSystem shop = ActorSystem.create("shop");
  private final CountDownLatch socket = new CountDownLatch(1);
  private final Actor<String> hanging = Actor.handler(() -> (_, _) -> socket.await());

  @AfterEach
  void closeShop() {
    socket.countDown();
    try (shop) {
      assertEquals(List.of(), errors(browser));
    }
  }

  private void open(String view) {
    browser.get(Observer.open(shop).address() + view);
  }

  private void setVisibility(String state) {
    browser.executeScript(
        """
        Object.defineProperty(document, "visibilityState", { value: arguments[0], configurable: true });
        document.dispatchEvent(new Event("visibilitychange"));
        """,
        state);
  }

  @Test
  void pageLooksAgainAfterAHiddenTabAndKeepsOrMarksItsEvidence() {
    ActorRef<String> bank = shop.spawn("bank", CRASHING);
    ActorRef<String> checkout =
        shop.spawn("checkout", Actor.handler(() -> (order, _) -> bank.send(order)));
    open("#overview");
    shows("h1", "No problem was found");
    checkout.send("negative amount");
    shows("main .facts", "1 crash");

    setVisibility("hidden");
    Await.until(
        "the agent has ended", Duration.ofMinutes(2), () -> shop.find("/" + Agent.OWN).isEmpty());
    IntStream.range(0, 3).forEach(i -> shop.spawn("sms-" + i, hanging).send("code"));
    setVisibility("visible");
    Set<String> headings = new HashSet<>();
    Await.until(
        "the page shows the stuck actors",
        SOON,
        () -> {
          headings.add(text(browser, "h1"));
          return headings.contains("3 problems need attention");
        });
    assertTrue(headings.contains("Looking at the actors…"), headings.toString());
    assertFalse(headings.contains("No problem was found"), headings.toString());
    assertTrue(text(browser, ".attention").matches("(?s).*sms-0.*sms-1.*sms-2.*"));

    go("#failures");
    shows("main", "The earlier dead letters of shop are no longer listed");
    fill("//div[@class='crashes']//span[@class='cause']");
    shows(".crashes", "/checkout handled String");
  }

  @Test
  void loopThatBlocksBeforeItsFirstMessageIsAProblemOnlyWhileAMessageWaits() {
    ActorRef<String> reader = shop.spawn("reader", (Actor<String>) (_, _) -> socket.await());
    open("#overview");
    shows(".attention", "No problem was found", "A loop that blocks outside of a message");
    reader.send("close");
    shows(".attention", "1 problem needs attention", "/reader", "its initialization code");
  }

  @Test
  void noisyActorsHideNoOtherCrashAndAnEarlyCrashSaysWhyItHasNoChain() throws IOException {
    ActorType<String> sessions = ActorType.of("session", String.class, () -> CRASHING);
    shop.spawn("bank", CRASHING).send("negative amount");
    Await.until("the bank has crashed", SOON, () -> shop.counters().crashes() == 1);
    IntStream.range(0, 150).forEach(i -> shop.actor(sessions, "s-" + i).send("expired"));
    Await.until("the sessions have crashed", SOON, () -> shop.counters().crashes() == 151);
    ActorRef<String> feed = shop.spawn("feed", CRASHING);
    IntStream.range(0, 160).forEach(_ -> feed.send("closed"));
    open("#failures");
    shows("main", "/bank", "last of 160", "52 earlier crashes are only in the log");
    picture("crashes");

    go("#actors?search=bank");
    fill("//div[@class='crashes']//span[@class='cause']");
    shows(".crashes", "negative amount", "It is unknown which messages led to this crash");
    go("#actors/shop/%2Fsession:s-nobody");
    shows(".details", "52 earlier crashes are only in the log");
  }

  @Test
  void blockedActorsDoNotPushAHotOneOutOfItsTable() {
    IntStream.range(0, 60).forEach(i -> shop.spawn("sms-" + i, hanging).send("code"));
    shop.spawn("r-7", Actor.handler(ActorsBrowserTest.Room::new));
    open("#actors");
    String busiest = ".tables .columns .card:first-child";
    shows(busiest, "/r-7", "Show 12 more");
    fill("//button[.='Show 12 more']");
    shows(busiest, "Each node lists its first 20");
    assertEquals(20, all(browser, busiest + " tbody tr").size());
  }

  @Test
  void searchFindsANameWithAPercentSign() {
    shop.actor(ActorType.of("mailer", String.class, () -> hanging), "50% off").send("mail");
    open("#actors?search=50%25+off");
    shows(".found", "1 running actor", "/mailer:50% off");
  }

  @Test
  void searchBoxStaysUsableOnAPhoneBesideTheNameOfAUser() {
    String password = "a long password";
    URI page = Observer.open(shop, o -> o.withPassword(password)).address();
    browser.executeCdpCommand("Network.enable", Map.of());
    String login = Base64.getEncoder().encodeToString(("olga:" + password).getBytes(UTF_8));
    browser.executeCdpCommand(
        "Network.setExtraHTTPHeaders",
        Map.of("headers", Map.of("Authorization", "Basic " + login)));
    browser.get(page.toString());
    resize(375);
    shows(".top", "the unverified user olga");
    assertTrue(holds("document.querySelector('input[type=search]').offsetWidth >= 150"));
    assertTrue(holds("document.documentElement.scrollWidth <= innerWidth"));
  }
}
