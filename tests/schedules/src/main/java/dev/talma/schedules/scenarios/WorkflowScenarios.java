package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Choices.LONG;
import static dev.talma.schedules.scenarios.Choices.MILLISECOND;
import static dev.talma.schedules.scenarios.Choices.choose;
import static dev.talma.schedules.scenarios.Choices.jitter;
import static dev.talma.schedules.scenarios.Choices.maybe;
import static dev.talma.schedules.scenarios.Choices.moment;

import dev.talma.ActorSystem;
import dev.talma.AskTimeoutException;
import dev.talma.SystemSettings;
import dev.talma.TalmaException;
import dev.talma.schedules.Scenario;
import dev.talma.schedules.control.Schedule;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.NotDeliveredException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/// Races around one workflow.
public final class WorkflowScenarios {
  /// The signal of the workflow. Its amount is 1 or 2, so a sum shows which signals have come.
  public record Paid(int amount) {}

  private enum Rival {
    SECOND_SIGNAL,
    CANCELLATION,
    SHUTDOWN
  }

  private WorkflowScenarios() {}

  /// Two clients start one order. A signal meets a second signal, a cancellation or a shutdown.
  @Scenario(
      promises = {"WF-1", "WF-8", "WF-9", "WF-10", "WF-25"},
      seeds = 100)
  public static void signalDuringEndOfWorkflow() throws Exception {
    var store = new MemoryStore();
    Rival rival = choose(Rival.values());
    boolean closes = rival == Rival.SHUTDOWN;
    var order = new Order();
    UnaryOperator<SystemSettings> settings =
        it -> it.withStore(store).withTypes(order.type.actors());
    Schedule.allowIdleTime(Duration.ofSeconds(closes ? 30 : 3));
    try (var race = new Race(settings)) {
      race.fork(() -> order.startAndCall(race.system, 1, rival));
      race.fork(() -> order.startAndCall(race.system, 2, rival));
      if (closes) {
        jitter();
        jitter();
        race.system.close();
      }
      race.join();
      if (!closes) {
        order.checkResult(race.system, rival);
      }
    }
    if (closes) {
      try (var race = new Race(settings)) {
        order.checkResult(race.system, rival);
      }
    }
  }

  private static final class Order {
    final WorkflowType<Integer, Integer> type =
        WorkflowType.resilient("order", Integer.class, Integer.class, (_, flow) -> run(flow))
            .withMessages(Paid.class);
    private final boolean packs = maybe("parallel step");
    private final Duration wait = maybe("short wait") ? moment() : MILLISECOND;
    private final Set<String> effects = ConcurrentHashMap.newKeySet();
    private final AtomicInteger charges = new AtomicInteger();
    private final AtomicInteger confirmed = new AtomicInteger();
    private final AtomicBoolean isCancelled = new AtomicBoolean();

    private int run(Workflow flow) {
      var packing =
          packs
              ? flow.async(
                  "pack",
                  Integer.class,
                  _ -> perform("pack"),
                  StepOptions.<Integer>undo((_, _) -> effects.remove("pack")))
              : null;
      flow.run(
          "charge",
          _ -> {
            charges.incrementAndGet();
            perform("charge");
          },
          StepOptions.undo((_, _) -> effects.remove("charge")));
      int sum = flow.receive(Paid.class, wait).map(Paid::amount).orElse(0);
      if (packing != null) {
        packing.get();
      }
      while (!flow.tryCloseInbox()) {
        sum += flow.receive(Paid.class).amount();
      }
      return sum;
    }

    private int perform(String effect) throws InterruptedException {
      jitter();
      effects.add(effect);
      return 0;
    }

    void startAndCall(ActorSystem system, int client, Rival rival) throws InterruptedException {
      try {
        var handle = type.on(system, "1").start(1);
        jitter();
        if (client == 2 && rival == Rival.CANCELLATION) {
          isCancelled.set(handle.cancel(LONG) == Cancellation.CANCELLED);
        } else {
          handle.deliver("payment " + client, new Paid(client));
          confirmed.addAndGet(client);
        }
      } catch (NotDeliveredException _) {
        // The workflow has closed its inbox first.
      } catch (TalmaException e) {
        check(
            rival == Rival.SHUTDOWN && !(e instanceof AskTimeoutException), "a call has failed", e);
      }
    }

    void checkResult(ActorSystem system, Rival rival) {
      try {
        int sum = type.on(system, "1").start(1).result(Duration.ofSeconds(60));
        check((sum & confirmed.get()) == confirmed.get(), "a signal is lost", sum, confirmed);
        // At a shutdown, a signal may be stored although its sender gets no confirmation.
        check(sum <= (rival == Rival.SHUTDOWN ? 3 : confirmed.get()), "a signal too many", sum);
        check(!isCancelled.get(), "a cancelled workflow has a result");
        check(effects.size() == (packs ? 2 : 1), "a step was compensated", effects);
      } catch (WorkflowFailedException e) {
        check(isCancelled.get(), "the workflow has failed", e);
        check(effects.isEmpty(), "a step was not compensated", effects);
      }
      check(charges.get() <= 1, "a step has run twice without a crash", charges);
    }
  }
}
