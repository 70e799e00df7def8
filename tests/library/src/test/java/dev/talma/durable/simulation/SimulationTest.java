package dev.talma.durable.simulation;

import static dev.talma.durable.simulation.Mistake.workflow;
import static dev.talma.durable.simulation.PlantedMistakesTest.SEEDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.simulation.Mistake.Add;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.ExpectationError;
import dev.talma.testkit.Fault;
import dev.talma.testkit.Simulation;
import dev.talma.testkit.Trial;
import dev.talma.workflow.Limit;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(600) // for the seeds of the soak
class SimulationTest {
  private static final ActorType<Add> ACCOUNT = Mistake.account((_, _) -> {});
  private static final Simulation ONCE = Simulation.defaults().withSeed(1);

  private static Simulation only(Fault fault) {
    return ONCE.without(EnumSet.complementOf(EnumSet.of(fault)).toArray(Fault[]::new));
  }

  private static void assertFails(
      String text, Simulation simulation, Simulation.Scenario scenario) {
    var error = assertThrows(ExpectationError.class, () -> simulation.check(scenario));
    assertTrue(error.getMessage().contains(text), error::getMessage);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = ".*SERVICE.*")
  void faultHasItsEffect(Fault fault) {
    only(fault)
        .withFaults(1, 1)
        .check(trial -> {
          var handled = new AtomicInteger();
          var type = Mistake.account((_, _) -> handled.incrementAndGet());
          trial.start(new MemoryStore(), type);
          ActorSystem first = trial.system();
          trial.request(system -> system.actor(type, "a").ask(new Add(1)));
          int balance = trial.settle().actor(type, "a").ask(new Add(0));
          assertEquals(List.of(fault), trial.faults());
          assertEquals(
              switch (fault) {
                case CRASH_BEFORE_COMMIT -> List.of(2, 1, true);
                case CRASH_AFTER_COMMIT -> List.of(2, 2, true);
                case STORE_OUTAGE, REPEATED_REQUEST -> List.of(2, 2, false);
                case MOVE -> List.of(2, 1, false);
                case RESTART -> List.of(1, 1, true);
                default -> List.of(1, 1, false);
              },
              List.of(handled.get(), balance, first.isTerminated()));
        });
  }

  @ParameterizedTest
  @CsvSource({"LOST_SERVICE_ANSWER, 2, false", "SERVICE_OUTAGE, 1, true"})
  void faultOfAServiceHasItsEffect(Fault fault, int effects, boolean takesAMinute) {
    only(fault)
        .withFaults(1, 1)
        .check(trial -> {
          var calls = new AtomicInteger();
          Runnable service = trial.service(Runnable.class, calls::incrementAndGet);
          trial.start(new MemoryStore(), ACCOUNT);
          Instant later = trial.clock().instant().plusSeconds(59);
          trial.submit(_ -> service.run());
          assertEquals(effects, calls.get());
          assertEquals(takesAMinute, trial.clock().instant().isAfter(later));
        });
  }

  @Test
  void faultsRepeatWithTheSeed() {
    assertEquals(repeatedRequests(1), repeatedRequests(1));
    assertNotEquals(repeatedRequests(1), repeatedRequests(2));
  }

  private static List<Integer> repeatedRequests(long seed) {
    List<Integer> sent = new ArrayList<>();
    ONCE.withSeed(seed)
        .check(trial -> {
          trial.start(new MemoryStore(), ACCOUNT);
          IntStream.range(0, 30).forEach(i -> trial.submit(_ -> sent.add(i)));
        });
    return sent;
  }

  @Test
  void failureNamesOnlyTheFaultsThatItNeeds() {
    assertFails(
        """
        (2 of 5):
          REPEATED_REQUEST at request 2 of the scenario
          REPEATED_REQUEST at request 4 of the scenario
        Repeat it with withSeed(17)\
        """,
        ONCE.withSeed(17).withFaults(5, 1),
        trial -> {
          int[] sent = new int[5];
          trial.start(new MemoryStore(), ACCOUNT);
          IntStream.range(0, 5).forEach(i -> trial.submit(_ -> sent[i]++));
          assertTrue(sent[1] + sent[3] < 4);
        });
  }

  @Test
  void stuckWorkflowFailsTheTrial() {
    var type =
        workflow(_ -> {
          throw new IllegalStateException("a typo");
        });
    assertFails(
        "a typo",
        ONCE,
        trial -> {
          trial.start(new MemoryStore(), type.actors());
          trial.request(system -> type.on(system, "a").start(1));
        });
  }

