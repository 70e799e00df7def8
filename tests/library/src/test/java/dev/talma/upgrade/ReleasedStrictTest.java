package dev.talma.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.support.JavaProcess;
import dev.talma.testkit.Await;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Rolls a strict workflow back to release 5, which has no such mode, and upgrades again.
@Tag("long")
@Tag("WF-33")
@Timeout(300) // the release may have to be compiled
class ReleasedStrictTest {
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  @TempDir Path folder;

  private final List<String> effects = new CopyOnWriteArrayList<>();
  private final WorkflowType<String, String> orders = OldOrderNode.type(effects::add).strict();

  private ActorSystem system(String action) {
    return ActorSystem.create(
        "shop",
        s ->
            s.withStore(Stores.sqlite(folder.resolve(action + ".db")))
                .withTypes(orders.actors())
                .withAskTimeout(PATIENCE));
  }

  private static void await(WorkflowHandle<?, ?> order, String text) {
    Await.untilPasses(
        PATIENCE,
        () -> assertTrue(order.status().toString().contains(text), order.status()::toString));
  }

  @Test
  void olderNodeRunsNoCodeOfAStrictWorkflow() throws IOException {
    String classPath = ReleasedCode.classPath(ReleasedCode.RELEASE_5, folder);
    for (String action : OldOrderNode.ACTIONS) {
      try (var system = system(action)) {
        await(orders.on(system, "1").start("tea"), "the wait for the message");
      }
    }

    Process old =
        JavaProcess.start(
            classPath, OldOrderNode.class, ProcessBuilder.Redirect.INHERIT, folder.toString());
    String output;
    try {
      output = new String(old.getInputStream().readAllBytes(), UTF_8);
    } finally {
      old.destroyForcibly();
    }
    assertFalse(output.lines().anyMatch(it -> it.startsWith("effect ")), output);

    for (String action : OldOrderNode.ACTIONS) {
      String stuck = ": STUCK: the journal has a message of the class WorkflowType.strict()";
      assertTrue(output.contains(action + stuck), output);
      effects.clear();
      try (var system = system(action)) {
        var order = orders.on(system, action.equals("fork") ? "2" : "1");
        order.retry(); // or it continues within a minute
        await(order, action.equals("cancel") ? "CANCELLED" : "\"ship\" waits for help");
        assertEquals(action.equals("cancel"), effects.contains("refund"), action + ": " + effects);
      }
    }
  }
}
