package dev.talma.durable.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.AskTimeoutException;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.TargetStoppedException;
import dev.talma.durable.Account;
import dev.talma.durable.Account.Balance;
import dev.talma.durable.Account.Deposit;
import dev.talma.durable.Account.DepositAndCrash;
import dev.talma.durable.Account.Pay;
import dev.talma.durable.ActorId;
import dev.talma.store.MemoryStore;
import dev.talma.support.FirstSetupIsQuick;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests requests that the asker repeats with the same id.
@ParameterizedClass
@MethodSource("dev.talma.durable.DurableActorsTest#types")
@FirstSetupIsQuick
class AskOnceTest {
  private final MemoryStore store = new MemoryStore();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private ActorSystem system;

  @Parameter ActorType<Account> type;

  @BeforeEach
  void start() {
    system = ActorSystem.create("bank", settings -> settings.withStore(store));
  }

  @AfterEach
  void close() {
    store.release();
    system.close();
    threads.close();
  }

  private ActorRef<Account> account(String name) {
    return system.actor(type, name);
  }

  @Test
  @Tag("DU-17")
  void repeatedRequestIsHandledOnceAndGetsTheSameReply() {
    assertEquals(10, account("a").askOnce("payment 1", new Deposit(10)));
    assertEquals(15, account("a").askOnce("payment 2", new Deposit(5)));
    assertEquals(10, account("a").askOnce("payment 1", new Deposit(10)));
    assertEquals(15, account("a").ask(new Balance()));
    system.close();
    start();
    assertEquals(10, account("a").askOnce("payment 1", new Deposit(10)));
    assertEquals(15, account("a").ask(new Balance()));
  }

  @Test
  @Tag("DU-17")
  void idOfAnotherRequestIsRefused() {
    account("a").askOnce("payment 1", new Deposit(10));
    var refused =
        assertThrows(
            AskException.class, () -> account("a").askOnce("payment 1", new Account.Name()));
    assertTrue(
        refused.toString().contains("Use another id")
            || String.valueOf(refused.getCause()).contains("Use another id"),
        refused::toString);
  }

  @Test
  @Tag("DU-17")
  void idBelongsToOneActor() {
    account("a").askOnce("payment 1", new Deposit(10));
    assertEquals(5, account("b").askOnce("payment 1", new Deposit(5)));
  }

  @Test
  @Tag("DU-17")
  void requestIsHandledOnceIfItsAskerGaveUpWhileStoreWasSlow() throws Exception {
    ActorRef<Account> account = account("a");
    account.ask(new Balance());
    store.hold();
    assertThrows(
        AskTimeoutException.class,
        () -> account.askOnce("payment 1", new Deposit(10), Duration.ofMillis(200)));
    Future<Integer> again =
        threads.submit(() -> account.askOnce("payment 1", new Deposit(10), Duration.ofSeconds(60)));
    store.release();
    assertEquals(10, again.get());
    assertEquals(10, account.ask(new Balance()));
  }

