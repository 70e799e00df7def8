package dev.talma.observer;

import static dev.talma.support.Browsers.all;
import static dev.talma.support.Browsers.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Restart;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.Timing;
import dev.talma.postgres.FreePort;
import dev.talma.support.JavaProcess;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// An action on an actor is done, not done or unknown, and the page says what it has cost.
@Tag("long")
@Timeout(300)
class ActorOutcomesBrowserTest extends OperatorDesk {
  private final ActorSystem chat = ActorSystem.create("chat");
  private final CountDownLatch socket = new CountDownLatch(1);
  private final CompletableFuture<String> future = new CompletableFuture<>();
  private final Actor<String> hanging = Actor.handler(() -> (_, _) -> socket.await());

  @AfterEach
  void closeChat() {
    socket.countDown();
    future.complete("");
    chat.close();
  }

  private Observer open(String view) {
    Observer observer = Observer.open(chat, ObserverSettings::withControl);
    browser.get(observer.address() + view);
    return observer;
  }

  private static void send(ActorRef<String> actor, int messages) {
    IntStream.range(0, messages).forEach(i -> actor.send("code " + i));
  }

  @Test
  void killDialogStaysCurrentAndTheResultCountsTheLoss() throws IOException {
    ActorRef<String> sms = chat.spawn("sms", hanging);
    send(sms, 75);
    open("#overview/chat/%2Fsms");
    shows(".details", "code 0");
    fill("//button[.='Kill']");
    shows("dialog:modal", "would be lost: 74.", "cannot be undone");
    send(sms, 900);
    shows("dialog:modal", "would be lost: 974.");
    picture("kill");
    confirm();
    shows(".notice", "Done: Kill /sms", "/sms has ended. Dead letters: 975.");

    go("#failures");
    assertEquals(List.of(), all(browser, ".notice"), "a result stays across views");
  }

  @Test
  void stopOfAHungActorWarnsAndDoesNotClaimItsEnd() {
    send(chat.spawn("sms", hanging.supervised(Restart.always())), 51);
    open("#overview/chat/%2Fsms");
    shows(".details", "code 0");
    fill("//button[.='Stop']");
    confirm("cannot be undone", "try Interrupt first");
    shows(".notice", "Under way: Stop /sms", "has not ended yet", "Waiting messages: 50.");
    shows(".details", "stopping");
    shows(".attention", "/sms has been in one message");
    shows("main .facts", "1 busy");

    press("//button[.='Stop']");
    shows(".notices", "Not done", "already stopping");
    fill("//button[.='Interrupt']");
    confirm("would be lost: 50.");
    shows(".notices", "Done: Stop", "Done: Interrupt", "/sms has ended. Dead letters: 51.");
    shows(".trouble.over", "Over: /sms was stuck");
    assertFalse(text(browser, ".trouble.over").contains("messages wait"));
    go("#failures");
    shows("main", "50 because the actor stopped before it handled the message");
  }

  @Test
  void interruptThatTheCodeIgnoresIsNotDone() {
    send(chat.spawn("sms", Actor.<String>handler(() -> (_, _) -> future.join())), 1);
    open("#overview/chat/%2Fsms");
    shows(".details", "code 0");
    press("//button[.='Interrupt']");
    shows(".notice", "Under way: Interrupt", "still in that code");
    future.complete("");
    shows(".notice", "Done: Interrupt", "has left that code", "Dead letters: 0.");
  }

  @Test
  void actorThatHangsInItsInitializationCodeIsStuckAndAnInterruptFreesIt() {
    var starts = new AtomicInteger();
    var handled = new AtomicInteger();
    Handler<String> gateway =
        new Handler<>() {
          @Override
          public void init(Context<String> ctx) throws InterruptedException {
            if (starts.getAndIncrement() == 0) {
              socket.await();
            }
          }

          @Override
          public void handle(String code, Context<String> ctx) {
            handled.incrementAndGet();
          }
        };
    send(chat.spawn("sms", Actor.handler(() -> gateway).supervised(Restart.always())), 300);
    open("#overview/chat/%2Fsms");
    shows(".attention", "/sms has been in its initialization code", "300 messages wait");
    shows("main .facts", "1 busy");
    fill("//button[.='Interrupt']");
    confirm("only its initialization code", "Waiting messages: 300.");
    shows(".notice", "Done: Interrupt", "has kept its waiting messages");
    Await.until("all messages are handled", SOON, () -> handled.get() == 300);
  }

