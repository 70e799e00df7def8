package dev.talma.durable.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Done;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Simulation;
import dev.talma.testkit.Trial;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("long")
@Timeout(600)
class SimulationManualTest {
  @Test
  void customerPaysOnce() {
    Simulation.defaults().check(this::checkOut);
  }

  void checkOut(Trial trial) {
    var bank = new FakeBank();
    var checkout = checkout(trial.service(Bank.class, bank));
    trial.start(new MemoryStore(), checkout.actors());

    trial.request(system -> checkout.on(system, "4711").start(80));

    Phase phase = checkout.on(trial.settle(), "4711").status().phase();
    assertTrue(phase.isEnded(), phase::name);
    assertEquals(phase == Phase.DONE ? 80 : 0, bank.total());
  }

  private static WorkflowType<Integer, Done> checkout(Bank bank) {
    return Mistake.workflow(flow ->
        flow.run(
            "charge",
            key -> bank.charge(key, flow.name(), 80),
            StepOptions.undo((_, _) -> bank.refund(flow.name()))));
  }
}
