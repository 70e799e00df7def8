package dev.talma.durable.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.Supervision;
import dev.talma.TargetStoppedException;
import dev.talma.durable.MarkedStores;
import dev.talma.observation.SystemEvent;
import dev.talma.testkit.EventLog;
import dev.talma.testkit.TestSystem;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the restarts and the back-off of a durable `Handler`.
class BadMessagesTest {
  record Add(String cents) implements Request<Add, Integer> {}

  private static final Add GOOD = new Add("1");
  private static final Add BAD = new Add("1.5");

  private final TestSystem system =
      TestSystem.create(
          "bank",
          t ->
              t.withVirtualTime()
                  .toleratingCrashes()
                  .withSystem(s -> s.withStore(MarkedStores.knowing("wallet", "eager", "relay"))));
  private final EventLog<SystemEvent.Restarting> restarts =
      system.record(SystemEvent.Restarting.class);
  private volatile Callable<?> atStart = () -> true;

  private final class Wallet implements Handler<Add> {
    private int balance;

    @Override
    public void init(Context<Add> ctx) throws Exception {
      atStart.call();
      balance = ctx.saved(Integer.class).orElse(0);
    }

    @Override
    public void handle(Add add, Context<Add> ctx) {
      balance++; // a crash leaves this change in the field
      balance += Integer.parseInt(add.cents()) - 1;
      ctx.save(balance);
      ctx.reply(add, balance);
    }
  }

  @AfterEach
  void close() {
    system.close();
  }

  private ActorRef<Add> durable(String type, Actor<Add> actor) {
    return system.actor(
        ActorType.of(type, Add.class, () -> actor).withState(Integer.class).durable(), "ada");
  }

  private ActorRef<Add> wallet(Supervision supervision) {
    return durable("wallet", Actor.handler(Add.class, Wallet::new).supervised(supervision));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("S-12")
  void handlerThatCannotResumeKeepsItsMailboxAndItsStoredState(boolean byCause) {
    var queued = new CompletableFuture<Boolean>();
    atStart = queued::get;
    ActorRef<Add> ada =
        wallet(byCause ? Supervision.byCause(_ -> Supervision.resume()) : Supervision.resume());
    ada.send(GOOD);
    ada.send(BAD);
    var balance = ada.askAsync(GOOD);
    queued.complete(true);
    assertEquals(2, balance.join());
  }

  @Test
  @Tag("S-14")
  void handlerWithResumeEndsIfItsNextStartCrashes() {
    ActorRef<Add> ada = wallet(Supervision.resume());
    assertEquals(1, ada.ask(GOOD));
    atStart = () -> Integer.parseInt("no database");
    ada.send(BAD);
    system.awaitStopped(ada);
    assertEquals(1, system.counters().restarts());
  }

  @ParameterizedTest(name = "{0}: {1} of {2}, then a bad {3}")
  @CsvSource({
    "always, 10, stored, stored, false",
    "always, 9, stored, stored, true",
    "always, 20, ask, stored, true",
    "always, 10, stored, ask, false",
    "always, 10, askOnce, askOnce, false",
    "always, 20, send, ask, true",
    "resume, 10, send, send, false",
    "resume, 1, send, send, false",
    "resume, 1, ask, ask, false",
    "resume, 0, ask, ask, false",
    "resume, 0, ask, askOnce, false",
    "resume, 0, send, send, true",
    "resume, 9, ask, stored, true",
    "resume, 10, ask, stored, false"
  })
  @Tag("S-7")
  @Tag("S-12")
  void onlyAGoodRunResetsTheBackoff(
      String supervision, int count, String good, String bad, boolean waits) {
    ActorRef<Add> ada =
        wallet(supervision.equals("always") ? Restart.always() : Supervision.resume());
    ada.send(BAD);
    IntStream.range(0, count).forEach(_ -> deliver(good, ada, GOOD));
    deliver(bad, ada, BAD);
    system.await("the second restart", () -> restarts.all().size() >= 2);
    assertEquals(waits, restarts.all().get(1).delay().isPositive());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ask", "askOnce"})
  @Tag("S-12")
  void badAsksInARowDelayNeitherAGoodAskNorALaterRestart(String how) {
    ActorRef<Add> ada = wallet(Supervision.resume());
    IntStream.range(0, 20).forEach(_ -> deliver(how, ada, BAD));
    deliver("stored", ada, BAD);
    system.await("all restarts", () -> restarts.all().size() == 21);
    assertEquals(List.of(), restarts.all().stream().filter(it -> it.delay().isPositive()).toList());
    assertEquals(1, ada.ask(GOOD));
  }

  @Test
  @Tag("S-12")
  void badAskDoesNotResetTheBackoffOfOtherCrashes() {
    ActorRef<Add> ada = wallet(Supervision.resume());
    Stream.of("send", "ask", "stored").forEach(how -> deliver(how, ada, BAD));
    system.await("the third restart", () -> restarts.all().size() >= 3);
    assertEquals(
        List.of(false, false, true),
        restarts.all().stream().map(it -> it.delay().isPositive()).toList());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("S-12")
  void badAskThatEachStartSendsAgainHasTheBackoff(boolean isFromChild) {
    class Eager implements Handler<Add> {
      @Override
      public void init(Context<Add> ctx) {
        ActorRef<Add> self = ctx.self();
        if (isFromChild) {
          Actor<Add> child = (_, _) -> self.askAsync(BAD);
          ctx.spawn(child);
        } else {
          self.askAsync(BAD);
        }
      }

      @Override
      public void handle(Add add, Context<Add> ctx) {
        ctx.reply(add, Integer.parseInt(add.cents()));
      }
    }
    durable("eager", Actor.handler(Add.class, Eager::new).supervised(Supervision.resume()))
        .send(GOOD);
    system.await("a delay", () -> restarts.all().stream().anyMatch(it -> it.delay().isPositive()));
    assertEquals(2, restarts.all().size());
  }

  private void deliver(String how, ActorRef<Add> target, Add message) {
    try {
      switch (how) {
        case "ask" -> target.ask(message);
        case "askOnce" -> target.askOnce(UUID.randomUUID().toString(), message);
        case "send" -> target.send(message);
        default ->
            durable("relay", Actor.handler(Add.class, () -> (add, _) -> target.send(add)))
                .send(message);
      }
    } catch (TargetStoppedException _) {
      assertEquals(BAD, message);
    }
    system.settle();
  }
}
