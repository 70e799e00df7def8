package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.ReplyTo;
import dev.talma.RequestFailedException;
import dev.talma.durable.ParkedWork;
import dev.talma.durable.data.Purses.Add;
import dev.talma.durable.data.Purses.Style;
import dev.talma.testkit.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Ada pays 30 coins with a stored message, which its receiver rejects with `ctx.fail`.
@ParameterizedClass
@MethodSource("setups")
class RejectedMessagesTest extends DataTestBase {
  private final AtomicInteger rejections = new AtomicInteger();
  private Purses purses;

  private void reject(Add credit, Context<Add> ctx) {
    rejections.incrementAndGet();
    ctx.fail(credit, new IllegalStateException("over the limit"));
  }

  private void pay(ActorType<Add> receivers) {
    types = receivers == purses.type ? List.of(receivers) : List.of(purses.type, receivers);
    purses.scripts.put(
        "ada",
        (balance, pay, ctx) -> {
          ctx.system().actor(receivers, "bob").send(pay);
          ctx.reply(pay, 0);
          return balance - pay.coins();
        });
    int _ = system().actor(purses.type, "ada").ask(new Add(30));
  }

  private ParkedWork.Item awaitParked() {
    Await.until("it is parked", PATIENCE, () -> system().parkedWork().count() == 1);
    ParkedWork.Item item = system().parkedWork().list(1).getFirst();
    assertContains("over the limit", item.error());
    assertEquals(1, rejections.get());
    return item;
  }

  private void awaitBalance(String name, int coins) {
    Await.untilPasses(PATIENCE, () -> assertEquals(coins, purses.balance(system(), name)));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("DU-53")
  void creditIsParkedAndCanBeRetriedAfterARestart(Style style) {
    purses = new Purses(style);
    purses.scripts.put(
        "bob",
        (balance, credit, ctx) -> {
          reject(credit, ctx);
          return balance;
        });
    pay(purses.type);
    ParkedWork.Item item = awaitParked();
    assertEquals(false, item.isPartlyDone());

    crash();
    purses.scripts.remove("bob");
    system().parkedWork().retry(item.id());
    awaitBalance("bob", 130);
  }

  @ParameterizedTest
  @CsvSource({"FUNCTION, change", "LOOP, change", "SERVER, change", "LOOP, ask", "SERVER, ask"})
  @Tag("DU-53")
  void creditIsPartlyDoneAfterAChangeOrAnAsk(Style style, String effect) {
    purses = new Purses(style);
    purses.scripts.put(
        "bob",
        (balance, credit, ctx) -> {
          if (effect.equals("ask")) {
            int _ = purses.of(ctx, "dunning").ask(credit);
          }
          reject(credit, ctx);
          return effect.equals("change") ? balance - 1 : balance;
        });
    pay(purses.type);
    assertEquals(true, awaitParked().isPartlyDone());
    awaitBalance("bob", effect.equals("change") ? 99 : 100);
  }

  @ParameterizedTest
  @CsvSource({"FUNCTION, false", "LOOP, true", "SERVER, false"})
  @Tag("DU-53")
  void refundParksNothing(Style style, boolean commitsEarly) {
    purses = new Purses(style);
    purses.scripts.put(
        "bob",
        (balance, credit, ctx) -> {
          purses.of(ctx, "refunds").send(credit);
          if (commitsEarly) {
            ctx.stored();
          }
          reject(credit, ctx);
          return balance;
        });
    pay(purses.type);
    awaitBalance("refunds", 130);

    purses.scripts.remove("bob");
    pay(purses.type); // follows the first credit
    awaitBalance("bob", 130);
    assertEquals(0, system().parkedWork().count());
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  @Tag("DU-53")
  void receiverInMemoryParksTooAndItsPlainSendCountsAsAnEffect(boolean sends) {
    purses = new Purses(Style.FUNCTION);
    pay(
        ActorType.of(
                "till",
                Add.class,
                () ->
                    Actor.<Add>handler(() ->
                        (credit, ctx) -> {
                          if (sends) {
                            purses.of(ctx, "refunds").send(credit);
                          }
                          reject(credit, ctx);
                        }))
            .withConstantInitialState());
    assertEquals(sends, awaitParked().isPartlyDone());
  }

  /// Bob defers the credit, and deals with it at a second message.
  private void payAndDefer(Style style, BiConsumer<ReplyTo<Integer>, Context<Add>> later) {
    purses = new Purses(style);
    var deferred = new CompletableFuture<ReplyTo<Integer>>();
    purses.scripts.put(
        "bob",
        (balance, add, ctx) -> {
          if (add.coins() == 30) {
            deferred.complete(ctx.deferReply(add));
          } else {
            later.accept(deferred.join(), ctx);
            ctx.reply(add, balance);
          }
          return balance;
        });
    pay(purses.type);
    Await.until("the credit is deferred", PATIENCE, deferred::isDone);
    int _ = system().actor(purses.type, "bob").ask(new Add(1));
  }

  private void fail(ReplyTo<Integer> credit) {
    rejections.incrementAndGet();
    credit.fail(new IllegalStateException("over the limit"));
  }

  @ParameterizedTest
  @CsvSource({"FUNCTION, false", "LOOP, true", "SERVER, false"})
  @Tag("DU-53")
  void laterFailureOfADeferredReplyParksTheCredit(Style style, boolean isInOtherThread) {
    payAndDefer(
        style,
        (credit, _) -> {
          if (isInOtherThread) {
            Thread.startVirtualThread(() -> fail(credit));
          } else {
            fail(credit);
          }
        });
    ParkedWork.Item item = awaitParked();
    assertEquals(true, item.isPartlyDone());

    crash();
    purses.scripts.remove("bob");
    system().parkedWork().retry(item.id());
    awaitBalance("bob", 130);
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 0"})
  @Tag("DU-53")
  void onlyTheFirstOutcomeOfADeferredReplyCounts(boolean replies, int parked) {
    payAndDefer(
        Style.FUNCTION,
        (credit, ctx) -> {
          if (replies) {
            credit.reply(0);
          }
          purses.of(ctx, "log").send(new Add(1));
          fail(credit);
          fail(credit);
        });
    assertEquals(parked, system().parkedWork().count());
  }

  @ParameterizedTest
  @EnumSource
  @Tag("DU-53")
  void failedAskParksNothing(Style style) {
    purses = new Purses(style);
    types = List.of(purses.type);
    purses.scripts.put(
        "bob",
        (balance, credit, ctx) -> {
          reject(credit, ctx);
          return balance;
        });
    var bob = system().actor(purses.type, "bob");
    bob.send(new Add(30));
    assertThrows(RequestFailedException.class, () -> bob.askOnce("1", new Add(30)));
    assertEquals(0, system().parkedWork().count());
  }
}
