package dev.talma.workflows.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.Storage;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.WorkflowTestBase;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A workflow with a halted step moves to another node, and back.
@ParameterizedClass
@MethodSource("clusters")
@Tag("gate")
class HaltedMovesTest extends WorkflowTestBase {
  static Stream<Setup> clusters() {
    return setups().filter(it -> it.name().endsWith("CLUSTER"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("OV-9")
  void nodeMakesNoSecondAttemptWhenAWorkflowComesBack(boolean isParallel) {
    Workflow.Step<String> send =
        _ -> {
          effect("send");
          return null;
        };
    code =
        (_, flow) ->
            isParallel
                ? flow.async("send", String.class, send).get()
                : flow.step("send", String.class, send);
    List<String> names = IntStream.range(0, 20).mapToObj(i -> "job " + i).toList();
    names.forEach(name -> job(name).start("in"));
    Runnable awaitHalts = () -> names.forEach(name -> await(job(name), Phase.STUCK, "null"));
    awaitHalts.run();
    var second = cluster.add();
    long moved =
        names.stream().filter(name -> Storage.of(second).isLocal(new ActorId("job", name))).count();
    assertTrue(moved > 0);
    awaitHalts.run();
    assertEquals(20 + moved, effects.size());
    cluster.leave(second);
    awaitHalts.run();
    assertEquals(20 + moved, effects.size());
  }
}
