package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ch.qos.logback.classic.Level;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.otp.CallResult;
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
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Servers and machines that count records, and save a count of zero when they have flushed them.
class SaveInCleanUpTest {
  /// The reply is the number of records that are not flushed.
  record Add(int records) implements Request<Add, Integer> {}

  static final class Server extends GenServer<Add, Integer> {
    @Override
    protected InitResult<Integer> init() {
      return ok(0);
    }

    @Override
    protected CallResult<Integer> handleCall(Request<Add, ?> request, Integer batch) {
      int next = Math.addExact(batch, ((Add) request).records());
      return reply((Add) request, next, next);
    }

    @Override
    protected void terminate(ExitReason reason, Integer batch) {
      ctx().save(0);
    }
  }

  static final class Machine extends GenStateMachine<Add, String, Integer> {
    private final Function<String, Object> flushed;

    Machine(Function<String, Object> flushed) {
      this.flushed = flushed;
    }

    @Override
    protected MachineInit<String, Integer> init() {
      return ok("open", 0);
    }

    @Override
    protected Transition<String, Integer> handleEvent(
        Event<Add> event, String state, Integer batch) {
      if (!(event instanceof Event.Call<Add>(Add add))) {
        return unexpected(event);
      }
      int next = Math.addExact(batch, add.records());
      return keepState(next, reply(add, next));
    }

    @Override
    protected void terminate(ExitReason reason, String state, Integer batch) {
      ctx().save(flushed.apply(state));
    }
  }

  private final LoggedErrors log = new LoggedErrors(Level.ERROR);
  private final ActorSystem system =
      ActorSystem.create("meters", s -> s.withStore(new MemoryStore()));

  @AfterEach
  void close() {
    system.close();
    log.close();
  }

  private static ActorType<Add> machine(String name, Function<String, Object> flushed) {
    return ActorType.of(name, Add.class, () -> GenServer.actor(() -> new Machine(flushed)))
        .withGenericState(StateAndData.class, String.class, Integer.class);
  }

  private static List<ActorType<Add>> types(String prefix) {
    return List.of(
        ActorType.of(prefix + "server", Add.class, () -> GenServer.actor(Server::new))
            .withState(Integer.class),
        machine(prefix + "machine", state -> new StateAndData<>(state, 0)));
  }

  @Test
  @Tag("GS-31")
  void saveCountsAtATrialMove() {
    for (var type : types("")) {
      ActorRef<Add> meter = system.actor(TestActors.moving(type), "1");
      assertEquals(List.of(5, 1), List.of(meter.ask(new Add(5)), meter.ask(new Add(1))));
    }
  }

  @Test
  @Tag("GS-31")
  void saveIsStoredAtAStopButNotAfterACrash() {
    for (var type : types("")) {
      ActorRef<Add> meter = system.actor(type.durable(), "1");
      assertEquals(5, meter.ask(new Add(5)));
      GenServer.stop(meter);
      assertEquals(1, meter.ask(new Add(1)));
      assertThrows(AskException.class, () -> meter.ask(new Add(Integer.MAX_VALUE)));
      assertEquals(2, meter.ask(new Add(1)));
    }
  }

  @Test
  @Tag("GS-31")
  void machineThatSavesOnlyItsDataKeepsItsState() {
    ActorRef<Add> moving = system.actor(TestActors.moving(machine("moving", _ -> 0)), "1");
    assertEquals(List.of(5, 6), List.of(moving.ask(new Add(5)), moving.ask(new Add(1))));
    ActorRef<Add> stored = system.actor(machine("stored", _ -> 0).durable(), "1");
    assertEquals(5, stored.ask(new Add(5)));
    GenServer.stop(stored);
    assertEquals(6, stored.ask(new Add(1)));
  }

  @Test
  @Tag("long")
  @Tag("GS-31")
  void saveCountsAtAMoveToAnotherNode() {
    var types = new ArrayList<>(types(""));
    types("durable-").forEach(it -> types.add(it.durable()));
    types.replaceAll(it -> it.withRole("worker"));
    try (var cluster = new Deploys(1, types)) {
      for (int deploy = 0; deploy < 2; deploy++) {
        for (var type : types) {
          assertEquals(5, cluster.caller().actor(type, "1").ask(new Add(5)), type::name);
        }
        cluster.roll();
      }
    }
  }
}
