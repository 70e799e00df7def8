package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.AskTimeoutException;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.Rows;
import dev.talma.durable.data.Purses.Add;
import dev.talma.durable.data.Purses.Style;
import dev.talma.otp.Agent;
import dev.talma.otp.CallResult;
import dev.talma.otp.CastResult;
import dev.talma.otp.DynamicSupervisor;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import dev.talma.otp.Task;
import dev.talma.streams.TopicType;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A handler of a durable actor is stored whole or not at all, also if it makes blocking asks.
@ParameterizedClass
@MethodSource("setups")
class BlockingAsksTest extends DataTestBase {
  private static final Add READ = new Add(0);
  private static final Add PAY = new Add(30);
  private static final Rows<Integer> SLOTS = Rows.of("slots", Integer.class);

  record Coins(List<Integer> all) {}

  private Purses purses;

  private void start(Style style, ActorType<?>... more) {
    purses = new Purses(style);
    List<ActorType<?>> all = new ArrayList<>(List.of(more));
    all.add(purses.type);
    types = all;
  }

  private ActorRef<Add> purse(String name) {
    return system().actor(purses.type, name);
  }

  private void awaitBalance(String name, int coins) {
    Await.untilPasses(PATIENCE, () -> assertEquals(coins, purses.balance(system(), name)));
  }

  private static void assertFailsWith(String part, ActorRef<Add> actor) {
    assertContains(part, assertThrows(AskException.class, () -> actor.ask(PAY)));
  }