  @Test
  void keyboardReachesTheDrawerAtOnceAndConfirmsNoKillByAccident() {
    send(chat.spawn("sms", hanging), 1);
    open("#actors");
    fill("//tr[@data-path='/sms']//a");
    shows(".details", "code 0");
    assertTrue(holds("document.activeElement.matches('.details h2')"));

    fill("//button[.='Kill']");
    shows("dialog:modal", "cannot be undone");

    assertEquals("Close", browser.switchTo().activeElement().getText());

    confirm();
    shows(".details", "No actor runs at this path now");
    assertTrue(holds("document.activeElement.matches('.details h2')"));
  }

  @Test
  void stopOfAParentNamesItsChildAndCountsTheChildsLoss() {
    Actor<String> parent =
        (mailbox, ctx) -> {
          send(ctx.spawn("sms", hanging.stopTimeout(Duration.ofMillis(1))), 20);
          mailbox.forEach(_ -> {});
        };
    chat.spawn("gateway", parent);
    open("#overview/chat/%2Fgateway");
    shows(".details", "1 child");
    fill("//button[.='Stop']");
    confirm("may lose their messages: /gateway/sms (19 waiting).");
    shows(".notice", "Done: Stop /gateway", "/gateway/sms has ended. Dead letters: 20.");
  }

  @Test
  void lostReplyIsUnknownAndThePageShowsTheCurrentState() {
    send(chat.spawn("sms", hanging), 3);
    open("#overview/chat/%2Fsms");
    shows(".details", "code 0");
    loseNextReply();
    press("//button[.='Kill']");
    shows(".notice", "Unknown whether this was done: Kill /sms");
    shows(".details", "No actor runs at this path now");
  }

  @Test
  void changeThatTheBrowserSendsAgainGetsItsFirstReply() {
    send(chat.spawn("sms", hanging), 1);
    URI page = open("").address();
    String kill = "{\"type\":\"Stop\",\"path\":\"/sms\",\"kill\":true}";
    assertTrue(Http.ask(page, kill, "Talma-Change: 1").contains("\"Done\""));
    Await.until("the actor has ended", SOON, () -> chat.find("/sms").isEmpty());
    assertTrue(Http.ask(page, kill, "Talma-Change: 1").contains("\"Done\""));
    assertTrue(Http.ask(page, kill, "Talma-Change: 2").contains("There is no actor"));
  }

  @Test
  void pageWithoutControlSaysHowToGetTheButtons() {
    send(chat.spawn("sms", hanging), 1);
    browser.get(Observer.open(chat).address() + "#overview/chat/%2Fsms");
    shows(".details", "This page only looks", "withControl()");
    shows(".advice", "a page that has withControl()");
  }

  @Test
  void tabOfAFormerStartIsSentToTheLogAndNotToALogin() throws IOException {
    int port = FreePort.find();
    try (Observer first = Observer.open(chat, o -> o.withPort(port))) {
      browser.get(first.address().toString());
      shows("main", "Messages per second");
    }
    try (var _ = Observer.open(chat, o -> o.withPort(port))) {
      shows(".offline", "Open the whole address that the log shows");
    }
  }

  /// A node in a process of its own, whose actor `/sms` hangs. Ends when its standard input ends.
  static final class HungNode {
    private HungNode() {}

    static void main(String[] seed) throws IOException {
      try (var node = Cluster.join(c -> c.withNode("c").withSeeds(seed).withTiming(Timing.wan()))) {
        send(node.spawn("sms", Actor.handler(() -> (_, _) -> new CountDownLatch(1).await())), 52);
        int _ = System.in.read();
      }
    }
  }

  private static void signal(String name, Process process) throws Exception {
    assertEquals(
        0, new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().waitFor());
  }

  @Test
  void killOnAPausedNodeIsUnknownAndItsDialogIsDisabledMeanwhile() throws Exception {
    try (var node = Cluster.join(c -> c.withNode("a").withTiming(Timing.wan()))) {
      Process other =
          JavaProcess.start(
              HungNode.class, ProcessBuilder.Redirect.INHERIT, node.address().toString());
      try {
        assertTrue(node.awaitMembers(2, SOON));
        browser.get(
            Observer.open(node, ObserverSettings::withControl).address() + "#overview/c/%2Fsms");
        shows(".details", "code 0");
        fill("//button[.='Kill']");
        signal("STOP", other);
        shows("dialog:modal", "These figures are old, because c has not renewed them");
        assertTrue(holds("document.querySelector('dialog [type=submit]').disabled"));
        signal("CONT", other);
        Await.until("the node answers", SOON, () -> all(browser, "dialog .caution").isEmpty());

        signal("STOP", other);
        confirm("would be lost: 51.");
        shows(".notice", "Unknown whether this was done: Kill /sms on c", "No answer within 4 s");
        signal("CONT", other);
        shows(".details", "No actor runs at this path now");
      } finally {
        assertTrue(other.destroyForcibly().waitFor(SOON));
      }
    }
  }
}
