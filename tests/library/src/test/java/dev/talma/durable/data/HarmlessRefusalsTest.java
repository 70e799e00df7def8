package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ch.qos.logback.classic.Level;
import dev.talma.ActorRef;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.durable.data.Purses.Add;
import dev.talma.durable.data.Purses.Style;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Refusals and retries that must neither lose nor repeat an effect. Each purse begins with 100 coins.
@ParameterizedClass
@MethodSource("setups")
class HarmlessRefusalsTest extends DataTestBase {
  private final Purses purses = new Purses(Style.LOOP);

  private ActorRef<Add> ada(Consumer<Context<Add>> code) {
    types = List.of(purses.type);
    purses.scripts.put(
        "ada",
        (balance, add, ctx) -> {
          if (add.coins() != 0) {
            code.accept(ctx);
          }
          ctx.reply(add, balance);
          return balance - add.coins();
        });
    return system().actor(purses.type, "ada");
  }

  private int credit(Context<Add> ctx, String name, int coins) {
    return purses.of(ctx, name).ask(new Add(coins));
  }

  private List<Integer> balances(String... names) {
    return List.of(names).stream().map(it -> purses.balance(system(), it)).toList();
  }

  @Test
  @Tag("DU-52")
  void loopThatAsksAndThenSavesWorksWithManyItems() {
    ada(ctx -> List.of("bob", "eve", "kim").forEach(it -> ctx.save(credit(ctx, it, 10))))
        .ask(new Add(30));
    assertEquals(List.of(70, 110, 110, 110), balances("ada", "bob", "eve", "kim"));
  }

  @Test
  @Tag("DU-52")
  void askAfterASaveFromAnotherPlaceIsRejected() {
    var ada = ada(ctx -> ctx.save(credit(ctx, "bob", 0) + saveAndCredit(ctx)));
    var failed = assertThrows(AskException.class, () -> ada.ask(new Add(30)));
    assertContains("has already saved", failed.getCause());
    assertEquals(List.of(100, 100), balances("ada", "bob"));
  }

  private int saveAndCredit(Context<Add> ctx) {
    ctx.save(70);
    return credit(ctx, "bob", 30);
  }

  @Test
  @Tag("DU-60")
  void retryThatSelectsTheRestChargesEachReceiverOnce() {
    List<String> unbilled = new CopyOnWriteArrayList<>(List.of("bob", "eve", "kim", "joe"));
    var fails = new AtomicBoolean(true);
    purses.scripts.put(
        "kim",
        (balance, add, ctx) -> {
          int _ = credit(ctx, "tax", add.coins());
          ctx.reply(add, balance);
          return balance + add.coins();
        });
    var ada =
        ada(ctx -> {
          for (String name : List.copyOf(unbilled)) {
            int _ = credit(ctx, name, 10) + credit(ctx, name, 1);
            if (name.equals("kim") && fails.getAndSet(false)) {
              throw new IllegalStateException("the table is locked");
            }
            unbilled.remove(name);
          }
        });
    assertThrows(AskException.class, () -> ada.askOnce("run", new Add(1)));
    crash();
    system().actor(purses.type, "ada").askOnce("run", new Add(1));
    assertEquals(List.of(111, 111, 111, 111, 111), balances("bob", "eve", "kim", "joe", "tax"));
  }

  /// In the retry, the second ask to Eve has the position that the first one has had.
  @Test
  @Tag("DU-60")
  void furtherAskAtTheFormerPositionOfAnotherIsHandled() {
    var isRetry = new AtomicBoolean();
    var ada =
        ada(ctx -> {
          if (!isRetry.getAndSet(true)) {
            int _ = credit(ctx, "bob", 10) + credit(ctx, "eve", 10);
            throw new IllegalStateException("planned");
          }
          int _ = credit(ctx, "eve", 10) + credit(ctx, "eve", 10);
        });
    assertThrows(AskException.class, () -> ada.askOnce("run", new Add(1)));
    ada.askOnce("run", new Add(1));
    assertEquals(List.of(110, 120), balances("bob", "eve"));
  }

  @Test
  void erasureBesideAParkedMessageIsRejectedBeforeTheKill() {
    purses.scripts.put(
        "bob",
        (balance, credit, ctx) -> {
          ctx.fail(credit, new IllegalStateException("over the limit"));
          return balance;
        });
    var ada = ada(ctx -> purses.of(ctx, "bob").send(new Add(30)));
    ada.ask(new Add(30));
    Await.until("the credit is parked", PATIENCE, () -> system().parkedWork().count() == 1);
    var end = ada.onExit();

    assertThrows(IllegalStateException.class, () -> system().erase(purses.type, "ada"));
    assertEquals(70, ada.ask(new Add(0)));
    assertFalse(end.isDone());
  }

  @Test
  void callOfTheContextInACallbackIsLoggedOnce() {
    var context = new CompletableFuture<Context<Add>>();
    ada(context::complete).ask(new Add(1));
    try (var log = new LoggedErrors(Level.WARN)) {
      var _ = context.thenAccept(ctx -> ctx.save(1));
      var _ = context.thenAccept(ctx -> ctx.save(2));
      var _ = context.thenAccept(ctx -> ctx.timers().cancel("key"));
      assertEquals(2, log.all("on another thread was rejected").size());
    }
  }
}
