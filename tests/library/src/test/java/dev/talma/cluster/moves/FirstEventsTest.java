package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.Supervision;
import dev.talma.durable.ActorId;
import dev.talma.otp.CallResult;
import dev.talma.otp.CastResult;
import dev.talma.otp.Event;
import dev.talma.otp.GenServer;
import dev.talma.otp.GenStateMachine;
import dev.talma.otp.InitResult;
import dev.talma.otp.MachineInit;
import dev.talma.otp.StateAndData;
import dev.talma.otp.Transition;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The first events of a server or a machine, which starts with a saved state.
@Tag("GS-4")
class FirstEventsTest {
  sealed interface Shop {}

  record Load() implements Shop {}

  record Sell() implements Shop, Request<Shop, Integer> {}

  static class Stock extends GenServer<Shop, Integer> {
    @Override
    protected InitResult<Integer> init() {
      return ok(0, continueWith(new Load()));
    }

    @Override
    protected CastResult<Integer> handleContinue(Shop load, Integer stock) {
      return noReply(100);
    }

    @Override
    protected CallResult<Integer> handleCall(Request<Shop, ?> sell, Integer stock) {
      return reply((Sell) sell, stock - 1, stock - 1);
    }
  }

  static class RestoredStock extends Stock {
    @Override
    protected InitResult<Integer> init() {
      ctx().onRestore(Integer.class, stock -> stock);
      return super.init();
    }
  }

  static final class RestoredMachine extends GenStateMachine<Shop, String, Integer> {
    @Override
    protected boolean stateEnter() {
      return true;
    }

    @Override
    protected MachineInit<String, Integer> init() {
      ctx().onRestore(StateAndData.class, (StateAndData<String, Integer> saved) -> saved);
      return ok("open", 0);
    }

    @Override
    protected Transition<String, Integer> handleEvent(
        Event<Shop> event, String phase, Integer stock) {
      return event instanceof Event.Call<Shop>(Sell sell)
          ? keepState(stock - 1, reply(sell, stock - 1))
          : keepState(100);
    }
  }

  private static final ActorType<Shop> SERVER =
      ActorType.of("server", Shop.class, () -> GenServer.actor(RestoredStock::new))
          .withState(Integer.class);
  private static final ActorType<Shop> MACHINE =
      ActorType.of("machine", Shop.class, () -> GenServer.actor(RestoredMachine::new))
          .withGenericState(StateAndData.class, String.class, Integer.class)
          .durable();

  private static List<Integer> threeSalesWithMoves(ActorType<Shop> type) {
    try (var system =
        TestSystem.create("shop", s -> s.withSystem(it -> it.withStore(new MemoryStore())))) {
      var actor = system.actor(TestActors.moving(type), "1");
      return Stream.generate(() -> actor.ask(new Sell())).limit(3).toList();
    }
  }

  @Test
  void hookRunsInPlaceOfTheFirstEvents() {
    try (var log = new LoggedErrors(Level.WARN)) {
      for (var type : List.of(SERVER, SERVER.durable(), MACHINE)) {
        assertEquals(List.of(99, 98, 97), threeSalesWithMoves(type));
      }
      assertEquals(List.of(), log.messages());
    }
  }

  @Test
  void withoutTheHookTheContinuationRunsAgainAndIsReportedOnce() {
    var type =
        ActorType.of("stock", Shop.class, () -> GenServer.actor(Stock::new))
            .withState(Integer.class);
    try (var log = new LoggedErrors(Level.WARN)) {
      assertEquals(List.of(99, 99, 99), threeSalesWithMoves(type));
      assertEquals(1, log.messages().size());
      assertTrue(log.next("has replaced that state").contains("onRestore"));
    }
  }

