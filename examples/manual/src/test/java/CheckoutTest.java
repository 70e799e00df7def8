import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Simulation;
import dev.talma.testkit.Trial;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class CheckoutTest {
  public interface Bank {
    void charge(String key, int cents) throws IOException;
  }

  // The code under test: a workflow that charges a card.
  static WorkflowType<Integer, String> checkout(Bank bank) {
    return WorkflowType.resilient(
        "checkout",
        Integer.class,
        String.class,
        (cents, flow) -> {
          flow.run("charge", key -> bank.charge(key, cents));
          return "paid";
        });
  }

  // Like the real bank, the fake charges once for each idempotency key.
  static class FakeBank implements Bank {
    final Map<String, Integer> charges = new ConcurrentHashMap<>();

    @Override
    public void charge(String key, int cents) {
      charges.putIfAbsent(key, cents);
    }

    int total() {
      return charges.values().stream().mapToInt(cents -> cents).sum();
    }
  }

  void checkOut(Trial trial) {
    var bank = new FakeBank();
    var checkout = checkout(trial.service(Bank.class, bank));
    trial.start(new MemoryStore(), checkout.actors());

    trial.request(system -> checkout.on(system, "4711").start(80)); // the load

    ActorSystem system = trial.settle();
    assertEquals(Phase.DONE, checkout.on(system, "4711").status().phase());
    assertEquals(80, bank.total()); // the invariant
  }

  @org.junit.jupiter.api.Tag("long") // the manual omits this line, so it has no import
  @org.junit.jupiter.api.Timeout(180)
  @Test
  void customerPaysOnce() {
    Simulation.defaults().check(this::checkOut);
  }
}
