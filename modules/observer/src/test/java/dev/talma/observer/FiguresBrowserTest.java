package dev.talma.observer;

import static dev.talma.support.Browsers.all;
import static dev.talma.support.Browsers.errors;
import static dev.talma.support.Browsers.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Supervision;
import dev.talma.durable.Store;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.workflow.Retry;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Each figure of the page is exact, or says that it is a lower bound, old or unknown.
@Tag("long")
@Timeout(300)
class FiguresBrowserTest extends OperatorDesk {
  private static final Actor<String> IDLE = Actor.handler(() -> (_, _) -> {});

  private static final Actor<String> CRASHING =
      Actor.<String>handler(() ->
              (text, _) -> {
                throw new IllegalStateException(text);
              })
          .supervised(Supervision.resume());

  private final WorkflowType<String, String> orders =
      WorkflowType.resilient(
          "order",
          String.class,
          String.class,
          (item, flow) -> {
            flow.run(
                "ship",
                _ -> {
                  throw new IOException("no road");
                },
                Retry.upTo(1).thenWaitForHelp());
            return item;
          });

  private final CountDownLatch end = new CountDownLatch(1);
  private volatile CountDownLatch storePause = new CountDownLatch(0);

  private final ActorSystem shop =
      ActorSystem.create(
          "shop", s -> s.withStore(pausable(new MemoryStore())).withTypes(orders.actors()));

