package dev.talma.durable.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Trial;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Small programs, each with and without a common mistake. All pass while no fault hits.
enum Mistake {
  CHARGE_WITHOUT_KEY {
    @Override
    void run(Trial trial, boolean isMade) {
      checkOut(
          trial,
          (bank, flow) ->
              flow.run(
                  "charge",
                  key -> bank.charge(isMade ? UUID.randomUUID().toString() : key, flow.name(), 80),
                  StepOptions.undo((_, _) -> bank.refund(flow.name()))));
    }
  },
  REPEATED_ASK {
    @Override
    void run(Trial trial, boolean isMade) {
      var type = account((_, _) -> {});
      trial.start(new MemoryStore(), type);
      trial.clients(
          3,
          i ->
              trial.request(system ->
                  isMade
                      ? system.actor(type, "a").ask(new Add(10))
                      : system.actor(type, "a").askOnce("deposit " + i, new Add(10))));
      assertEquals(30, trial.settle().actor(type, "a").ask(new Add(0)));
    }
  },
  CALL_IN_HANDLER {
    @Override
    void run(Trial trial, boolean isMade) {
      var fake = new FakeBank();
      Bank bank = trial.service(Bank.class, fake);
      var charge =
          workflow(flow -> flow.run("charge", key -> bank.charge(key, "a", 10)))
              .withKeepTrying(Duration.ZERO);
      var type =
          account((balance, ctx) -> {
            if (isMade) {
              bank.charge(UUID.randomUUID().toString(), "a", 10);
            } else {
              charge.start(ctx, "from " + balance, 10);
            }
          });
      trial.start(new MemoryStore(), type, charge.actors());
      for (String id : List.of("first", "second")) {
        trial.request(system -> system.actor(type, "a").askOnce(id, new Add(10)));
      }
      assertEquals(20, trial.settle().actor(type, "a").ask(new Add(0)));
      assertEquals(20, fake.total());
    }
  },
  UNDO_ASSUMES_ITS_STEP {
    @Override
    void run(Trial trial, boolean isMade) {
      checkOut(
          trial,
          (bank, flow) -> {
            flow.undo(
                "refund",
                isMade ? key -> bank.payBack(key, flow.name(), 80) : _ -> bank.refund(flow.name()));
            flow.run(
                "charge", key -> bank.charge(key, flow.name(), 80), Retry.standard().thenFail());
            flow.sleep("packing", Duration.ofDays(1));
            flow.run(
                "ship",
                _ -> {
                  throw new WorkflowFailedException("out of stock");
                });
          });
    }
  },
  CLOCK_OUTSIDE_OF_STEP {
    @Override
    void run(Trial trial, boolean isMade) {
      Map<String, Instant> dates = new ConcurrentHashMap<>();
      var type =
          workflow(flow -> {
            Instant date = isMade ? Instant.now() : flow.now();
            flow.run("invoice", _ -> dates.putIfAbsent("invoice", date));
            flow.run("receipt", _ -> dates.putIfAbsent("receipt", date));
          });
      trial.start(new MemoryStore(), type.actors());
      trial.request(system -> type.on(system, "4711").start(80).result(Duration.ofMinutes(1)));
      assertEquals(dates.get("invoice"), dates.get("receipt"));
    }
  };

  /// The reply is the new balance.
  record Add(int amount) implements Request<Add, Integer> {}

  abstract void run(Trial trial, boolean isMade);

  static ActorType<Add> account(BiConsumer<Integer, Context<Add>> atDeposit) {
    return ActorType.of(
            "account",
            Add.class,
            () ->
                Actor.<Add, Integer>stateful(
                    () -> 0,
                    (balance, add, ctx) -> {
                      if (add.amount() > 0) {
                        atDeposit.accept(balance, ctx);
                      }
                      ctx.reply(add, balance + add.amount());
                      return balance + add.amount();
                    }))
        .withState(Integer.class)
        .durable();
  }

  static WorkflowType<Integer, Done> workflow(Consumer<Workflow> body) {
    return WorkflowType.resilient(
        "checkout",
        Integer.class,
        Done.class,
        (_, flow) -> {
          body.accept(flow);
          return Done.DONE;
        });
  }

  private static void checkOut(Trial trial, BiConsumer<Bank, Workflow> body) {
    var fake = new FakeBank();
    Bank bank = trial.service(Bank.class, fake);
    var type = workflow(flow -> body.accept(bank, flow));
    trial.start(new MemoryStore(), type.actors());
    trial.request(system -> type.on(system, "4711").start(80));
    Phase phase = type.on(trial.settle(), "4711").status().phase();
    assertTrue(phase.isEnded(), phase::name);
    assertEquals(phase == Phase.DONE ? 80 : 0, fake.total());
  }
}
