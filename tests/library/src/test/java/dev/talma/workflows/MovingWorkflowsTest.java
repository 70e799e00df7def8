package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.ActorSystem;
import dev.talma.cluster.Cluster;
import dev.talma.durable.ActorId;
import dev.talma.durable.Storage;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Workflows that move to a new node while their steps run.
@ParameterizedClass
@MethodSource("clusters")
@Tag("long")
class MovingWorkflowsTest extends WorkflowTestBase {
  private static final List<String> NAMES = IntStream.range(0, 20).mapToObj(i -> "w" + i).toList();

  private final Gate gate = Gate.closed("step", PATIENCE);

  static Stream<Setup> clusters() {
    return setups().filter(setup -> setup.name().endsWith("CLUSTER"));
  }

  /// Its first attempt in each workflow waits, and has a fallback for the interrupt.
  private String work(Workflow flow) {
    return flow.step(
        "work",
        String.class,
        _ -> {
          try {
            if (Collections.frequency(effects, effect(flow.name())) == 1) {
              gate.pass();
            }
            return "real";
          } catch (InterruptedException _) {
            return "fallback";
          }
        });
  }

  /// Starts the workflows, and lets a node join while their steps run. {@return those that move}
  private List<String> startAndMove(Workflow.Body<String, String> body) {
    code = body;
    NAMES.forEach(name -> job(name).start("in"));
    gate.awaitArrivals(NAMES.size());
    Cluster second = cluster.add();
    List<String> moved =
        NAMES.stream()
            .filter(name -> Storage.of(second).isLocal(new ActorId("job", name)))
            .toList();
    assertFalse(moved.isEmpty());
    for (String name : NAMES) {
      assertEquals("RUNNING: the step \"work\"", type.on(second, name).status().toString());
    }
    return moved;
  }

  @AfterEach
  void openGate() {
    gate.open();
  }

  @Test
  @Tag("WF-19")
  void callsAreAnsweredWhileStepFinishesOnTheFormerNode() {
    List<String> moved = startAndMove((_, flow) -> work(flow) + flow.receive(Note.class).text());
    NAMES.forEach(name -> job(name).deliver("1", new Note(" " + name)));
    job(moved.getFirst()).cancel();
    gate.open();
    await(job(moved.getFirst()), Phase.CANCELLED, "Note");
    NAMES.stream()
        .filter(name -> !name.equals(moved.getFirst()))
        .forEach(name -> assertEquals("real " + name, job(name).result(LONG)));
    assertEquals(NAMES.size(), effects.size(), effects::toString);
  }

  @Test
  @Tag("WF-21")
  void fallbackAfterInterruptOfClosingNodeIsIgnored() {
    List<String> _ = startAndMove((_, flow) -> work(flow));
    Cluster first = cluster.node(0);
    Cluster second = cluster.node(1);
    Thread _ = Thread.startVirtualThread(first::close);
    advanceUntil("the node has closed", first::isTerminated);
    NAMES.forEach(name -> assertEquals("real", type.on(second, name).result(LONG)));
    assertEquals(2 * NAMES.size(), effects.size(), effects::toString);
  }

  @Test
  @Tag("WF-12")
  @Tag("WF-19")
  void stepRunsAgainTheOldWayIfTheFormerNodeCrashes() {
    List<String> moved = startAndMove((_, flow) -> work(flow));
    code = (_, flow) -> flow.changed("other work") ? step(flow, "new") : work(flow);
    Cluster second = cluster.node(1);
    cluster.crash(cluster.node(0));
    advanceUntil("each step has run again", () -> effects.size() >= 2 * NAMES.size());
    moved.forEach(name -> assertEquals("real", type.on(second, name).result(LONG)));
    assertFalse(effects.contains("new"));
  }

  @Test
  @Tag("WF-13")
  void queuedWorkflowsGoOnWhenTheirNodeIsLost() {
    type = type.withMaxRunning(1);
    code = (_, flow) -> work(flow);
    ActorSystem _ = system();
    Cluster second = cluster.add();
    NAMES.forEach(name -> job(name).start("in"));
    gate.awaitArrivals(2);
    assertEquals(2, effects.size());
    cluster.crash(second);
    gate.open();
    Await.untilPasses( // without any caller
        PATIENCE, () -> assertEquals(20, type.list(system(), Phase.DONE, "", 99).size()));
  }

  @Test
  @Tag("WF-28")
  void resultOfParallelStepFollowsItsWorkflow() {
    code =
        (_, flow) ->
            flow.async(
                    "work",
                    String.class,
                    _ -> {
                      String name = effect(flow.name());
                      gate.pass();
                      return name;
                    })
                .get();
    NAMES.forEach(name -> job(name).start("in"));
    gate.awaitArrivals(NAMES.size());
    Cluster second = cluster.add();
    NAMES.forEach(name -> await(type.on(second, name), Phase.RUNNING, "work"));
    gate.open();
    NAMES.forEach(name -> assertEquals(name, job(name).result(LONG)));
    assertEquals(NAMES.size(), effects.size(), effects::toString);
  }
}
