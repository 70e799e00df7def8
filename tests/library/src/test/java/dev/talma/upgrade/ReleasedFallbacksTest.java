package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.support.JavaProcess;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Rolls workflows that have used newer statements back to release 6, and upgrades again.
@Tag("long")
@Tag("WF-36")
@Tag("WF-38")
@Timeout(300) // the release may have to be compiled
class ReleasedFallbacksTest {
  @TempDir Path folder;

  @Test
  void olderNodeMovesNoMoneyWrongly() throws IOException {
    String classPath = ReleasedCode.classPath(ReleasedCode.RELEASE_6, folder);
    Path file = folder.resolve("orders.db");
    List<String> effects = new CopyOnWriteArrayList<>();
    var orders =
        OldFallbackNode.type(
                effects::add,
                name -> {
                  throw name.equals("declined")
                      ? new StepRejectedException("no")
                      : new IOException("no answer");
                },
                flow -> {
                  if (!flow.name().equals("pending")) {
                    flow.compensate();
                  }
                })
            .withKeepTrying(Duration.ofHours(12));
    try (var system = OldFallbackNode.open(file, orders)) {
      for (String name : OldFallbackNode.ORDERS) {
        assertEquals(
            name.equals("outage") ? Phase.STUCK : Phase.WAITING,
            OldOrderNode.awaitRest(orders.on(system, name).start(name)).phase());
      }
    }

    Process old =
        JavaProcess.start(
            classPath, OldFallbackNode.class, ProcessBuilder.Redirect.INHERIT, file.toString());
    try (var output = old.inputReader()) {
      assertEquals(
          List.of(
              "> compensated is STUCK",
              "> declined is DONE",
              "> outage charges the card",
              "> outage is DONE",
              "> pending is DONE",
              "> pending refunds the card"),
          output.lines().filter(it -> it.startsWith("> ")).sorted().toList());
    } finally {
      old.destroyForcibly();
    }

    try (var system = OldFallbackNode.open(file, orders)) {
      var order = orders.on(system, "compensated");
      order.retry(); // or it continues within a minute
      assertEquals("packed", order.result(Duration.ofSeconds(40)));
    }
    assertEquals(
        List.of(
            "declined pays", "compensated pays", "compensated refunds the card", "pending pays"),
        effects);
  }
}
