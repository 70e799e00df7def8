package com.example.tickets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Done;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Simulation;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.testkit.Trial;
import dev.talma.testkit.junit.TalmaExtension;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class TicketsTest {
  @RegisterExtension
  final TalmaExtension talma =
      TalmaExtension.with(t ->
          t.withVirtualTime()
              .withSystem(s -> s.withStore(new MemoryStore()).withTypes(Show.TYPE, Points.TYPE)));

  @Test
  void holdSurvivesMovesAndThenExpires(TestSystem system) {
    ActorRef<Show> show = system.actor(TestActors.moving(Show.TYPE), "hamlet");
    show.askOnce("hold-1", new Show.Hold("1", "ada"));
    assertEquals(99, show.ask(new Show.Free()));
    system.advanceThrough(Duration.ofMinutes(15));
    assertEquals(100, show.ask(new Show.Free()));
  }

  @Test
  void customerPaysOnceDespiteCrashes(TestSystem system) {
    FakeBank bank = new FakeBank();
    WorkflowType<Purchase, Done> purchases = TestWorkflows.crashing(Purchase.type(bank));
    system.actor(Show.TYPE, "hamlet").askOnce("hold-1", new Show.Hold("1", "ada"));
    Purchase input = new Purchase("hamlet", "1");
    TestWorkflows.finish(system, purchases.on(system, "hamlet/1").start(input));
    assertEquals(List.of(true), List.copyOf(bank.isPaid.values()));
  }

  @Test
  void customerPaysOnceOnEachBadDay() {
    Simulation.defaults().withSeeds(20).check(this::buy);
  }

  void buy(Trial trial) {
    FakeBank bank = new FakeBank();
    WorkflowType<Purchase, Done> purchases = Purchase.type(trial.service(Bank.class, bank));
    trial.start(new MemoryStore(), Show.TYPE, Points.TYPE, purchases.actors());
    trial.request(s -> s.actor(Show.TYPE, "hamlet").askOnce("hold-1", new Show.Hold("1", "ada")));
    trial.request(s -> purchases.on(s, "hamlet/1").start(new Purchase("hamlet", "1")));
    ActorSystem system = trial.settle(); // for timers and reminders, call trial.sleep first
    assertEquals(List.of(true), List.copyOf(bank.isPaid.values()));
    assertEquals(10, system.actor(Points.TYPE, "ada").ask(new Points.Add(0)));
  }
}
