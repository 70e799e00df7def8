package dev.talma.cluster.moves;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskDeadlockException;
import dev.talma.Context;
import dev.talma.Mailbox;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.Selection;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.internal.BlockingAsk;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A buyer waits for a quote. The seller moves to the buyer's node with that request, and then asks the
/// buyer for an address.
@Tag("gate")
@Tag("F-11")
class DeadlockAfterMoveTest {
  private static final Duration AGES = Duration.ofMinutes(5);

  enum Asker {
    SPAWNED,
    NAMED,
    DURABLE
  }

  /// Where the buyer's request is when the seller asks.
  enum Stage {
    IN_MAILBOX,
    IN_HAND,
    DEFERRED,
    DEFERRED_BEFORE_EARLIER_REQUEST
  }

  sealed interface Seller {}

  record Quote() implements Seller, Request<Seller, String> {}

  record Catalog() implements Seller, Request<Seller, String> {}

  sealed interface Buyer {}

  record Begin() implements Buyer {}

  record Address() implements Buyer, Request<Buyer, String> {}

  private final Gate afterMove = Gate.closed("the start after the move", Deploys.PATIENCE);
  private final CompletableFuture<Boolean> hasArrived = new CompletableFuture<>();
  private final CompletableFuture<ReplyTo<String>> deferred = new CompletableFuture<>();
  private final CompletableFuture<String> quote = new CompletableFuture<>();
  private final CompletableFuture<String> address = new CompletableFuture<>();
  private volatile ActorRef<Seller> seller;
  private volatile ActorRef<Buyer> buyer;
  private volatile Thread sellerThread;

  @ParameterizedTest
  @CsvSource({"SPAWNED, DEFERRED", "NAMED, DEFERRED", "SPAWNED, DEFERRED_BEFORE_EARLIER_REQUEST"})
  void sellerThatHasDeferredItsReplyMayAskTheBuyer(Asker asker, Stage stage) throws Exception {
    assertEquals(List.of("answered", "answered"), outcomes(asker, stage));
  }

  @ParameterizedTest
  @CsvSource({"SPAWNED, IN_HAND", "NAMED, IN_MAILBOX", "DURABLE, IN_HAND"})
  void realDeadlockFailsOneOfTheAsks(Asker asker, Stage stage) throws Exception {
    assertEquals(List.of("answered", "deadlock"), outcomes(asker, stage));
  }

  private List<String> outcomes(Asker asker, Stage stage) throws Exception {
    var sellers =
        ActorType.<Seller>of(
            "seller", Seller.class, () -> (mailbox, ctx) -> sell(stage, mailbox, ctx));
    Actor<Buyer> buying = Actor.handler(() -> (message, ctx) -> buy(stage, message, ctx));
    var named = ActorType.of("buyer", Buyer.class, () -> buying);
    var buyers = asker == Asker.DURABLE ? named.withState(String.class).durable() : named;
    var store = new MemoryStore();
    try (var cluster =
        DevelopmentCluster.start(
            2, c -> c.withTypes(sellers, buyers).withSystem(s -> s.withStore(store)))) {
      Cluster home = cluster.node(0);
      seller = home.actor(sellers, nameOn(cluster.node(1), sellers));
      buyer =
          asker == Asker.SPAWNED ? home.spawn(buying) : home.actor(buyers, nameOn(home, buyers));
      buyer.send(new Begin());
      Await.until("the request is on the other node", Deploys.PATIENCE, hasArrived::isDone);
      cluster.leave(cluster.node(1));
      afterMove.awaitArrival();
      afterMove.open();

      Await.until(
          "the seller has looked for a deadlock",
          Deploys.PATIENCE,
          () -> address.isDone() || isParkedInAsk(sellerThread));
      deferred.thenAccept(it -> it.reply("answered"));
      long patience = Deploys.PATIENCE.toSeconds();
      return Stream.of(quote.get(patience, SECONDS), address.get(patience, SECONDS))
          .sorted()
          .toList();
    }
  }

  private void buy(Stage stage, Buyer message, Context<Buyer> ctx) {
    switch (message) {
      case Begin _ -> {
        if (stage == Stage.DEFERRED_BEFORE_EARLIER_REQUEST) {
          var _ = seller.askAsync(new Catalog(), AGES);
        }
        quote.complete(outcomeOf(() -> seller.ask(new Quote(), AGES)));
      }
      case Address request -> ctx.reply(request, "answered");
    }
  }

  private void sell(Stage stage, Mailbox<Seller> mailbox, Context<Seller> ctx)
      throws InterruptedException {
    if (!hasArrived.isDone()) {
      leaveAllInMailbox(mailbox);
    }
    sellerThread = Thread.currentThread();
    afterMove.pass();
    switch (stage) {
      case IN_MAILBOX -> {
        askBuyer();
        ctx.reply(takeQuote(mailbox), "answered");
      }
      case IN_HAND -> {
        Quote request = takeQuote(mailbox);
        askBuyer();
        ctx.reply(request, "answered");
      }
      case DEFERRED, DEFERRED_BEFORE_EARLIER_REQUEST -> {
        deferred.complete(ctx.deferReply(takeQuote(mailbox)));
        askBuyer();
      }
    }
    leaveAllInMailbox(mailbox);
  }

  /// Waits until the actor moves or stops.
  private void leaveAllInMailbox(Mailbox<Seller> mailbox) {
    mailbox.receive(message -> {
      if (message instanceof Quote) {
        hasArrived.complete(true);
      }
      return Selection.skip();
    });
  }

  private static Quote takeQuote(Mailbox<Seller> mailbox) {
    return mailbox.receive(
        it -> it instanceof Quote request ? Selection.take(request) : Selection.skip());
  }

  private void askBuyer() {
    address.complete(outcomeOf(() -> buyer.ask(new Address(), AGES)));
  }

  private static String outcomeOf(Supplier<String> ask) {
    try {
      return ask.get();
    } catch (AskDeadlockException _) {
      return "deadlock";
    }
  }

  private static boolean isParkedInAsk(Thread thread) {
    return LockSupport.getBlocker(thread) instanceof BlockingAsk
        && thread.getState() == Thread.State.TIMED_WAITING;
  }

  private static String nameOn(Cluster node, ActorType<?> type) {
    return IntStream.range(0, 10_000)
        .mapToObj(i -> "n" + i)
        .filter(name -> node.owner(type, name).orElseThrow().id().equals(node.id()))
        .findFirst()
        .orElseThrow();
  }
}
