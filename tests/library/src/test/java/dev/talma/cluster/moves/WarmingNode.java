package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.sun.management.HotSpotDiagnosticMXBean;
import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.Timing;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.slf4j.LoggerFactory;

/// The process of [NodeWarmUpTest]. It starts and closes a node, and prints whether it has warmed up.
/// It fails if the warm-up has left a trace.
final class WarmingNode {
  static final Duration PATIENCE = Duration.ofSeconds(45);
  static final ActorType<String> CART =
      ActorType.of(
              "cart",
              String.class,
              () -> {
                IO.println("the code of the program runs");
                return Actor.handler(String.class, () -> (_, _) -> {});
              })
          .withState(String.class);

  enum Start {
    JOINING,
    DURABLE,
    TURNED_OFF,
    FIRST,
    FIRST_TURNED_ON,
    CLIENT,
    DEVELOPMENT,
    SECOND_IN_JVM,
    OUT_OF_TIME
  }

  private WarmingNode() {}

  /// @param args a [Start], the name and the port of the node, and the seeds with commas between them
  static void main(String[] args) throws InterruptedException {
    var log = new ListAppender<ILoggingEvent>();
    log.start();
    var root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    root.getLoggerContext().reset();
    root.addAppender(log);
    WarmUpTimeout.set(PATIENCE);
    run(Start.valueOf(args[0]), settings(args[1], Integer.parseInt(args[2]), args[3]));

    // Talma's shared threads end only when all systems and all ports are closed.
    Await.untilPasses(() ->
        assertEquals(
            List.of(),
            Thread.getAllStackTraces().keySet().stream()
                .filter(it -> it.getName().startsWith("talma"))
                .toList()));
    Await.untilPasses(() -> assertEquals(List.of(), virtualThreadsOfTalma()));
    root.detachAppender(log);
    List<ILoggingEvent> events = List.copyOf(log.list);
    var visible = events.stream().filter(it -> it.getLevel().isGreaterOrEqual(Level.INFO)).toList();
    assertTrue(visible.getFirst().getMessage().startsWith("Talma release"), visible::toString);
    assertEquals(
        List.of(), visible.stream().filter(it -> it.toString().contains("warm-up")).toList());
    assertTrue(
        visible.stream().anyMatch(it -> it.getMessage().contains("listens")), "the real node logs");
    events.stream()
        .map(ILoggingEvent::getFormattedMessage)
        .filter(it -> it.startsWith("The warm-up"))
        .forEach(IO::println);
  }

  private static List<String> virtualThreadsOfTalma() throws IOException {
    Path dump = Files.createTempFile("talma-threads", ".txt");
    Files.delete(dump); // the JVM writes only to a new file
    try {
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
          .dumpThreads(dump.toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
      return Files.readAllLines(dump).stream().filter(it -> it.contains("\"talma")).toList();
    } finally {
      Files.deleteIfExists(dump);
    }
  }

  static ClusterSettings settings(String name, int port, String seeds) {
    return ClusterSettings.defaults()
        .withNode(name)
        .withBind("127.0.0.1", port)
        .withSeeds(seeds.isEmpty() ? new String[0] : seeds.split(","))
        .withTiming(Timing.local())
        .withTypes(CART);
  }

  private static void run(Start start, ClusterSettings joining) throws InterruptedException {
    ClusterSettings first = joining.withNode("first").withSeeds();
    switch (start) {
      case JOINING -> join(joining);
      case DURABLE ->
          join(
              joining
                  .withSystem(s -> s.withStore(new MemoryStore()))
                  .withTypes(
                      CART,
                      ActorType.of("wallet", String.class, CART.factory())
                          .withState(String.class)
                          .durable()));
      case TURNED_OFF -> join(joining.withSystem(s -> s.withWarmUp(false)));
      case FIRST -> join(first);
      case FIRST_TURNED_ON -> join(first.withSystem(s -> s.withWarmUp(true)));
      case CLIENT -> join(joining.withClient());
      case DEVELOPMENT -> DevelopmentCluster.start(1, _ -> joining).close();
      case OUT_OF_TIME -> {
        ClusterSettings warming = first.withSystem(s -> s.withWarmUp(true));
        join(warming);
        for (int millis = 0; millis < 400; millis += 5) { // the clean-up gets the last second
          WarmUpTimeout.set(Duration.ofSeconds(1).plusMillis(millis));
          Cluster.join(_ -> warming).close();
        }
      }
      case SECOND_IN_JVM -> {
        try (var _ = Cluster.join(_ -> first)) {
          join(joining);
        }
      }
    }
  }

  /// Runs a node until it is ready, and the input has ended.
  private static void join(ClusterSettings settings) throws InterruptedException {
    try (Cluster node = Cluster.join(_ -> settings)) {
      assertTrue(node.awaitReady(PATIENCE));
      String _ = IO.readln();
    }
  }
}
