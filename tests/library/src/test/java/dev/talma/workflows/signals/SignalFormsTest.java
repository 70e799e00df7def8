package dev.talma.workflows.signals;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The JSON of an operator's signal, as editors and scripts write it.
class SignalFormsTest {
  record Approved(int cents) {}

  private static final WorkflowType<String, Integer> LOAN =
      WorkflowType.resilient(
              "loan", String.class, Integer.class, (_, flow) -> flow.receive(Approved.class).cents)
          .withMessages(Approved.class)
          .withOperatorMessages(Approved.class);

  @ParameterizedTest
  @ValueSource(strings = {"\uFEFF{\r\n\t\"cents\": 1200\r\n}\r\n", "{\"cents\": 1200.00}"})
  void signalArrives(String json) {
    try (var system =
        ActorSystem.create("bank", s -> s.withStore(new MemoryStore()).withTypes(LOAN.actors()))) {
      var loan = LOAN.on(system, "1").start("ada");
      var signal = Intervention.signal(new ActorId("loan", "1"), "id", "Approved", json, "test");
      assertEquals(Optional.empty(), signal.attempt(system));
      assertEquals(1200, loan.result(Duration.ofSeconds(30)));
    }
  }
}
