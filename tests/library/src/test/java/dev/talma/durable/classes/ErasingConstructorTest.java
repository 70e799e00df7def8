package dev.talma.durable.classes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.codec.FromFields;
import dev.talma.store.MemoryStore;
import dev.talma.store.Rehearsal;
import dev.talma.store.Stores;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestSystem;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflow.internal.decide.FailureClassification;
import dev.talma.workflow.internal.model.Call;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests constructors that turn a stored value into zero, because the data lack a field.
@SuppressWarnings("SameNameButDifferent") // the versions of a class have one name
class ErasingConstructorTest {
  interface Coins {
    int coins();
  }

  interface First {
    record Purse(int coins) implements Coins {}

    record Buy() implements Request<Buy, Purse> {}
  }

  interface Stage3 {
    record Purse(int coins, int earned, int bought) implements Coins {
      public Purse {
        coins = earned + bought;
      }
    }

    record Buy() implements Request<Buy, Purse> {}
  }

  interface Repaired {
    record Purse(int coins, int earned, int bought) implements Coins {
      public Purse {
        coins = earned + bought;
      }

      @FromFields("coins")
      public Purse(int coins) {
        this(coins, coins, 0);
      }
    }

    record Buy() implements Request<Buy, Purse> {}
  }

  interface WithLevel {
    record Purse(int coins, int earned, int bought, int level) {
      public Purse {
        coins = earned + bought;
        level = Math.max(level, 1);
      }
    }
  }

  interface WithLanguage {
    record Purse(int coins, int earned, int bought, String language) {
      public Purse {
        coins = earned + bought;
      }

      Purse(int coins, int earned, int bought) {
        this(coins, earned, bought, "en");
      }
    }
  }

  /// Gives 100 coins the same new value as an empty purse.
  interface MovesWithDefault {
    record Purse(int coins, long cents, int level) {
      public Purse {
        cents = coins != 0 ? coins * 100L : cents != 0 ? cents : 10_000;
        coins = 0;
      }
    }
  }

  interface MovesOnce {
    record Purse(int coins, int earned, int bought) {
      public Purse {
        if (earned == 0 && bought == 0) {
          earned = coins;
          coins = 0;
        }
      }
    }
  }

  interface ClearsWithLevel {
    record Purse(int coins, int level, int bought) {
      public Purse {
        coins = 0;
        level = Math.max(level, 1);
      }
    }
  }

  record Money(long cents, String currency) {}

  interface Old {
    record Bag(Money total, String label, List<String> items) {}
  }

  interface EmptiesMoney {
    record Bag(Money total, String label, List<String> items, long cents) {
      public Bag {
        total = new Money(cents, total.currency());
      }
    }
  }

  interface EmptiesText {
    record Bag(Money total, String label, List<String> items, List<String> words) {
      public Bag {
        label = String.join(" ", words);
      }
    }
  }

  interface Moves {
    record Bag(Money total, String label, List<String> items, List<String> things, int level) {
      public Bag {
        things = items.isEmpty() ? things : items;
        items = List.of();
      }
    }
  }

  interface Subtracts {
    record Purse(int coins, int earnedCents, int spentCents) {
      public Purse {
        coins = (earnedCents - spentCents) / 100;
      }
    }
  }

  record Show() implements Request<Show, String> {}

  record Approved() {}

  private static final Old.Bag BAG = new Old.Bag(new Money(5, "EUR"), "mine", List.of("hat"));

  private final MemoryStore store = new MemoryStore();

  private <S> String show(Class<S> state, S initial) {
    var type =
        ActorType.stateful(
                "player",
                Show.class,
                state,
                () -> initial,
                (present, show, ctx) -> {
                  ctx.save(present);
                  ctx.reply(show, present.toString());
                  return present;
                })
            .durable();
    try (var system =
        TestSystem.create(
            "game",
            t -> t.toleratingCrashes().withSystem(s -> s.withStore(store).withTypes(type)))) {
      return system.actor(type, "ada").ask(new Show());
    }
  }

  private <S> String rejection(Class<S> state, S initial) {
    return assertThrows(AskException.class, () -> show(state, initial)).getMessage();
  }

  @Test
  @Tag("DU-61")
  void stateIsUnreadableUntilItsRecordHasAConstructor() {
    show(First.Purse.class, new First.Purse(98765));

    String why = rejection(Stage3.Purse.class, new Stage3.Purse(0, 0, 0));

    assertTrue(
        why.matches(".*earned, bought.*Purse.*coins.*@FromFields\\(\\{\"coins\"}\\).*"), why);
    assertFalse(why.contains("98765"), why);
    assertEquals(
        "Purse[coins=98765, earned=98765, bought=0]",
        show(Repaired.Purse.class, new Repaired.Purse(0)));
  }

  @Test
  @Tag("DU-61")
  void defaultOfAnotherNewFieldHidesNoErasure() {
    show(First.Purse.class, new First.Purse(120));

    String why = rejection(WithLevel.Purse.class, new WithLevel.Purse(0, 0, 0, 0));

    assertTrue(why.contains("lacks the field earned, bought, level, and"), why);
  }

  @Test
  @Tag("DU-61")
  void constructorForAnotherNewFieldHidesNoErasure() {
    show(First.Purse.class, new First.Purse(120));

    String why = rejection(WithLanguage.Purse.class, new WithLanguage.Purse(0, 0, 0));

    assertTrue(why.contains("value of coins"), why);
  }