  @Test
  void misuseIsExplained() {
    assertFails("Call trial.start first", ONCE, Trial::settle);
    assertFails("need trial.sleep", ONCE, _ -> assertEquals(1, 0));
    assertFails("without any fault", ONCE, trial -> trial.clients(2, i -> assertEquals(0, i)));
    assertFails("is no interface", ONCE, trial -> trial.service(FakeBank.class, new FakeBank()));
    assertFails(
        "Remove withStore",
        ONCE,
        trial -> trial.start(new MemoryStore(), s -> s.withStore(new MemoryStore())));
    assertFails(
        "has not ended",
        ONCE.withPatience(Duration.ofMillis(20)),
        _ -> new CountDownLatch(1).await());
    assertFails(
        "\"account\" is missing",
        ONCE,
        trial -> {
          trial.start(new MemoryStore());
          trial.request(system -> system.actor(ACCOUNT, "a").ask(new Add(1)));
        });
    assertThrows(IllegalArgumentException.class, () -> ONCE.withSeeds(0));
  }

  @Test
  void loopGetsItsReminderAndAsksOnce() {
    Actor<Add> later =
        (mailbox, ctx) -> {
          for (Add add : mailbox) {
            ctx.reply(add, ctx.system().actor(ACCOUNT, "a").ask(add));
          }
        };
    var relay = ActorType.of("relay", Add.class, () -> later).withState(Integer.class).durable();
    Actor<Order> standing =
        (mailbox, ctx) -> {
          for (Order order : mailbox) {
            switch (order) {
              case Order.Place place -> {
                ctx.remind("due", Duration.ofDays(7), new Order.Due());
                ctx.reply(place);
              }
              case Order.Due() -> ctx.system().actor(relay, "r").ask(new Add(5));
            }
          }
        };
    var orders =
        ActorType.of("order", Order.class, () -> standing).withState(Integer.class).durable();
    SEEDS.check(trial -> {
      trial.start(new MemoryStore(), orders, relay, ACCOUNT);
      trial.request(system -> system.actor(orders, "o").askOnce("1", new Order.Place()));
      assertEquals(0, trial.settle().actor(ACCOUNT, "a").ask(new Add(0)));
      trial.sleep(Duration.ofDays(7));
      assertEquals(5, trial.settle().actor(ACCOUNT, "a").ask(new Add(0)));
    });
  }

  @Test
  void settleWaitsForTheRateOfALimit() {
    Limit limit = Limit.of("bank").withRate(1, Duration.ofSeconds(30));
    ONCE.without(Fault.values())
        .check(trial -> {
          var calls = new AtomicInteger();
          var type =
              workflow(
                  flow -> flow.run("call", _ -> calls.incrementAndGet(), StepOptions.limit(limit)));
          trial.start(new MemoryStore(), type.actors(), limit.actors());
          trial.clients(3, i -> trial.request(system -> type.on(system, "o" + i).start(1)));
          ActorSystem _ = trial.settle();
          assertEquals(3, calls.get());
        });
  }

  sealed interface Order {
    record Place() implements Order, Request<Order, Done> {}

    record Due() implements Order {}
  }

  @Test
  @Tag("long")
  void slowParallelStepsWithLimitsAndMessagesPass() {
    Limit limit = Limit.of("bank").withMaxRunning(1);
    SEEDS.check(trial -> {
      var fake = new FakeBank();
      Bank bank = trial.service(Bank.class, fake);
      Workflow.Step<Done> charge =
          key -> {
            trial.sleep(Duration.ofSeconds(2));
            bank.charge(key, "a", 1);
            return Done.DONE;
          };
      var type =
          workflow(
                  flow -> {
                    String _ = flow.receive(String.class, Duration.ofHours(1)).orElseThrow();
                    flow.all(
                        flow.async("one", Done.class, charge, StepOptions.limit(limit)),
                        flow.async("two", Done.class, charge));
                    int _ = flow.ask("book", ACCOUNT, "a", new Add(2));
                  })
              .withMessages(String.class)
              .withKeepTrying(Duration.ZERO)
              .withMaxRunning(1);
      trial.start(new MemoryStore(), type.actors(), limit.actors(), ACCOUNT);
      trial.clients(
          2,
          i -> {
            trial.request(system -> type.on(system, "o" + i).start(1));
            trial.submit(system -> type.on(system, "o" + i).deliver("mail", "approved"));
          });
      ActorSystem system = trial.settle();
      for (String name : List.of("o0", "o1")) {
        var status = type.on(system, name).status();
        assertEquals(Phase.DONE, status.phase(), status::toString);
      }
      assertEquals(4, system.actor(ACCOUNT, "a").ask(new Add(0)));
      assertEquals(4, fake.total());
    });
  }
}
