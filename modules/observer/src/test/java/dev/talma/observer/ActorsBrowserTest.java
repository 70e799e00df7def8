package dev.talma.observer;

import static dev.talma.support.Browsers.errors;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Restart;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// An operator on call reads the three tables, and frees a hung actor.
@Tag("long")
@Timeout(300)
class ActorsBrowserTest extends OperatorDesk {
  private final ActorSystem chat = ActorSystem.create("chat");
  private final CountDownLatch socket = new CountDownLatch(1);

  @AfterEach
  void closeChat() {
    socket.countDown();
    try (chat) {
      assertEquals(List.of(), errors(browser));
    }
  }

  private void open(String view) {
    browser.get(Observer.open(chat, ObserverSettings::withControl).address() + view);
  }

  static final class Room implements Handler<String> {
    private final List<String> history = new ArrayList<>();

    @Override
    public void init(Context<String> ctx) {
      ctx.timers().startAtFixedRate("pin", "pinned", Duration.ofMillis(50));
    }

    @Override
    public void handle(String line, Context<String> ctx) {
      history.add(line);
    }
  }

  @Test
  void tablesNameTheLeaksAndTheBusyActor() throws IOException {
    var sessions =
        ActorType.stateful("session", String.class, Integer.class, () -> 0, (n, _, _) -> n + 1);
    chat.actor(ActorType.of("room", String.class, () -> Actor.handler(Room::new)), "r-42")
        .send("hi");
    chat.spawn("hot", Actor.<String>handler(() -> (_, _) -> socket.await())).send("find");
    chat.actor(sessions, "first").send("hi");
    open("#actors");
    shows(".tables", "session", "ActorsBrowserTest.Room", "Since this page was opened");
    IntStream.range(0, 1_500).forEach(i -> chat.actor(sessions, "s-" + i).send("hi"));

    shows(".tables tbody tr", "session", "1,501", "+1,500");
    shows(".tables .columns .card:first-child tbody tr", "/hot", "100 %");
    shows(
        ".tables .columns .card:last-child",
        "/room:r-42",
        "history",
        "/s",
        "a loop's local variables");
    picture("actors");
    resize(420);
    assertTrue(holds("document.documentElement.scrollWidth <= innerWidth"));
  }

  @Test
  void dialogsSayWhatIsLostAndAnInterruptLosesNoWaitingMessage() {
    List<String> sent = new CopyOnWriteArrayList<>();
    Handler<String> gateway =
        (code, _) -> {
          if (code.equals("code 0")) {
            socket.await();
          }
          sent.add(code);
        };
    ActorRef<String> sms =
        chat.spawn("sms", Actor.handler(() -> gateway).supervised(Restart.always()));
    IntStream.range(0, 4).forEach(i -> sms.send("code " + i));
    open("#overview/chat/%2Fsms");
    shows(".details", "code 0");

    fill("//button[.='Kill']");
    shows("dialog:modal", "would be lost: 3.", "It does not come back");
    fill("//dialog//button[.='Close']");
    fill("//button[.='Stop']");
    shows(
        "dialog:modal",
        "Waiting messages: 3.",
        "does not free a hung actor",
        "It does not come back");
    fill("//dialog//button[.='Close']");
    fill("//button[.='Interrupt']");
    confirm("only the message code 0", "Waiting messages: 3.", "The actor comes back");

    shows(".notice", "Done: Interrupt /sms");
    Await.until("the other codes are sent", SOON, () -> sent.size() == 3);
    assertEquals(
        1,
        log.lines(
                "INFO An operator (the observer, from 127.0.0.1) has asked to interrupt chat:/sms")
            .size());
  }

  @Test
  void interruptOfAMessageThatHasEndedMeanwhileIsNotDone() {
    var permits = new Semaphore(0);
    ActorRef<String> slow =
        chat.spawn("slow", Actor.<String>handler(() -> (_, _) -> permits.acquire()));
    List.of("first", "second").forEach(slow::send);
    open("#overview/chat/%2Fslow");
    shows(".details", "first");
    fill("//button[.='Interrupt']");
    permits.release();
    shows(".details pre", "second");
    confirm("only the message first");

    shows(".notice", "Not done", "no longer in that message");
    permits.release();
    assertEquals(0, chat.counters().crashes());
  }

  @Test
  void deadLetterLeadsToItsSender() {
    ActorRef<String> gone = chat.via("gone", Optional::empty);
    ActorRef<String> room =
        chat.spawn("r-57", Actor.<String>handler(() -> (line, _) -> gone.send(line)));
    open("#failures");
    shows("main", "No message has become a dead letter");
    room.send("hello");
    fill("//a[@title='/r-57']");
    shows(".details", "/r-57", "idle");
  }
}