  @Test
  @Tag("DU-61")
  void movesWithDefaultNeedsFromFields() {
    show(First.Purse.class, new First.Purse(100));

    assertTrue(
        rejection(MovesWithDefault.Purse.class, new MovesWithDefault.Purse(0, 0, 0))
            .contains("@FromFields"));
  }

  @Test
  @Tag("DU-61")
  void movesOnceNeedsFromFields() {
    show(First.Purse.class, new First.Purse(120));

    assertTrue(
        rejection(MovesOnce.Purse.class, new MovesOnce.Purse(0, 0, 0)).contains("@FromFields"));
  }

  @Test
  @Tag("DU-61")
  void clearsWithLevelNeedsFromFields() {
    show(First.Purse.class, new First.Purse(120));

    assertTrue(
        rejection(ClearsWithLevel.Purse.class, new ClearsWithLevel.Purse(0, 0, 0))
            .contains("@FromFields"));
  }

  @Test
  @Tag("DU-61")
  void storedZeroOpens() {
    show(First.Purse.class, new First.Purse(0));

    assertEquals(
        "Purse[coins=0, earned=0, bought=0]", show(Stage3.Purse.class, new Stage3.Purse(0, 1, 1)));
  }

  @Test
  @Tag("DU-61")
  void nestedRecordMustNotLoseItsAmount() {
    show(Old.Bag.class, BAG);

    String why =
        rejection(EmptiesMoney.Bag.class, new EmptiesMoney.Bag(BAG.total, "", List.of(), 0));

    assertTrue(why.contains("value of total"), why);
  }

  @Test
  @Tag("DU-61")
  void stringMustNotBecomeEmpty() {
    show(Old.Bag.class, BAG);

    String why =
        rejection(EmptiesText.Bag.class, new EmptiesText.Bag(BAG.total, "", List.of(), List.of()));

    assertTrue(why.contains("value of label"), why);
  }

  @Test
  @Tag("DU-61")
  void valueThatIsComputedFromADifferenceMustNotBecomeZero() {
    show(First.Purse.class, new First.Purse(5));

    String why = rejection(Subtracts.Purse.class, new Subtracts.Purse(0, 0, 0));

    assertTrue(why.contains("value of coins"), why);
  }

  @Test
  @Tag("DU-61")
  void movesNeedsFromFields() {
    show(Old.Bag.class, BAG);

    assertTrue(
        rejection(Moves.Bag.class, new Moves.Bag(BAG.total, "", List.of(), List.of(), 0))
            .contains("@FromFields"));
  }

  private record Version<P extends Coins, B extends Request<B, P>>(
      ActorType<B> shops, WorkflowType<P, Integer> payouts) {
    Version(Class<P> purse, Class<B> protocol, P reply) {
      this(
          ActorType.statefulFrom(
                  "shop",
                  protocol,
                  Long.class,
                  0L,
                  (sold, buy, ctx) -> {
                    ctx.reply(buy, reply);
                    return sold + 1;
                  })
              .durable(),
          WorkflowType.resilient(
                  "payout",
                  purse,
                  Integer.class,
                  (input, flow) -> {
                    flow.receive(Approved.class);
                    return flow.step("pay", Integer.class, _ -> input.coins());
                  })
              .withMessages(Approved.class));
    }

    ActorSystem deploy(Path file) {
      return ActorSystem.create(
          "game",
          s ->
              s.withStore(Stores.sqlite(file))
                  .withAskTimeout(Duration.ofMinutes(1))
                  .withTypes(shops, payouts.actors()));
    }

    List<String> rehearse(Path file) {
      return Rehearsal.of(file, shops, payouts.actors()).run().findings().stream()
          .map(Object::toString)
          .toList();
    }
  }

  @Test
  @Tag("DU-61")
  void rehearsalFindsRepliesAndJournalsAndTheConstructorLetsThemContinue(@TempDir Path folder) {
    Path file = folder.resolve("game.db");
    var first = new Version<>(First.Purse.class, First.Buy.class, new First.Purse(120));
    try (var system = first.deploy(file)) {
      First.Purse purse = system.actor(first.shops, "main").askOnce("1", new First.Buy());
      var payout = first.payouts.on(system, "1").start(purse);
      Await.until("the payout waits", () -> payout.status().phase() == Phase.WAITING);
    }

    var third = new Version<>(Stage3.Purse.class, Stage3.Buy.class, new Stage3.Purse(0, 0, 0));
    List<String> findings = third.rehearse(file);
    assertEquals(2, findings.size(), findings::toString);
    assertTrue(findings.stream().allMatch(it -> it.contains("@FromFields")), findings::toString);
    try (var system = third.deploy(file)) {
      var unreadable =
          assertThrows(
              RequestFailedException.class,
              () -> system.actor(third.shops, "main").askOnce("1", new Stage3.Buy()));
      assertEquals(
          FailureClassification.STUCK, FailureClassification.of(Call.Kind.ASK, unreadable));
      var payout = third.payouts.on(system, "1");
      payout.deliver("approval", new Approved());
      Await.until("the payout is stuck", () -> payout.status().phase() == Phase.STUCK);
    }

    var repaired = new Version<>(Repaired.Purse.class, Repaired.Buy.class, new Repaired.Purse(0));
    assertEquals(List.of(), repaired.rehearse(file));
    try (var system = repaired.deploy(file)) {
      assertEquals(
          120, system.actor(repaired.shops, "main").askOnce("1", new Repaired.Buy()).coins());
      var payout = repaired.payouts.on(system, "1");
      payout.retry(); // instead of waiting a minute for the next attempt
      assertEquals(120, payout.result(Duration.ofMinutes(1)));
    }
  }
}
