package dev.talma.observer;

import static dev.talma.support.Browsers.all;
import static dev.talma.support.Browsers.browser;
import static dev.talma.support.Browsers.errors;
import static dev.talma.support.Browsers.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.chrome.ChromeDriver;

/// Opens the page of a cluster with 100,000 actors in a real browser. The cluster has three faults,
/// one on each node.
@Tag("long")
class BrowserTest {
  private static final int ACTORS = 100_000;

  /// How long a programmer may need to see what is wrong.
  private static final Duration SOON = Duration.ofMinutes(2);

  /// How long an actor with too much work needs for a message, in nanoseconds.
  private static final long SLOW = Duration.ofMillis(4).toNanos();

  /// This name becomes code if the page does not escape it.
  private static final String NAME = "<img src=x onerror=\"document.title='harmed'\">";

  record Work() implements Request<Work, Integer> {}

  private static final ActorType<Work> LEFT =
      ActorType.of("left", Work.class, () -> asking("right"));
  private static final ActorType<Work> RIGHT =
      ActorType.of("right", Work.class, () -> asking("left"));

  /// Answers a request only after the other actor has answered one.
  private static Actor<Work> asking(String other) {
    return Actor.handler(() ->
        (work, ctx) ->
            ctx.reply(
                work, ctx.system().actor(other.equals("left") ? LEFT : RIGHT, "x").ask(work)));
  }

  @Test
  @Timeout(300)
  void pageOfLargeClusterShowsWhatIsWrong() {
    ChromeDriver browser = browser();
    CountDownLatch bank = new CountDownLatch(1);
    try (var cluster = DevelopmentCluster.start(3, LEFT, RIGHT)) {
      for (Cluster node : cluster.nodes()) {
        for (int i = 0; i < ACTORS / 3 + 1; i++) {
          node.spawn("lamp " + i, Actor.<Work>handler(() -> (_, _) -> {}));
        }
      }
      cluster
          .node(0)
          .spawn(NAME, Actor.<Work>handler(() -> (_, _) -> bank.await()))
          .send(new Work());
      ActorRef<Work> flooded =
          cluster
              .node(1)
              .spawn("reports", Actor.<Work>handler(() -> (_, _) -> LockSupport.parkNanos(SLOW)));
      for (int i = 0; i < 50_000; i++) {
        flooded.send(new Work());
      }
      browser.get(Observer.open(cluster.node(0)).address().toString());
      showsFaults(browser, cluster.node(2).actor(LEFT, "x"));
      showsDetails(browser);
      showsTree(browser);
      assertEquals("node-1 · Talma", browser.getTitle());
      assertEquals(List.of(), errors(browser));
      bank.countDown();
      flooded.kill(); // otherwise its node waits for it
    } finally {
      bank.countDown();
      browser.quit();
    }
  }

  /// Begins with a character that turns the text after it from right to left.
  private static final String REVERSED = "\u202Ereversed";

  @Test
  @Timeout(300)
  void pageNeverSaysThatStuckSystemKeepsUp() {
    ChromeDriver browser = browser();
    CountDownLatch bank = new CountDownLatch(1);
    try (var system = ActorSystem.create("shop")) {
      system.spawn(REVERSED, Actor.<Work>handler(() -> (_, _) -> bank.await())).send(new Work());
      browser.get(Observer.open(system).address().toString());
      Set<String> headings = new LinkedHashSet<>();
      Await.until(
          "the page shows the stuck actor",
          SOON,
          () -> {
            headings.add(text(browser, "h1"));
            return headings.contains("1 problem needs attention");
          });
      assertFalse(headings.contains("No problem was found"), headings.toString());
      Object isBehindName =
          browser.executeScript(
              """
              const name = document.querySelector(".trouble a");
              const rest = document.createRange();
              rest.selectNode(name.nextSibling);
              return rest.getBoundingClientRect().left >= name.getBoundingClientRect().right - 1;
              """);
      assertEquals(true, isBehindName);
      assertEquals(List.of(), errors(browser));
      bank.countDown(); // otherwise the system waits for the actor
    } finally {
      bank.countDown();
      browser.quit();
    }
  }

  private static void showsFaults(ChromeDriver browser, ActorRef<Work> left) {
    Await.untilPasses(
        SOON,
        () -> {
          var _ = left.askAsync(new Work()); // fails, because the asked actors wait for each other
          String page = text(browser, "main");
          assertTrue(page.contains(NAME + " has been in one message for"), page);
          assertTrue(page.contains("/reports has "), page);
          assertTrue(page.contains("2 actors wait for each other's replies"), page);
        });
  }

  private static void showsDetails(ChromeDriver browser) {
    browser.findElement(By.partialLinkText("<img")).click();
    Await.untilPasses(
        SOON,
        () -> {
          String details = text(browser, ".details");
          assertTrue(details.contains("Work[]"), details);
          assertTrue(details.contains("BrowserTest"), details);
        });
    browser.findElement(By.tagName("body")).sendKeys(Keys.ESCAPE);
    Await.until("the details are closed", SOON, () -> all(browser, ".details").isEmpty());
  }

  private static void showsTree(ChromeDriver browser) {
    browser.findElement(By.linkText("Actors")).click();
    Await.until("the nodes are shown", SOON, () -> all(browser, "tr[data-path]").size() == 3);
    browser.findElement(By.cssSelector("tr[data-path] button")).click();
    Await.until(
        "the first 100 actors are shown", SOON, () -> all(browser, "tr[data-path]").size() == 103);
    browser.findElement(By.cssSelector("button.plain:not(.theme)")).click();
    Await.until(
        "100 more actors are shown", SOON, () -> all(browser, "tr[data-path]").size() == 203);
    browser.findElement(By.tagName("body")).sendKeys("/");
    browser.switchTo().activeElement().sendKeys("LAMP 4711");
    Await.until(
        "the search has found an actor on each node",
        SOON,
        () -> text(browser, "main").contains("3 running actors with “LAMP 4711” in the path"));
  }
}
