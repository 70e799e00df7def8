package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.durable.data.Purses.Add;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests what the start of a durable actor does to its stored state and reminders.
@ParameterizedClass
@MethodSource("setups")
class FirstStateTest extends DataTestBase {
  record Box(Object content) {}

  private int ask(ActorType<Add> type, int coins) {
    types = List.of(type);
    return system().actor(type, "ada").ask(new Add(coins));
  }

  private static ActorType<Add> purses() {
    return ActorType.statefulFrom(
            "purse",
            Add.class,
            Integer.class,
            100,
            (balance, add, ctx) -> {
              ctx.reply(add, balance + add.coins());
              return add.coins() == 0 ? balance : Integer.valueOf(balance + add.coins());
            })
        .durable();
  }

  @Test
  @Tag("DU-57")
  void readOfANewNameStoresNothing() {
    ActorType<Add> purses = purses();
    assertEquals(100, ask(purses, 0));
    assertEquals(List.of(), system().names(purses, "", 9));
    assertEquals(105, ask(purses, 5));
    crash();
    assertEquals(105, ask(purses, 0));
  }

  private static ActorType<Add> boxes(Object content) {
    return ActorType.statefulFrom(
        "box", Add.class, Box.class, new Box(content), (box, _, _) -> box);
  }

  @Test
  @Tag("DU-57")
  void initialValueMustBeImmutable() {
    for (Object mutable :
        List.of(
            new ArrayList<>(),
            new int[1],
            new AtomicInteger(),
            Map.of("cart", Optional.of(new ArrayList<>())),
            Collections.unmodifiableList(new ArrayList<>()))) {
      assertContains(
          "may be mutable", assertThrows(IllegalArgumentException.class, () -> boxes(mutable)));
    }
    Object immutable =
        List.of(
            Map.of("a", Set.of(new Box(1L))),
            Collections.emptyList(),
            Optional.of(BigDecimal.ONE),
            Instant.EPOCH,
            Setup.MEMORY);
    assertEquals(Optional.of(Box.class), boxes(immutable).state());
  }

  @Test
  @Tag("DU-54")
  void saveBeforeSavedIsRejectedWithAndWithoutAStoredState() {
    Handler<Add> blind = (add, ctx) -> ctx.save(add.coins());
    Actor<Add> loop = (mailbox, ctx) -> blind.handle(mailbox.take(), ctx);
    for (Actor<Add> actor : List.of(Actor.handler(() -> blind), loop)) {
      var type = ActorType.of("purse", Add.class, () -> actor).withState(Integer.class).durable();
      assertContains(
          "has not begun with ctx.saved", assertThrows(AskException.class, () -> ask(type, 1)));
      crash();
      int _ = ask(purses(), 5);
      crash();
    }
    assertEquals(110, ask(purses(), 0));
  }

  /// {@return in how many days the reminder is due after a start today, and another one in a week}
  private int daysAfterSecondStart(Consumer<Context<Add>> first, Consumer<Context<Add>> second) {
    int _ = ask(trials(first), 0);
    crash();
    time.advance(Duration.ofDays(7));
    return ask(trials(second), 0);
  }

  private static ActorType<Add> trials(Consumer<Context<Add>> start) {
    return ActorType.stateful(
            "trial",
            Add.class,
            Integer.class,
            (Context<Add> ctx) -> {
              start.accept(ctx);
              return 0;
            },
            (state, add, ctx) -> {
              Instant due = ctx.reminder("end").orElseThrow().due();
              ctx.reply(add, (int) Duration.between(ctx.now(), due.plusSeconds(1)).toDays());
              return state;
            })
        .durable();
  }

  private static Consumer<Context<Add>> endsIn(int days, int message) {
    return ctx -> ctx.remind("end", Duration.ofDays(days), new Add(message));
  }

  @Test
  @Tag("DU-55")
  void startKeepsAnEarlierReminder() {
    assertEquals(7, daysAfterSecondStart(endsIn(14, 1), endsIn(14, 1)));
  }

  @Test
  @Tag("DU-55")
  void startCanBringAReminderForward() {
    assertEquals(2, daysAfterSecondStart(endsIn(14, 1), endsIn(2, 1)));
  }

  @Test
  @Tag("DU-55")
  void startReplacesAReminderWithAnotherMessage() {
    assertEquals(14, daysAfterSecondStart(endsIn(14, 1), endsIn(14, 2)));
  }

  @Test
  @Tag("DU-55")
  void startRenewsAReminderThatItCancelsFirst() {
    Consumer<Context<Add>> cancels = ctx -> ctx.cancelReminder("end");
    assertEquals(14, daysAfterSecondStart(endsIn(14, 1), cancels.andThen(endsIn(14, 1))));
  }
}
