package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Restart;
import dev.talma.otp.CastResult;
import dev.talma.otp.Event;
import dev.talma.otp.GenServer;
import dev.talma.otp.GenStateMachine;
import dev.talma.otp.InitResult;
import dev.talma.otp.MachineInit;
import dev.talma.otp.StateAndData;
import dev.talma.otp.Transition;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A durable server or machine polls with the timeout that no store keeps. Only the name "feed" always runs.
class PollingServerTest {
  private static final Duration PERIOD = Duration.ofSeconds(10);
  private static final Duration THREE_ROUNDS = Duration.ofSeconds(35);

  private final List<String> polls = new CopyOnWriteArrayList<>();
  private final MemoryStore store = new MemoryStore();

  private int poll(String name, int offset) {
    polls.add(name + offset);
    return offset + 1;
  }

  private static void obey(String message) {
    if (message.equals("crash")) {
      throw new IllegalStateException(message);
    }
  }

  private final class Server extends GenServer<String, Integer> {
    @Override
    protected InitResult<Integer> init() {
      return ok(0, timeout(PERIOD));
    }

    @Override
    protected CastResult<Integer> handleTimeout(Integer offset) {
      return noReply(poll(self().name(), offset), timeout(PERIOD));
    }

    @Override
    protected CastResult<Integer> handleInfo(String message, Integer offset) {
      obey(message);
      return noReply(offset);
    }
  }

  private final class Machine extends GenStateMachine<String, String, Integer> {
    @Override
    protected MachineInit<String, Integer> init() {
      return ok("polling", 0, eventTimeout(PERIOD));
    }

    @Override
    protected Transition<String, Integer> handleEvent(
        Event<String> event, String state, Integer offset) {
      if (event instanceof Event.Info<String>(String message)) {
        obey(message);
        return keepStateAndData();
      }
      return keepState(poll(self().name(), offset), eventTimeout(PERIOD));
    }
  }

  private ActorType<String> pollers(boolean isMachine) {
    Actor<String> actor = isMachine ? GenServer.actor(Machine::new) : GenServer.actor(Server::new);
    var type = ActorType.of("poller", String.class, () -> actor.supervised(Restart.always()));
    return (isMachine
            ? type.withGenericState(StateAndData.class, String.class, Integer.class)
            : type.withState(Integer.class))
        .durable()
        .withAlwaysRunning("feed");
  }

  private TestSystem start(ActorType<String> type) {
    return TestSystem.create(
        "news",
        test ->
            test.withVirtualTime()
                .toleratingCrashes()
                .withSystem(it -> it.withStore(store).withTypes(type)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("DU-64")
  void loadSetsTheTimeoutOfInitOnlyIfTheActorAlwaysRuns(boolean isMachine) {
    var type = pollers(isMachine);
    for (int run = 0; run < 2; run++) {
      polls.clear();
      try (var system = start(type)) {
        var _ = system.actor(type, "feed");
        var _ = system.actor(type, "other");
        system.settle();
        system.advanceThrough(THREE_ROUNDS);
      }
    }
    assertEquals(List.of("feed3", "feed4", "feed5"), polls);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("DU-64")
  void restartsBringNoCancelledTimeoutBack(boolean isMachine) {
    var type = pollers(isMachine);
    try (var system = start(type)) {
      for (String message : List.of("pause", "crash", "crash")) {
        system.actor(type, "feed").send(message);
        system.settle();
        system.advanceThrough(THREE_ROUNDS);
      }
    }
    assertEquals(List.of(), polls);
  }
}
