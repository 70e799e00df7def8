package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.durable.Index;
import dev.talma.durable.StoreException;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("setups")
class FindTest extends DataTestBase {
  private List<String> find(String key) {
    return system().find(type(), Order.STATUS, key, "", 1_000);
  }

  @Test
  @Tag("DA-1")
  void pagesShowEachConfirmedChangeAndStartNoActor() {
    String odd = "z'; drop table talma_state; --\\\0";
    List.of("c", "a", odd, "b").forEach(name -> change(name, "open"));
    change("b", "paid+" + odd);
    assertEquals(List.of("a", "c", odd), find("open"));
    assertEquals(List.of("b"), find("paid"));
    assertEquals(List.of("b"), find(odd));
    change("a", "none");
    crash();
    long spawned = system().counters().live();
    assertEquals(List.of("c"), system().find(type(), Order.STATUS, "open", "", 1));
    assertEquals(List.of(odd), system().find(type(), Order.STATUS, "open", "c", 5));
    assertEquals(List.of("a", "b"), system().names(type(), "", 2));
    assertEquals(List.of("c", odd), system().names(type(), "b", 5));
    assertEquals(spawned, system().counters().live());
  }

  @Test
  @Tag("DA-1")
  void deletedAndExpiredStatesAreNotFound() {
    types = List.of(Order.TYPE.withStateExpiry(Duration.ofHours(1)));
    List.of("deleted", "expired", "kept").forEach(name -> change(name, "open"));
    order("deleted").ask(new Order.Delete());
    assertEquals(List.of("expired", "kept"), find("open"));
    time.advance(Duration.ofMinutes(40));
    change("kept", "open");
    time.advance(Duration.ofMinutes(21));
    assertEquals(List.of("kept"), find("open"));
    assertEquals(List.of("kept"), system().names(type(), "", 9));
    change("expired", "open"); // its actor still runs, and its keys have not changed
    assertEquals(List.of("expired", "kept"), find("open"));
  }

  @Test
  @Tag("DA-2")
  @Tag("long")
  void newIndexIsFilledAndChangesOfOlderCodeAreRepaired() {
    types = List.of(Order.PLAIN);
    List<String> names = IntStream.range(1_000, 1_250).mapToObj(String::valueOf).toList();
    names.stream()
        .map(name -> order(name).askAsync(new Order.Change("open")))
        .toList()
        .forEach(CompletableFuture::join);
    crash();
    types = List.of(Order.TYPE);
    assertEquals(names, find("open"));
    change("1001", "paid");
    crash();
    types = List.of(Order.PLAIN);
    change("1001", "late");
    change("1249", "late");
    crash();
    types = List.of(Order.TYPE);
    Await.untilPasses(PATIENCE, () -> assertEquals(List.of("1001", "1249"), find("late")));
    assertEquals(List.of(), find("paid"));
    assertEquals(248, find("open").size());
  }

