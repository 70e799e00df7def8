package dev.talma.cluster.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.AskTimeoutException;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.Timing;
import dev.talma.cluster.internal.node.ClusterNode;
import dev.talma.postgres.FreePort;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that the warnings and exceptions of a starting or stopping node give the right advice.
class ClusterAdviceTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration SHORT = Duration.ofMillis(50);

  record Visit() implements Request<Visit, Integer> {}

  record Line(ArrayDeque<String> people) {}

  record Tasks(PriorityQueue<Integer> priorities) {}

  record Scores(HashMap<String, Integer> points) {}

  private static final ActorType<Visit> FORGETFUL =
      ActorType.of("forgetful", Visit.class, ClusterAdviceTest::forgetful).withState(Integer.class);

  private final LoggedErrors log = new LoggedErrors(Level.WARN);

  private static Actor<Visit> forgetful() {
    return (mailbox, ctx) -> {
      var _ = ctx.saved(Integer.class);
      for (Visit visit : mailbox) {
        ctx.reply(visit, 1);
      }
    };
  }

  @AfterEach
  void close() {
    log.close();
  }

  private long stackTraces() {
    return log.events().stream().filter(event -> event.getThrowableProxy() != null).count();
  }

  private static void assertSays(Throwable thrown, String part) {
    assertTrue(String.valueOf(thrown.getMessage()).contains(part), thrown::toString);
  }

  private static Cluster waitingNode(UnaryOperator<ClusterSettings> change) throws IOException {
    String seed = "127.0.0.1:" + FreePort.find();
    return Cluster.join(c -> change.apply(c.withTiming(Timing.local()).withSeeds(seed)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void alwaysRunningLoopIsWarnedOfItsStateOnlyAfterMessage(boolean isVisited) {
    try (var cluster = DevelopmentCluster.start(1, FORGETFUL.withAlwaysRunning("main"))) {
      Cluster first = cluster.node(0);
      Await.until("the actor is woken", LONG, () -> first.counters().handled() > 0);
      if (isVisited) {
        assertEquals(1, first.actor(FORGETFUL, "main").ask(new Visit()));
      }
      Cluster _ = cluster.add();
      cluster.leave(first);
      assertEquals(isVisited, !log.all("moves without a saved state").isEmpty());
    }
  }

  @Test
  @Tag("gate")
  void nodeThatWaitsForSeedsLogsOneLineForItsAlwaysRunningActors() throws IOException {
    var type = FORGETFUL.withAlwaysRunning("a", "b", "c");
    try (Cluster node =
        waitingNode(c -> c.withTypes(type).withOutbound(c.outbound().withPatience(SHORT)))) {
      log.awaitLine("WARN This node has not joined a cluster");
      assertFalse(node.isReady());
      assertEquals(1, log.all("should always run").size());
      assertEquals(0, stackTraces());
    }
  }

  @Test
  void failingFactoryKeepsItsStackTrace() {
    ActorType<Visit> broken =
        ActorType.of(
            "broken",
            Visit.class,
            () -> {
              throw new IllegalStateException("no configuration");
            });
    try (var cluster = DevelopmentCluster.start(1, broken)) {
      assertThrows(AskException.class, () -> cluster.actor(broken, "a").ask(new Visit()));
      assertEquals(1, stackTraces());
    }
  }

  @Test
  void timeoutBeforeJoinNamesMajorityOfSeeds() throws IOException {
    try (Cluster node =
        waitingNode(c -> c.withTypes(FORGETFUL).withSystem(s -> s.withAskTimeout(SHORT)))) {
      var actor = node.actor(FORGETFUL, "a");
      var timeout = assertThrows(AskTimeoutException.class, () -> actor.ask(new Visit()));
      assertSays(timeout, "a majority of its seeds");
      assertFalse(timeout.toString().contains("longer timeout"), timeout::toString);
      assertSays(
          assertThrows(AskTimeoutException.class, () -> node.runningNames(FORGETFUL, "", 1)),
          "a majority of its seeds");
    }
  }

  @Test
  @Tag("long")
  void timeoutAfterLossOfMajoritySaysSo() throws Exception {
    List<Integer> ports = List.of(FreePort.find(), FreePort.find(), FreePort.find());
    String[] seeds = ports.stream().map(port -> "127.0.0.1:" + port).toArray(String[]::new);
    List<Cluster> nodes =
        Stream.of(0, 1)
            .map(i ->
                Cluster.join(c ->
                    c.withNode("node-" + i)
                        .withBind("127.0.0.1", ports.get(i))
                        .withSeeds(seeds)
                        .withSystem(s -> s.withAskTimeout(Duration.ofSeconds(10)))
                        .withLeaveTimeout(Duration.ofSeconds(1))
                        .withTypes(FORGETFUL)))
            .toList();
    try (Cluster node = nodes.getFirst();
        Cluster other = nodes.getLast()) {
      assertTrue(node.awaitMembers(2, LONG));
      Await.until("both vote", LONG, () -> node.view().orElseThrow().voters().size() == 2);
      ((ClusterNode) other).crash();
      assertSays(
          assertThrows(AskTimeoutException.class, () -> node.runningNames(FORGETFUL, "", 1)),
          "does not reach a majority of the nodes that vote");
      Await.until("the lease has ended", LONG, () -> !node.isReady());
      var actor = node.actor(FORGETFUL, "a");
      var timeout = assertThrows(AskTimeoutException.class, () -> actor.ask(new Visit(), SHORT));
      assertSays(timeout, "does not reach a majority of the nodes that vote");
      assertFalse(timeout.toString().contains("longer timeout"), timeout::toString);
    }
  }

  private static Throwable rejectionOf(Class<?> state) {
    return assertThrows(
        IllegalArgumentException.class,
        () -> Cluster.join(c -> c.withTypes(FORGETFUL.withState(state))).close());
  }

  @Test
  void rejectedStateNamesWhatToDeclare() {
    assertSays(rejectionOf(Line.class), "Declare it as Queue or Deque");
    assertSays(rejectionOf(Scores.class), "without their own class. Declare it as Map");

    assertSays(rejectionOf(Map.class), "withGenericState(Map.class, String.class, Integer.class)");
    assertSays(rejectionOf(List.class), "withGenericState(List.class, String.class)");
    assertSays(rejectionOf(Tasks.class), "Declare it as List, and keep it sorted");
    var nested = FORGETFUL.withGenericState(Map.class, String.class, List.class);
    assertSays(
        assertThrows(
            IllegalArgumentException.class, () -> Cluster.join(c -> c.withTypes(nested)).close()),
        "Wrap the state in a record");
  }
}
