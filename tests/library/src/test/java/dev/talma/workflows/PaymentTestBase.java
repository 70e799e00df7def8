package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorType;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/// The base of tests that let an order pay, in memory and on virtual time.
public abstract class PaymentTestBase {
  public final VirtualTime time = new VirtualTime();
  public final List<String> effects = new CopyOnWriteArrayList<>();
  public final List<ActorType<?>> otherTypes = new ArrayList<>();
  public volatile Consumer<Workflow> code = _ -> {};
  public final WorkflowType<String, String> resilient =
      WorkflowType.resilient(
          "order",
          String.class,
          String.class,
          (input, flow) -> {
            code.accept(flow);
            return input;
          });
  public WorkflowType<String, String> type = resilient.withKeepTrying(Duration.ZERO);
  private final MemoryStore store = new MemoryStore();
  private volatile Optional<TestSystem> system = Optional.empty();

  public TestSystem system() {
    if (system.isEmpty()) {
      ActorType<?>[] types =
          Stream.concat(Stream.of(type.actors()), otherTypes.stream()).toArray(ActorType<?>[]::new);
      system =
          Optional.of(
              TestSystem.create(
                  "shop",
                  test ->
                      test.withTime(time)
                          .withPatience(WorkflowTestBase.PATIENCE)
                          .toleratingCrashes()
                          .withSystem(s -> s.withStore(store).withTypes(types))));
    }
    return system.orElseThrow();
  }

  @AfterEach
  public void crash() {
    Thread.currentThread().interrupt();
    try {
      system.ifPresent(TestSystem::close);
    } finally {
      boolean _ = Thread.interrupted();
      system = Optional.empty();
    }
  }

  public WorkflowHandle<String, String> order() {
    return type.on(system(), "1");
  }

  public void start(Consumer<Workflow> function) {
    code = function;
    order().start("tea");
    system().settle();
  }

  public void passMinutes(int minutes) {
    system().advanceThrough(Duration.ofMinutes(minutes));
  }

  /// Takes virtual time inside a step.
  public void workMinutes(int minutes) throws InterruptedException {
    Gate gate = system().gate("work");
    var _ = time.schedule(Duration.ofMinutes(minutes), gate::open);
    gate.pass();
  }

  /// Runs a step in the function, or beside it.
  public static void call(
      Workflow flow, boolean isParallel, Workflow.Step<String> step, StepOptions<Object> options) {
    String _ =
        isParallel
            ? flow.async("card", String.class, step, options).get()
            : flow.step("card", String.class, step, options);
  }

  public String loseAnswer(String effect) throws IOException {
    effects.add(effect);
    throw new IOException("no answer");
  }

  /// {@return the detail of the status, which must have a phase}
  public String detailIn(Phase phase) {
    WorkflowStatus _ = order().status(); // loads the order after a crash
    system().settle();
    WorkflowStatus status = order().status();
    assertEquals(phase, status.phase(), status::toString);
    return status.detail();
  }
}
