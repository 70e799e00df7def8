package dev.talma.durable.classes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.TalmaException;
import dev.talma.codec.KnownAs;
import dev.talma.durable.Store;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs versions of a program, one after the other, on one store.
@ParameterizedClass
@ValueSource(strings = {"memory", "sqlite"})
@FirstSetupIsQuick
class ChangedClassesTest {
  private static final Duration LONG = Duration.ofSeconds(20);

  /// Applies a change to the state, and returns the new state as text. Change -1 deletes the state.
  record Apply(int change) implements Request<Apply, String> {}

  record First(String owner, long balance) {}

  record Renamed(String owner, long cents) {}

  record Known(String owner, @KnownAs("balance") long cents) {}

  record Convenient(String owner, long balance, long overdraft) {
    Convenient(String owner, long overdraft) {
      this(owner, 0, overdraft);
    }
  }

  record Reserving(String owner, long balance, long reserved) {}

  private final Supplier<Store> store;

  ChangedClassesTest(String kind, @TempDir Path folder) {
    MemoryStore memory = new MemoryStore();
    this.store = () -> kind.equals("memory") ? memory : Stores.sqlite(folder.resolve("bank.db"));
  }

  private static <S> ActorType<Apply> type(S first, List<UnaryOperator<S>> changes) {
    return ActorType.of(
            "account",
            Apply.class,
            () ->
                Actor.<Apply, S>stateful(
                    () -> first,
                    (state, apply, ctx) -> {
                      if (apply.change < 0) {
                        ctx.deleteState();
                      }
                      S next = apply.change < 0 ? first : changes.get(apply.change).apply(state);
                      ctx.reply(apply, next.toString());
                      return next;
                    }))
        .withState(first.getClass())
        .durable();
  }

  private ActorSystem system() {
    return ActorSystem.create("bank", settings -> settings.withStore(store.get()));
  }

  private <S> String run(S first, UnaryOperator<S> change) {
    try (ActorSystem system = system()) {
      return system.actor(type(first, List.of(change)), "ann").ask(new Apply(0), LONG);
    }
  }

  private static void assertCause(String text, Throwable thrown) {
    List<String> messages = new ArrayList<>();
    for (Throwable each = thrown; each != null; each = each.getCause()) {
      messages.add(String.valueOf(each.getMessage()));
    }
    assertTrue(messages.toString().contains(text), messages::toString);
  }

  private void deposit500() {
    assertEquals(
        "First[owner=ann, balance=500]", run(new First("ann", 0), _ -> new First("ann", 500)));
  }

  @Test
  @Tag("CC-3")
  void convenienceConstructorDoesNotGetTheBalance() {
    deposit500();
    assertEquals(
        "Convenient[owner=ann, balance=500, overdraft=0]",
        run(new Convenient("new", 100), it -> it));
  }

  @Test
  @Tag("CC-3")
  void renamedFieldIsRefusedAndTheStateStays() {
    deposit500();
    assertCause(
        "@KnownAs(\"balance\")",
        assertThrows(
            TalmaException.class,
            () -> run(new Renamed("", 0), it -> new Renamed(it.owner, it.cents + 1))));
    assertEquals("Known[owner=ann, cents=500]", run(new Known("", 0), it -> it));
  }

  @Test
  @Tag("CC-3")
  void refusalIsLoggedBeforeAnyMessage() {
    deposit500();
    ActorType<Apply> renamed = type(new Renamed("", 0), List.of());
    try (LoggedErrors log = new LoggedErrors();
        ActorSystem _ =
            ActorSystem.create("bank", s -> s.withStore(store.get()).withTypes(renamed))) {
      Await.until(
          "the log has the refusal",
          LONG,
          () -> log.messages().contains("No actor of the type account can start"));
    }
  }

  private void reserve200() {
    deposit500();
    assertEquals(
        "Reserving[owner=ann, balance=300, reserved=200]",
        run(new Reserving("", 0, 0), it -> new Reserving(it.owner, it.balance - 200, 200)));
  }

  /// Sends requests to the first version, without waiting for the replies in between.
  private void rollBack(int... changes) {
    UnaryOperator<First> addOne = it -> new First(it.owner, it.balance + 1);
    try (ActorSystem system = system()) {
      ActorRef<Apply> ann = system.actor(type(new First("new", 0), List.of(addOne)), "ann");
      for (int change : changes) {
        var _ = ann.askAsync(new Apply(change), LONG);
      }
      assertTrue(ann.ask(new Apply(0), LONG).startsWith("First"));
    }
  }

  @Test
  @Tag("CC-5")
  void rollbackKeepsTheNewField() {
    reserve200();
    rollBack(0, 0);
    assertEquals(
        "Reserving[owner=ann, balance=303, reserved=200]", run(new Reserving("", 0, 0), it -> it));
  }

  @Test
  @Tag("CC-6")
  void deletedStateTakesTheNewFieldAlong() {
    reserve200();
    rollBack(0, -1);
    assertEquals(
        "Reserving[owner=new, balance=1, reserved=0]", run(new Reserving("", 0, 0), it -> it));
  }

  record Line(int count) {}

  record Cart(List<Line> lines) {}

  record GiftLine(int count, boolean isGift) {}

  record GiftCart(List<GiftLine> lines) {}

  @Test
  @Tag("CC-5")
  void onlyTheAmbiguousWriteIsRefused() {
    Cart empty = new Cart(List.of());
    String _ = run(empty, _ -> new Cart(List.of(new Line(1))));
    String _ = run(new GiftCart(List.of()), _ -> new GiftCart(List.of(new GiftLine(1, true))));
    assertCause(
        "The stored state has the field isGift",
        assertThrows(TalmaException.class, () -> run(empty, _ -> new Cart(List.of(new Line(2))))));
    String _ = run(empty, it -> new Cart(List.of(new Line(5), it.lines.getFirst())));
    assertEquals(
        "GiftCart[lines=[GiftLine[count=5, isGift=false], GiftLine[count=1, isGift=true]]]",
        run(new GiftCart(List.of()), it -> it));
  }

  record Card(@Nullable String holder, Currency currency, @Nullable YearMonth expiry) {}

  @Test
  @Tag("CC-1")
  @Tag("CC-2")
  void nullAndValuesOfTheJdkSurviveRestart() {
    Card first = new Card("", Currency.getInstance("USD"), null);
    Card card = new Card(null, Currency.getInstance("EUR"), YearMonth.of(2030, 1));
    String _ = run(first, _ -> card);
    assertEquals(card.toString(), run(first, it -> it));
  }
}
