package dev.talma.cluster.moves;

import static dev.talma.cluster.moves.WarmingNode.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Cluster;
import dev.talma.cluster.internal.node.ClusterNode;
import dev.talma.cluster.moves.WarmingNode.Start;
import dev.talma.postgres.FreePort;
import dev.talma.support.JavaProcess;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Starts nodes without workflows in new JVMs with a heap of 128 MB.
@Tag("long")
class NodeWarmUpTest {
  private static final List<String> WARMED_UP =
      List.of("The warm-up has finished its part WarmUpCluster");

  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void endProcesses() {
    processes.forEach(it -> it.destroyForcibly().onExit().join());
  }

  @ParameterizedTest
  @CsvSource({
    "JOINING, true",
    "DURABLE, true",
    "FIRST_TURNED_ON, true",
    "TURNED_OFF, false",
    "FIRST, false",
    "CLIENT, false",
    "DEVELOPMENT, false",
    "SECOND_IN_JVM, false"
  })
  void nodeWarmsUpWhereThatIsWantedAndLeavesNoTrace(Start start, boolean warmsUp) throws Exception {
    try (Cluster running = node("running", 0, "")) {
      assertTrue(running.awaitReady(PATIENCE));
      Process process = start(start, "new", 0, running.address().toString());
      assertEquals(warmsUp ? WARMED_UP : List.of(), finish(process));
    }
  }

  /// Such a warm-up ends its nodes in the middle of their connections and moves.
  @Test
  @Timeout(180)
  void warmUpThatRunsOutOfTimeLeavesNoTrace() throws Exception {
    List<String> output = finish(start(Start.OUT_OF_TIME, "new", 0, ""));

    assertTrue(output.contains("The warm-up has failed"), output::toString);
  }

  @Test
  @Timeout(120)
  void restartedSeedWarmsUpAndRestoresALostMajority() throws Exception {
    int[] ports = {FreePort.find(), FreePort.find(), FreePort.find()};
    String seeds = "127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d".formatted(ports[0], ports[1], ports[2]);
    try (Cluster survivor = node("a", ports[0], seeds);
        Cluster second = node("b", ports[1], seeds);
        Cluster third = node("c", ports[2], seeds)) {
      assertTrue(survivor.awaitMembers(3, PATIENCE));
      ((ClusterNode) second).crash();
      ((ClusterNode) third).crash();
      Await.until("the loss of the majority", PATIENCE, () -> !survivor.isReady());

      Process secondAgain = start(Start.JOINING, "b", ports[1], seeds);
      Process thirdAgain = start(Start.JOINING, "c", ports[2], seeds);
      assertTrue(survivor.awaitMembers(3, PATIENCE));
      assertTrue(survivor.awaitReady(PATIENCE));
      assertEquals(WARMED_UP, finish(secondAgain));
      assertEquals(WARMED_UP, finish(thirdAgain));
    }
  }

  private static Cluster node(String name, int port, String seeds) {
    return Cluster.join(_ -> WarmingNode.settings(name, port, seeds));
  }

  private Process start(Start start, String name, int port, String seeds) throws IOException {
    List<String> command =
        JavaProcess.command(
            System.getProperty("java.class.path"),
            WarmingNode.class,
            start.name(),
            name,
            Integer.toString(port),
            seeds);
    command.add(command.indexOf("-cp"), "-Xmx128m");
    processes.add(new ProcessBuilder(command).redirectErrorStream(true).start());
    return processes.getLast();
  }

  private static List<String> finish(Process process) throws IOException, InterruptedException {
    process.getOutputStream().close();
    List<String> output = process.inputReader().lines().toList();
    assertEquals(0, process.waitFor(), output::toString);
    return output;
  }
}