  /// A restart can wait for its back-off.
  private int balanceAfterRestart(String name) {
    crash();
    return purses.balance(system(), name);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("DU-51")
  void failureAfterAnAskDropsTheCreditWithTheDebit(Style style) {
    start(style);
    var fails = new AtomicBoolean(true);
    purses.scripts.put(
        "ada",
        (balance, pay, ctx) -> {
          purses.of(ctx, "bob").send(pay);
          int _ = purses.of(ctx, "fees").ask(READ);
          if (fails.getAndSet(false)) {
            throw new IOException("planned");
          }
          ctx.reply(pay, 0);
          return balance - pay.coins();
        });
    assertFailsWith("planned", purse("ada"));
    assertEquals(100, balanceAfterRestart("ada"));

    int _ = purse("ada").ask(PAY);
    assertEquals(130, balanceOfBobAsAdaSeesIt());
    assertEquals(70, purses.balance(system(), "ada"));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("DU-52")
  void askAfterASaveFailsItsMessageAlthoughTheHandlerCatchesIt(Style style) {
    start(style);
    purses.scripts.put(
        "ada",
        (balance, pay, ctx) -> {
          ctx.save(balance - pay.coins());
          try {
            int _ = purses.of(ctx, "bob").ask(pay);
          } catch (RuntimeException _) {
            // a fallback for timeouts
          }
          ctx.reply(pay, 0);
          return balance - pay.coins();
        });
    assertFailsWith("has already saved its state or rows", purse("ada"));
    assertEquals(100, balanceAfterRestart("ada"));
    assertEquals(100, purses.balance(system(), "bob"));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("DU-52")
  void storedKeepsTheFirstPartOfAHandler(Style style) {
    start(style);
    purses.scripts.put(
        "ada",
        (balance, pay, ctx) -> {
          ctx.save(balance - pay.coins());
          purses.of(ctx, "bob").send(pay);
          ctx.stored();
          throw new IOException("bob has " + purses.of(ctx, "bob").ask(READ));
        });
    assertFailsWith("bob has 130", purse("ada"));
    assertEquals(70, balanceAfterRestart("ada"));
  }

  @Test
  @Tag("DU-52")
  void askAfterAStoredMessageOrAReplyToTheAskedActorIsRejected() {
    start(Style.FUNCTION);
    purses.scripts.put(
        "ada",
        (_, pay, ctx) -> {
          purses.of(ctx, "bob").send(pay);
          return purses.of(ctx, "bob").ask(READ);
        });
    assertFailsWith("a stored message or a reply to that actor", purse("ada"));

    purses.scripts.put("cy", (_, pay, ctx) -> purses.of(ctx, "dan").ask(pay));
    purses.scripts.put(
        "dan",
        (_, pay, ctx) -> {
          ctx.reply(pay, 0);
          return purses.of(ctx, "cy").ask(READ);
        });
    assertFailsWith("a stored message or a reply to that actor", purse("cy"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "row",
        "deletion",
        "change and output",
        "change and event",
        "change and reminder",
        "change"
      })
  @Tag("DU-52")
  void changeInPlaceCountsOnlyTogetherWithAnOutput(String name) {
    var jars =
        ActorType.stateful(
                "jar",
                Add.class,
                Coins.class,
                () -> new Coins(new ArrayList<>()),
                (coins, add, ctx) -> {
                  switch (name) {
                    case "row" -> ctx.rows(SLOTS).put("first", add.coins());
                    case "deletion" -> ctx.deleteState();
                    default -> coins.all().add(add.coins());
                  }
                  if (name.endsWith("output")) {
                    purses.of(ctx, "receipts").send(add);
                  } else if (name.endsWith("event")) {
                    ctx.emit(add);
                  } else if (name.endsWith("reminder")) {
                    ctx.remind("later", Duration.ofDays(1), add);
                  }
                  ctx.reply(add, purses.of(ctx, "bob").ask(add));
                  return coins;
                })
            .durable()
            .withRows(SLOTS)
            .withEvents(Add.class);
    start(Style.FUNCTION, jars);
    if (name.equals("change")) {
      assertEquals(130, system().actor(jars, "1").ask(PAY));
    } else {
      assertFailsWith("its handler has already", system().actor(jars, "1"));
      assertEquals(100, purses.balance(system(), "bob"));
    }
  }

  @Test
  @Tag("DU-52")
  void stateOfAnEarlierCallbackCountsAsSaved() {
    final class Paying extends GenServer<Add, Integer> {
      @Override
      protected InitResult<Integer> init() {
        return ok(100);
      }

      @Override
      protected CallResult<Integer> handleCall(Request<Add, ?> request, Integer balance) {
        Add pay = (Add) request;
        return reply(pay, 0, balance - pay.coins(), continueWith(pay));
      }

      @Override
      protected CastResult<Integer> handleContinue(Add pay, Integer balance) {
        int _ = purses.of(ctx(), "bob").ask(pay);
        return noReply(balance);
      }
    }
    var payers =
        ActorType.of("payer", Add.class, () -> GenServer.actor(Paying::new))
            .withState(Integer.class)
            .durable();
    start(Style.FUNCTION, payers);
    assertEquals(0, system().actor(payers, "ada").ask(READ));
    assertFailsWith("has already saved its state", system().actor(payers, "ada"));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("DU-52")
  void ownAsksOfTalmaAreNotRejectedAndCommitNothing(Style style) {
    var news = TopicType.of("news", Add.class);
    start(style, news.actors());
    purses.hasRestoreHook = true;
    purses.scripts.put(
        "ada",
        (balance, pay, ctx) -> {
          ctx.save(balance - pay.coins());
          var _ = news.on(ctx.system(), "all").subscribe(ctx, it -> it);
          var workers = DynamicSupervisor.start(ctx, "workers", DynamicSupervisor.spec());
          var _ = DynamicSupervisor.whichChildren(workers);
          throw new IOException("the agent has " + Agent.start(ctx, () -> 2).get(it -> it));
        });
    assertFailsWith("the agent has 2", purse("ada"));
    assertEquals(100, balanceAfterRestart("ada"));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("DU-52")
  void waitForATaskOrAStopCommitsNoCreditWithoutItsDebit(Style style) {
    start(style);
    purses.scripts.put(
        "ada",
        (_, pay, ctx) -> {
          purses.of(ctx, "bob").send(pay);
          Agent.start(ctx, () -> 2).stop();
          throw new IOException("the task has " + Task.async(ctx, () -> 1).join());
        });
    assertFailsWith("the task has 1", purse("ada"));
    assertEquals(100, balanceAfterRestart("ada"));
    assertEquals(100, balanceOfBobAsAdaSeesIt());
  }

  @ParameterizedTest
  @EnumSource
  @Tag("DU-52")
  void waitForATaskKeepsASavedDebitBesideTheCreditOfThatTask(Style style) {
    start(style);
    purses.scripts.put(
        "ada",
        (balance, pay, ctx) -> {
          ctx.save(balance - pay.coins());
          ActorRef<Add> bob = purses.of(ctx, "bob");
          throw new IOException("bob has " + Task.async(ctx, () -> bob.ask(pay)).join());
        });
    assertFailsWith("bob has 130", purse("ada"));
    Await.untilPasses(PATIENCE, () -> assertEquals(List.of("70"), storedBalanceOfAda()));
  }

  private List<String> storedBalanceOfAda() {
    var store = system().settings().store().orElseThrow();
    return store.read(new ActorId("purse", "ada")).flatMap(Loaded::state).stream().toList();
  }

  /// The ask of Ada follows all her stored credits.
  private int balanceOfBobAsAdaSeesIt() {
    purses.scripts.put(
        "ada",
        (balance, read, ctx) -> {
          ctx.reply(read, purses.of(ctx, "bob").ask(READ));
          return balance;
        });
    return purse("ada").ask(PAY);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("DU-51")
  void askFollowsTheUnstoredMessagesToItsTargetOnly(Style style) {
    start(style);
    var seenByOther = new AtomicInteger();
    purses.scripts.put(
        "ada",
        (balance, pay, ctx) -> {
          ActorRef<Add> other = ctx.spawn(counter(seenByOther));
          ActorRef<Add> child = ctx.spawn(counter(new AtomicInteger()));
          List<Integer> sums = new ArrayList<>();
          for (int i = 0; i < 3; i++) {
            child.send(pay);
            other.send(pay);
            child.send(pay);
            sums.add(child.ask(READ));
          }
          assertEquals(List.of(60, 120, 180), sums);
          assertEquals(0, seenByOther.get());
          ctx.reply(pay, other.ask(READ));
          return balance;
        });
    assertEquals(90, purse("ada").ask(PAY));
  }

  private static Actor<Add> counter(AtomicInteger sum) {
    return Actor.handler(() -> (add, ctx) -> ctx.reply(add, sum.addAndGet(add.coins())));
  }

  @Test
  @Tag("DU-51")
  void timeoutSaysThatMessagesAreHeld() {
    start(Style.FUNCTION);
    var isAsked = new CompletableFuture<Boolean>();
    purses.scripts.put(
        "ada",
        (balance, pay, ctx) -> {
          purses.of(ctx, "bob").send(pay);
          ActorRef<Add> silent =
              ctx.spawn(
                  Actor.handler(() -> (add, own) -> isAsked.complete(own.deferReply(add) != null)));
          var late =
              assertThrows(
                  AskTimeoutException.class, () -> silent.ask(READ, Duration.ofSeconds(1)));
          assertContains("call ctx.stored() before the ask", late);
          assertFalse(late.isOverload());
          ctx.reply(pay, 0);
          return balance;
        });
    var payment = purse("ada").askAsync(PAY);
    boolean _ = isAsked.join();
    time.advance(Duration.ofSeconds(1));
    assertEquals(0, payment.join());
    awaitBalance("bob", 130);
  }

  @Test
  @Tag("DU-51")
  void initialStateIsStoredBeforeTheFirstAsk() {
    Set<Integer> shown = ConcurrentHashMap.newKeySet();
    var numbers = new AtomicInteger();
    var customers =
        ActorType.stateful(
                "customer",
                Add.class,
                Integer.class,
                () -> numbers.incrementAndGet(),
                (number, _, ctx) -> {
                  shown.add(number);
                  throw new IOException("bob has " + purses.of(ctx, "bob").ask(READ));
                })
            .durable();
    start(Style.FUNCTION, customers);
    for (int run = 0; run < 2; run++) {
      assertFailsWith("bob has 100", system().actor(customers, "ada"));
      crash();
    }
    assertEquals(Set.of(1), shown);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("DU-51")
  void eachMessageLeavesOnceIfAHandlerTellsManyActorsAndThenAsksHalfOfThem(boolean fails) {
    List<ActorRef<Add>> counters = new ArrayList<>();
    var gatherer =
        ActorType.stateful(
                "gatherer",
                Add.class,
                Integer.class,
                () -> 0,
                (_, add, ctx) -> {
                  counters.forEach(each -> each.send(PAY));
                  int sum = counters.stream().limit(500).mapToInt(each -> each.ask(READ)).sum();
                  if (fails) {
                    throw new IllegalStateException("too late");
                  }
                  ctx.reply(add, sum);
                  return sum;
                })
            .durable();
    types = List.of(gatherer);
    for (int i = 0; i < 1_000; i++) {
      var coins = new AtomicInteger();
      Handler<Add> counter = (add, ctx) -> ctx.reply(add, coins.addAndGet(add.coins()));
      counters.add(system().spawn(Actor.handler(() -> counter)));
    }
    ActorRef<Add> day = system().actor(gatherer, "today");
    if (fails) {
      assertFailsWith("too late", day);
    } else {
      assertEquals(500 * 30, day.ask(PAY));
    }
    assertEquals(
        (fails ? 500 : 1_000) * 30, counters.stream().mapToInt(each -> each.ask(READ)).sum());
  }

  @Test
  @Tag("DU-51")
  void messageThatWasSentAheadOfAnAskIsNotHeldUntilTheHandlerEnds() {
    var writer = new AtomicReference<ActorRef<Add>>();
    var exporter =
        ActorType.statefulFrom(
                "exporter",
                Add.class,
                Integer.class,
                0,
                (_, add, ctx) -> {
                  WeakReference<Add> chunk = sendChunk(writer.get());
                  int _ = writer.get().ask(READ);
                  Await.until(
                      "the chunk is collected",
                      () -> {
                        System.gc();
                        return chunk.refersTo(null);
                      });
                  ctx.reply(add, 1);
                  return 1;
                })
            .durable();
    types = List.of(exporter);
    writer.set(system().spawn(Actor.handler(() -> (add, ctx) -> ctx.reply(add, 0))));
    assertEquals(1, system().actor(exporter, "today").ask(PAY));
  }

  private static WeakReference<Add> sendChunk(ActorRef<Add> writer) {
    var chunk = new Add(1);
    writer.send(chunk);
    return new WeakReference<>(chunk);
  }
}
