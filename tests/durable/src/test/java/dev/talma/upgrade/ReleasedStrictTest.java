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
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Rolls a strict workflow back to release 5, which has no such mode, and upgrades again.
@Tag("long")
@Tag("WF-33")
@Timeout(300) // the first test compiles the release
class ReleasedStrictTest {
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  @TempDir Path folder;

  private final List<String> effects = new CopyOnWriteArrayList<>();
  private final WorkflowType<String, String> orders = OldOrderNode.type(effects::add).strict();

  private ActorSystem system() {
    return ActorSystem.create(
        "shop",
        s ->
            s.withStore(Stores.sqlite(folder.resolve("shop.db")))
                .withTypes(orders.actors())
                .withAskTimeout(PATIENCE));
  }

  private static void await(WorkflowHandle<?, ?> order, String text) {
    Await.untilPasses(
        PATIENCE,
        () -> assertTrue(order.status().toString().contains(text), order.status()::toString));
  }

  @ParameterizedTest
  @ValueSource(strings = {"retry", "cancel", "restart", "fork"})
  void olderNodeRunsNoCodeOfAStrictWorkflow(String action) throws IOException {
    String classPath = ReleasedCode.classPath(ReleasedCode.RELEASE_5, folder);
    try (var system = system()) {
      await(orders.on(system, "1").start("tea"), "the wait for the message");
    }

    Process old =
        JavaProcess.start(
            classPath,
            OldOrderNode.class,
            ProcessBuilder.Redirect.INHERIT,
            folder.resolve("shop.db").toString(),
            action);
    String output;
    try {
      output = new String(old.getInputStream().readAllBytes(), UTF_8);
    } finally {
      old.destroyForcibly();
    }
    assertTrue(
        output.contains(
            "status STUCK: the journal has a message of the class WorkflowType.strict()"),
        output);
    assertFalse(output.lines().anyMatch(it -> it.startsWith("effect ")), output);

    try (var system = system()) {
      var order = orders.on(system, action.equals("fork") ? "2" : "1");
      order.retry(); // or it continues within a minute
      await(order, action.equals("cancel") ? "CANCELLED" : "\"ship\" waits for help");
      assertEquals(action.equals("cancel"), effects.contains("refund"), effects::toString);
    }
  }
}