  @Test
  @Tag("DA-2")
  void findFailsWhileIndexIsBeingFilled() {
    change("a", "open");
    crash();
    Gate gate = Gate.closed("index", PATIENCE);
    Index<Order.State> slow =
        Index.of(
            "slow",
            Order.State.class,
            state -> {
              assertDoesNotThrow(gate::pass);
              return Set.of(state.status());
            });
    ActorType<Order> type = Order.TYPE.withIndex(slow);
    try (var system =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(stores.get()).withTypes(type).withAskTimeout(Duration.ofMillis(100)))) {
      gate.awaitArrival();
      assertContains(
          "still being filled",
          assertThrows(StoreException.class, () -> system.find(type, slow, "open", "", 9)));
      gate.open();
      Await.untilPasses(
          PATIENCE, () -> assertDoesNotThrow(() -> system.find(type, slow, "open", "", 9)));
      assertEquals(List.of("a"), system.find(type, slow, "open", "", 9));
    }
  }

  /// Stores a state that the function of the new index fails for, beside a good state.
  private void addIndexOverBadState() {
    types = List.of(Order.PLAIN);
    change("good", "open");
    change("bad", "open+" + "x".repeat(256));
    crash();
    types = List.of(Order.TYPE);
    var failure = assertThrows(IllegalStateException.class, () -> find("open"));
    assertContains("index \"status\" has no keys for the state of order:bad", failure);
    assertContains("more than 255", failure.getCause());
  }

  @Test
  @Tag("DA-2")
  void findThrowsUntilTheFunctionWorksForEachStoredState() {
    addIndexOverBadState();
    crash();
    assertThrows(IllegalStateException.class, () -> find("open"));
    assertEquals(List.of("bad", "good"), system().names(type(), "", 9));
    crash();
    Index<Order.State> fixed =
        Index.of("status", Order.State.class, state -> Set.of(state.status().substring(0, 4)));
    types = List.of(Order.PLAIN.withIndex(fixed));
    assertEquals(List.of("bad", "good"), find("open"));
  }

  @Test
  @Tag("DA-2")
  void findWorksWhenTheBadStateHasChanged() {
    addIndexOverBadState();
    change("bad", "open");
    assertEquals(List.of("bad", "good"), find("open"));
  }

  @Test
  @Tag("DA-2")
  void findWorksWhenTheBadStateIsErased() {
    addIndexOverBadState();
    system().erase(type(), "bad");
    assertEquals(List.of("good"), find("open"));
  }

  @Test
  @Tag("DA-2")
  void failingIndexAndStatesWithoutKeysDoNotStopAnotherIndex() {
    change("a", "open");
    change("b", "none");
    crash();
    Index<Order.State> failing =
        Index.of("failing", Order.State.class, state -> Set.of(state.notes().getFirst()));
    types = List.of(Order.TYPE.withIndex(failing));
    assertThrows(IllegalStateException.class, () -> system().find(type(), failing, "x", "", 9));
    assertEquals(List.of("a"), find("open"));
  }

  @Test
  @Tag("DA-3")
  void badCallsAndKeysAreRefused() {
    Index<Order.State> other = Index.of("other", Order.State.class, _ -> Set.of());
    assertContains(
        "no index \"other\"",
        assertThrows(
            IllegalArgumentException.class, () -> system().find(type(), other, "x", "", 1)));
    assertThrows(IllegalArgumentException.class, () -> system().names(type(), "", 0));
    assertThrows(IllegalArgumentException.class, () -> Order.TYPE.withIndex(Order.STATUS));
    assertThrows(
        IllegalArgumentException.class,
        () -> Order.TYPE.withIndex(Index.of("text", String.class, Set::of)));
    change("a", "open");
    assertContains(
        "more than 255", assertThrows(AskException.class, () -> change("a", "x".repeat(256))));
    assertEquals("open", order("a").ask(new Order.Read()).status());
    assertEquals(List.of("a"), find("open"));
  }

  @Test
  @Tag("DA-2")
  void indexIsFilledWhileActorCommitsWithoutChangingItsState() {
    change("a", "open");
    crash();
    var started = new CompletableFuture<ActorRef<Order>>();
    var ids = new AtomicInteger();
    Index<Order.State> raced =
        Index.of(
            "raced",
            Order.State.class,
            state -> {
              // a commit between each read of the state and the write of its keys
              started.join().askOnce("id" + ids.incrementAndGet(), new Order.Erase());
              return Set.of(state.status());
            });
    types = List.of(Order.TYPE.withIndex(raced));
    started.complete(order("a"));
    assertEquals(List.of("a"), system().find(type(), raced, "open", "", 9));
  }

  @Test
  @Tag("DA-22")
  void keysFollowChangedFunction() {
    change("a", "open");
    crash();
    Index<Order.State> changed =
        Index.of("status", Order.State.class, state -> Set.of("is " + state.status()));
    types = List.of(Order.PLAIN.withIndex(changed));
    Await.untilPasses(PATIENCE, () -> assertEquals(List.of("a"), find("is open")));
    assertEquals(List.of(), find("open"));
  }
}