  @Test
  @Tag("DU-17")
  void requestThatComesSeveralTimesAtOnceIsHandledOnce() throws Exception {
    List<Future<Integer>> replies = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      replies.add(threads.submit(() -> account("a").askOnce("payment 1", new Deposit(10))));
    }
    for (Future<Integer> reply : replies) {
      assertEquals(10, reply.get());
    }
    assertEquals(10, account("a").ask(new Balance()));
  }

  @Test
  @Tag("DU-17")
  void requestThatCrashesIsHandledAgain() {
    ActorRef<String> nobody =
        system.spawn(Actor.stateful(() -> "", (state, message, ctx) -> state));
    for (int i = 0; i < 2; i++) {
      var crash = new DepositAndCrash(10, nobody);
      assertThrows(TargetStoppedException.class, () -> account("a").askOnce("payment 1", crash));
    }
    assertEquals(10, account("a").askOnce("payment 1", new Deposit(10)));
  }

  @Test
  @Tag("DU-17")
  void requestsThatActorSendsMeanwhileAreHandledOnce() {
    account("b").ask(new Balance());
    account("a").ask(new Deposit(100));
    var pay = new Pay(10, account("b"));
    store.rejectNext(new ActorId(type.name(), "a"));
    assertThrows(TargetStoppedException.class, () -> account("a").askOnce("payment 1", pay));
    assertEquals(10, account("b").ask(new Balance()), "the other account has its part already");
    assertEquals(90, account("a").askOnce("payment 1", pay));
    assertEquals(10, account("b").ask(new Balance()));
  }

  @Test
  @Tag("DU-17")
  void actorWithoutStateInStoreIsRefused() {
    ActorRef<Account> inMemory =
        system.spawn(Actor.<Account, Integer>stateful(() -> 0, (state, message, ctx) -> state));
    var refused =
        assertThrows(
            IllegalArgumentException.class, () -> inMemory.askOnce("payment 1", new Deposit(1)));
    assertTrue(refused.getMessage().contains("is not durable"), refused.getMessage());
  }

  @Test
  @Tag("DU-17")
  void idWithoutCharactersIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> account("a").askOnce("", new Deposit(1)));
    assertThrows(
        IllegalArgumentException.class,
        () -> account("a").askOnce("x".repeat(256), new Deposit(1)));
  }

  /// The messages of an actor that counts orders, and lets another thread reply to them.
  sealed interface Kitchen {
    record Order() implements Kitchen, Request<Kitchen, String> {}
  }

  @Test
  @Tag("DU-17")
  void repeatedRequestGetsTheReplyThatComesLater() throws Exception {
    BlockingQueue<ReplyTo<String>> orders = new LinkedBlockingQueue<>();
    Actor<Kitchen> cook =
        Actor.<Kitchen, Integer>stateful(
            () -> 0,
            (count, message, ctx) -> {
              Kitchen.Order order = (Kitchen.Order) message;
              orders.add(ctx.deferReply(order));
              return count + 1;
            });
    ActorType<Kitchen> kitchen =
        ActorType.of("kitchen", Kitchen.class, () -> cook).withState(Integer.class).durable();
    ActorRef<Kitchen> actor = system.actor(kitchen, "k");
    Future<String> first = threads.submit(() -> actor.askOnce("order 1", new Kitchen.Order()));
    ReplyTo<String> reply = orders.take();
    Future<String> second = threads.submit(() -> actor.askOnce("order 1", new Kitchen.Order()));
    reply.reply("soup");
    assertEquals("soup", first.get());
    assertEquals("soup", second.get());
    assertTrue(orders.isEmpty());
  }

  /// The messages of a cook, an actor that can reply twice or let another cook reply.
  sealed interface Cook {
    record ReplyTwice() implements Cook, Request<Cook, String> {}

    record PassOn(ActorRef<Cook> other) implements Cook, Request<Cook, String> {}

    record Order() implements Cook, Request<Cook, String> {}
  }

  private static final ActorType<Cook> COOK =
      ActorType.of("cook", Cook.class, AskOnceTest::cook).withState(Integer.class).durable();

  private static Actor<Cook> cook() {
    return Actor.<Cook, Integer>stateful(
        () -> 0,
        (count, message, ctx) ->
            switch (message) {
              case Cook.ReplyTwice request -> {
                ReplyTo<String> reply = ctx.deferReply(request);
                reply.reply("first");
                reply.reply("second");
                yield count + 1;
              }
              case Cook.PassOn(ActorRef<Cook> other) -> {
                ctx.forward(new Cook.Order(), other);
                yield count;
              }
              case Cook.Order order -> {
                ctx.reply(order, "meal " + (count + 1));
                yield count + 1;
              }
            });
  }

  @Test
  @Tag("DU-17")
  void repeatedRequestGetsTheFirstOfTwoReplies() {
    ActorRef<Cook> cook = system.actor(COOK, "a");
    assertEquals("first", cook.askOnce("order 1", new Cook.ReplyTwice()));
    assertEquals("first", cook.askOnce("order 1", new Cook.ReplyTwice()));
  }

  @Test
  @Tag("DU-17")
  void forwardedRequestIsHandledOnce() {
    ActorRef<Cook> cook = system.actor(COOK, "a");
    var request = new Cook.PassOn(system.actor(COOK, "b"));
    assertEquals("meal 1", cook.askOnce("order 1", request));
    assertEquals("meal 1", cook.askOnce("order 1", request));
  }

  /// In both requests, the name of the actor, a slash and the id of the request form the text
  /// `a/b/1`.
  @Test
  @Tag("DU-17")
  void requestsOfTwoActorsAreNotConfused() {
    var pay = new Pay(10, account("shop"));
    account("a").askOnce("b/1", pay);
    account("a/b").askOnce("1", pay);
    assertEquals(20, account("shop").ask(new Balance()));
  }

  @Test
  @Tag("DU-17")
  void closedSystemFailsRequest() {
    ActorRef<Account> account = account("a");
    system.close();
    assertThrows(AskException.class, () -> account.askOnce("payment 1", new Deposit(10)));
  }

  @Test
  @Tag("DU-6")
  void timeoutSaysThatActorWaitsForItsStore() {
    ActorRef<Account> account = account("a");
    account.ask(new Balance());
    store.hold();
    var late =
        assertThrows(
            AskTimeoutException.class,
            () -> account.askOnce("payment 1", new Deposit(10), Duration.ofMillis(200)));
    assertTrue(late.getMessage().contains("waits for its store"), late.getMessage());
  }
}