  @Test
  void continuationThatHasFailedRunsAgainInSpiteOfTheHook() {
    var loads = new AtomicInteger();
    class Flaky extends RestoredStock {
      @Override
      protected CastResult<Integer> handleContinue(Shop load, Integer stock) {
        if (loads.incrementAndGet() == 1) {
          throw new IllegalStateException("the warehouse is down");
        }
        return noReply(100);
      }
    }
    var type =
        ActorType.of("flaky", Shop.class, () -> GenServer.actor(Flaky::new))
            .withState(Integer.class)
            .durable();
    try (var system =
        TestSystem.create(
            "shop", s -> s.toleratingCrashes().withSystem(it -> it.withStore(new MemoryStore())))) {
      var actor = system.actor(type, "1");
      int left;
      try {
        left = actor.ask(new Sell());
      } catch (AskException _) { // the failed start may fail this ask
        left = actor.ask(new Sell());
      }
      assertEquals(List.of(99, 2), List.of(left, loads.get()));
    }
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  @Tag("GS-32")
  void serverThatResumesWaitsForItsLoadAndStoresNoPlaceholder(boolean isDurable, boolean hasHook) {
    var loads = new AtomicInteger();
    class Flaky extends Stock {
      @Override
      protected InitResult<Integer> init() {
        if (hasHook) {
          ctx().onRestore(Integer.class, (Integer stock) -> stock);
        }
        return super.init();
      }

      @Override
      protected CastResult<Integer> handleContinue(Shop load, Integer stock) {
        if (loads.incrementAndGet() < 4) {
          throw new IllegalStateException("the warehouse is down");
        }
        return noReply(100);
      }

      @Override
      protected void terminate(ExitReason reason, Integer stock) {
        ctx().save(stock);
      }
    }
    var inMemory =
        ActorType.of(
                "flaky",
                Shop.class,
                () -> GenServer.<Shop>actor(Flaky::new).supervised(Supervision.resume()))
            .withState(Integer.class);
    var store = new MemoryStore();
    try (var system =
        TestSystem.create(
            "shop",
            s -> s.toleratingCrashes().withVirtualTime().withSystem(it -> it.withStore(store)))) {
      var actor = system.actor(isDurable ? inMemory.durable() : inMemory, "1");
      var sale = actor.askAsync(new Sell(), Duration.ofHours(1));
      system.settle();
      assertFalse(sale.isDone(), "the back-off has not passed");
      assertEquals(Optional.empty(), store.state(new ActorId("flaky", "1")));

      system.advanceThrough(Duration.ofMinutes(1));
      assertEquals(List.of(99, 4), List.of(sale.join(), loads.get()));
    }
  }

  @Test
  @Tag("C-73")
  void timeoutOfInitThatCannotMoveFailsTheStart() {
    record Unsendable(Runnable task) {}
    class Waiting extends GenStateMachine<Shop, String, Integer> {
      @Override
      protected MachineInit<String, Integer> init() {
        return ok("open", 0, stateTimeout(Duration.ofHours(1), new Unsendable(() -> {})));
      }

      @Override
      protected Transition<String, Integer> handleEvent(
          Event<Shop> event, String phase, Integer stock) {
        return keepStateAndData();
      }
    }
    var type =
        ActorType.of("waiting", Shop.class, () -> GenServer.<Shop>actor(Waiting::new))
            .withGenericState(StateAndData.class, String.class, Integer.class);
    try (var system = TestSystem.create("shop", s -> s.toleratingCrashes())) {
      var actor = system.actor(TestActors.moving(type), "1");
      var failure = assertThrows(AskException.class, () -> actor.ask(new Sell()));
      assertTrue(failure.getMessage().contains("and lose a timeout"), failure::getMessage);
    }
  }

  @Test
  @Tag("long")
  void durableServerAndMachineWithFirstEventsRunOnACluster() {
    var types = List.of(SERVER.durable().withRole("worker"), MACHINE.withRole("worker"));
    try (var cluster = new Deploys(1, types)) {
      for (int left : List.of(99, 98)) {
        types.forEach(
            type -> assertEquals(left, cluster.caller().actor(type, "1").ask(new Sell())));
        cluster.roll();
      }
    }
  }
}