  /// {@return a store that the page cannot read during a pause}
  private Store pausable(Store store) {
    return (Store)
        Proxy.newProxyInstance(
            Store.class.getClassLoader(),
            new Class<?>[] {Store.class},
            (_, method, arguments) -> {
              if (Thread.currentThread().getName().matches("talma-observer-(store|\\d+)")) {
                storePause.await();
              }
              try {
                return method.invoke(store, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  @AfterEach
  void closeShop() {
    end.countDown();
    storePause.countDown();
    shop.close();
  }

  private Observer open(String view) {
    Observer observer = Observer.open(shop, ObserverSettings::withControl);
    browser.get(observer.address() + view);
    return observer;
  }

  private void startStuck(String... names) {
    for (String name : names) {
      var order = orders.on(shop, name).start("tea");
      Await.until(name + " is stuck", SOON, () -> order.status().phase() == Phase.STUCK);
    }
  }

  private boolean isOnTop(String selector) {
    return holds(
        "(it => it.contains(document.elementFromPoint(innerWidth / 2, it.getBoundingClientRect().top + 5)))(document.querySelector('%s'))"
            .formatted(selector));
  }

  @Test
  void noticeStaysInViewAndActionsAreDisabledAfterTheProgramHasEnded() throws IOException {
    startStuck("A-1");
    shop.spawn("cart", IDLE);
    Observer observer = open("#overview/shop/%2Fcart");
    resize(420);
    shows(".attention", "Retry 1");
    shows(".details", "Kill");
    browser.executeScript("scrollTo(0, 100)");
    observer.close();

    shows(".offline", "The program does not answer", "These figures are from", " ago.");
    assertTrue(isOnTop(".offline"), "the drawer covers the notice");
    assertTrue(
        holds(
            "[...document.querySelectorAll(':is(main, .details) button')].every(it => it.matches(':disabled'))"));
    assertTrue(holds("getComputedStyle(document.querySelector('main > .figures')).opacity < 1"));
    picture("ended");
    go("#actors?search=cart");
    shows(".found", "Unknown, because the program does not answer");
  }

  @Test
  void largeMailboxHasItsExactSizeAndGrows() {
    ActorRef<String> reports =
        shop.spawn("reports", Actor.<String>handler(() -> (_, _) -> end.await()));
    IntStream.range(0, 300_001).forEach(_ -> reports.send("sale"));
    open("#overview");
    shows(".columns .card:last-child", "300,000");
    shows(".measure:nth-child(2)", "300,000");
    Await.until(
        "the page shows a growth",
        SOON,
        () -> {
          reports.send("sale");
          return text(browser, ".columns .card:last-child").matches("(?s).*\\+[\\d,]+/s.*");
        });
    go("#overview/shop/%2Freports");
    shows(".details", "At least");
    reports.kill();
  }

  @Test
  void countOfCrashesBeforeTheOpeningIsALowerBound() {
    ActorRef<String> feed = shop.spawn("feed", CRASHING);
    IntStream.range(0, 60).forEach(_ -> feed.send("closed"));
    Await.until("all have crashed", SOON, () -> shop.counters().crashes() == 60);
    open("#overview");
    shows(".attention", "/feed has crashed at least ");
  }

  @Test
  void nodeWithoutAnAnswerIsUnknownAndNotZero() throws IOException {
    ObservedNodes nodes =
        new ObservedNodes() {
          @Override
          public Reach reach() {
            return new Reach(Map.of(), Map.of("plain", NO_OBSERVER, "bare", NO_OBSERVER));
          }

          @Override
          public Optional<Reply.Neighbours> neighbours() {
            return Optional.empty();
          }
        };
    try (var server = WebServer.start(new ObserverPage(nodes, ""), ObserverSettings.defaults())) {
      browser.get(server.address().toString());
      Map.of(
              "#overview", "their crashes are unknown",
              "#actors", "No data from bare, plain",
              "#actors?search=cart", "It is unknown which actors run",
              "#failures", "Unknown.",
              "#workflows", "Unknown, because no node with a store answers")
          .forEach((view, words) -> {
            go(view);
            shows("main", words);
            String page = text(browser, "main");
            assertFalse(page.matches("(?s).*(\\b0 |No message|No actor).*"), page);
          });
    }
  }

  @Test
  void nodeWithoutAnAnswerHasNoDataInTheTables() {
    shop.spawn("cart", IDLE);
    browser.executeCdpCommand(
        "Page.addScriptToEvaluateOnNewDocument",
        Map.of(
            "source",
            """
            const read = Response.prototype.json;
            Response.prototype.json = async function () {
              const replies = await read.call(this);
              if (replies.nodes.shop?.type === "Pulse") replies.nodes.old = { type: "Failed", reason: "No answer within 4 s" };
              return replies;
            };
            """));
    open("#actors");
    shows(".tables", "No data from old", "Actors, at least");
    shows(".tables tbody tr", "no data");

    String scope = "On the nodes that have answered, no ";
    shows(".tables", scope + "collection");
    go("#overview");
    shows("main", scope + "message waits");
    go("#failures");
    shows("main", scope + "actor has crashed", scope + "message has become a dead letter");
  }

  @Test
  void reasonOfADeadLetterSaysNothingOfTheTimeOfItsSend() {
    ActorRef<String> feed = shop.spawn("feed", CRASHING);
    feed.kill();
    Await.until("the actor has ended", SOON, () -> feed.exitReason().isPresent());
    feed.send("late");
    open("#failures");
    shows("main", "1 because no running actor could take the message");
  }

  @Test
  void searchFindsEachPartOfAWorkflowsName() {
    startStuck("ann/lamp", "bob/lamp", "lampert/fan");
    open("#actors?search=lamp");
    shows(".lookup", "3 stored workflows with “lamp”", "Upper and lower case differ");
  }

  @Test
  void searchSaysWhereItsListEndsAndLeadsToCrashes() {
    IntStream.range(0, 1_000).forEach(i -> shop.spawn("lamp " + i, IDLE));
    shop.spawn("broken lamp", CRASHING.supervised(Supervision.stop())).send("no bulb");
    open("#actors?search=lamp");
    shows(".found", "1,000 running actors", "The list has the first 200.");
    shows(".crashes", "/broken lamp", "no bulb");
  }

  @Test
  void workflowAndSummaryStayAndAreMarkedWhileTheStoreIsPaused() {
    startStuck("A-1");
    open("#workflows");
    shows(".summary", "Retry 1");
    storePause = new CountDownLatch(1);
    shows(".card:has(.summary) .age", "These figures are from");
    assertTrue(holds("document.querySelector('.summary button').matches(':disabled')"));
    storePause.countDown();
    Await.until("the summary is live", SOON, () -> all(browser, ".age").isEmpty());

    go("#workflows/shop/%2Forder:A-1");
    shows(".workflow", "stuck", "Retry now");
    storePause = new CountDownLatch(1);
    shows(".workflow", "The store does not answer. These figures are from", "stuck");
    assertTrue(
        holds(
            "[...document.querySelectorAll('.workflow button')].every(it => it.matches(':disabled'))"));
    go("#workflows/shop/%2Forder:nobody");
    shows(".details", "It is unknown whether the store has");
    storePause.countDown();
    shows(".details", "the store has no actor or workflow with this name");
  }

  @Test
  void openCrashHoldsStill() {
    ActorRef<String> feed = shop.spawn("feed", CRASHING);
    open("#failures");
    shows("main", "No actor has crashed");
    for (String view : List.of("#failures", "#overview/shop/%2Ffeed")) {
      go(view);
      feed.send("opened in " + view);
      fill("//div[@class='crashes']//span[contains(., 'opened in " + view + "')]");
      IntStream.range(0, 150).forEach(_ -> feed.send("later"));
      awaitPulses();
      shows(
          ".crashes details:first-of-type[open]", "opened in " + view, "FiguresBrowserTest.java:");
      assertTrue(
          holds(
              "(it => it.scrollWidth <= it.clientWidth)(document.querySelector('[open] .stack'))"),
          "a line of the stack is cut");
      fill("//div[@class='crashes']/details[@open]//span[@class='cause']");
      shows(".crashes details", "later");
    }
  }

  @Test
  void addressThatIsCutInsideOfAnEscapeShowsItsViewAndAMessage() {
    open("#actors/shop/%2Forders%2");
    shows("main", "The address is cut off", "Busiest actors");
    assertEquals(List.of(), errors(browser));
  }

  @Test
  void workflowsWithoutAStoreAreASentence() {
    try (var plain = ActorSystem.create("plain")) {
      browser.get(Observer.open(plain).address() + "#workflows");
      shows("main", "This program has no store");
      assertFalse(text(browser, "main").contains("Asking"));
    }
  }

  @Test
  void clockHasTwoDigitsForAChartAndANameStaysWhole() {
    shop.spawn("reports", Actor.<Object>handler(() -> (_, _) -> end.await()))
        .send(new IllegalStateException());
    open("#overview");
    resize(420);
    shows(".columns", "IllegalStateException");
    assertEquals(
        "04:00",
        browser.executeAsyncScript(
            "import('./parts.js').then(({ clock }) => arguments[0](clock(new Date(2027, 0, 1, 4)).slice(0, 5)))"));
    assertTrue(
        holds(
            "(range => (range.selectNodeContents(document.querySelector('.columns td:nth-child(3)')), range.getClientRects().length === 1))(document.createRange())"));
  }
}
