package dev.talma.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.cluster.Cluster;
import dev.talma.durable.Retries;
import dev.talma.otp.ChildSpec;
import dev.talma.otp.Strategy;
import dev.talma.otp.Supervisor;
import dev.talma.support.Browsers;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.workflow.Retry;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/// An operator logs in to one of two nodes on PostgreSQL, and repairs the work of the other node.
@Tag("long")
@Timeout(300)
class GuardedClusterBrowserTest {
  private static final Duration SOON = Duration.ofSeconds(40);

  record Approved(String by) {}

  private final ChromeDriver browser = Browsers.browser();
  private final CountDownLatch socket = new CountDownLatch(1);
  private volatile boolean isDown = true;

  private final WorkflowType<String, String> loans =
      WorkflowType.resilient(
              "loan",
              String.class,
              String.class,
              (_, flow) -> {
                flow.run("score", _ -> callService(), Retry.upTo(1).thenWaitForHelp());
                return flow.receive(Approved.class).by();
              })
          .withMessages(Approved.class)
          .withOperatorMessages(Approved.class);

  private final ActorType<String> mails =
      ActorType.stateful("mail", String.class, Integer.class, () -> 0, this::mail)
          .durable()
          .withRetries(new Retries(1, Backoff.standard()));

  private int mail(int sent, String command, Context<String> ctx) throws Exception {
    switch (command) {
      case "write" -> ctx.remind("send", Duration.ZERO, "send");
      case "hang" -> socket.await();
      default -> callService();
    }
    return sent + 1;
  }

  private void callService() throws IOException {
    if (isDown) {
      throw new IOException("The service is down");
    }
  }

  private ConfigurableApplicationContext start(String node, PGSimpleDataSource database) {
    return new SpringApplicationBuilder(GuardedObserverTest.Mvc.class)
        .initializers(it -> {
          it.getBeanFactory().registerSingleton("dataSource", database);
          it.getBeanFactory().registerSingleton("loans", loans);
          it.getBeanFactory().registerSingleton("mails", mails);
        })
        .properties(
            "spring.main.web-application-type=servlet",
            "server.address=127.0.0.1",
            "server.port=0",
            "server.shutdown=immediate",
            "talma.cluster.engine=postgres",
            "talma.cluster.lease=15s",
            "talma.cluster.node=" + node,
            "talma.observer.path=/admin/talma",
            "talma.observer.control=true")
        .run();
  }

  @AfterEach
  void closeBrowser() {
    browser.quit();
  }

  @Test
  void operatorRepairsTheWorkOfTheOtherNode() throws SQLException, InterruptedException {
    PGSimpleDataSource database = TestPostgres.newDatabase("select 1");
    try (var north = start("north", database);
        var second = start("south", database)) {
      Cluster south = second.getBean(Cluster.class);
      try {
        assertTrue(south.awaitMembers(2, SOON));
        String loan = nameOn(south, loans.actors());
        String mail = nameOn(south, mails);
        var application = loans.on(south, loan).start("ada");
        south.actor(mails, mail).send("write");
        Await.until("the mail is parked", SOON, () -> south.parkedWork().count() == 1);
        Await.until("the loan is stuck", SOON, () -> application.status().phase() == Phase.STUCK);
        isDown = false;

        logIn(north);
        retriesAndApproves(loan);
        assertEquals("grace", application.result(SOON));
        discardsParkedWork(mail);
        killsDurableActor(south.actor(mails, mail), mail);
        killsChildOfSupervisor(south);
      } finally {
        socket.countDown();
      }
    }
  }

  private static String nameOn(Cluster node, ActorType<?> type) {
    return Await.value(
            "the node has names",
            SOON,
            () ->
                IntStream.range(0, 100)
                    .mapToObj(it -> "n" + it)
                    .filter(it ->
                        node.owner(type, it)
                            .filter(owner -> owner.id().equals(node.id()))
                            .isPresent())
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  private void logIn(ConfigurableApplicationContext app) {
    browser.get(
        app.getEnvironment()
            .resolvePlaceholders("http://127.0.0.1:${local.server.port}/admin/talma"));
    browser.findElement(By.name("username")).sendKeys("operator");
    browser.findElement(By.name("password")).sendKeys("secret\n");
    shows("nav", "Cluster");
  }

  private void retriesAndApproves(String loan) {
    go("#workflows");
    click("//button[.='Retry 1']");
    confirm("This changes up to 1 workflow.");
    shows(".notice", "1 done, 0 not done.");
    go("#workflows/north/%2Floan:" + loan);
    shows(".head", "waiting");
    click("//button[.='Send signal']");
    WebElement json = browser.findElement(By.name("json"));
    json.sendKeys("{\"by\":null}");
    confirm();
    shows("dialog .refusal", "needs a value in the field by");
    json.sendKeys(Keys.chord(Keys.CONTROL, "a"), "{\"by\":\"grace\"}");
    confirm();
    shows(".notice", "Done: Send Approved");
  }

  private void discardsParkedWork(String mail) {
    go("#store");
    click("//button[.='Discard']");
    confirm("reminder \"send\" for /mail:" + mail, "The service is down", "cannot be undone");
    shows(".action", "the reminder \"send\" of mail:" + mail, "operator at the observer");
  }

  private void killsDurableActor(ActorRef<String> actor, String mail) {
    List.of("hang", "send", "send").forEach(actor::send);
    go("#actors/north/%2Fmail:" + mail);
    shows(".details", "hang", "south");
    click("//button[.='Kill']");
    shows(
        "dialog:modal",
        "on south",
        "would be lost: 2.",
        "Stored messages and reminders come again");
    actor.send("send");
    confirm("would be lost: 3.", "has its stored state");
    shows(".notice", "Done: Kill", "Dead letters: 4.");
    go("#actors?search=mail:" + mail);
    shows(".stored", "1 stored actor", "/mail:" + mail);
  }

  private void killsChildOfSupervisor(Cluster node) {
    var starts = new AtomicInteger();
    Actor<String> gateway =
        Actor.handler(() ->
            new Handler<>() {
              @Override
              public void init(Context<String> ctx) {
                if (starts.incrementAndGet() == 1) {
                  List.of("first", "second").forEach(ctx.self()::send);
                }
              }

              @Override
              public void handle(String code, Context<String> ctx) throws InterruptedException {
                socket.await();
              }
            });
    var _ =
        Supervisor.start(
            node,
            "tree",
            Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(ChildSpec.actor("sms", gateway)));
    go("#actors/south/%2Ftree%2Fsms");
    shows(".details", "first");
    click("//button[.='Kill']");
    confirm("Kill /tree/sms on south", "would be lost: 1.", "as an OTP supervisor may do");
    shows(".notice", "Done: Kill", "Dead letters: 2.");
    Await.until("the supervisor has started its child again", SOON, () -> starts.get() == 2);
  }

  private void go(String link) {
    browser.executeScript("location.hash = arguments[0]", link);
  }

  private void click(String button) {
    Await.until(
        button + " is there", SOON, () -> !browser.findElements(By.xpath(button)).isEmpty());
    browser.findElement(By.xpath(button)).click();
  }

  private void confirm(String... parts) {
    shows("dialog:modal", parts);
    click("//dialog//button[@type='submit']");
  }

  private void shows(String selector, String... parts) {
    Await.untilPasses(
        SOON,
        () -> {
          String shown = Browsers.text(browser, selector);
          for (String part : parts) {
            assertTrue(shown.contains(part), part + " is not in:\n" + shown);
          }
        });
  }
}
