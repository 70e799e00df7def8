package dev.talma.observer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Cluster;
import dev.talma.cluster.Timing;
import dev.talma.testkit.Await;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests a page of a cluster in which one node does not have the observer.
@Tag("long")
class MixedClusterTest {
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  /// A node in a process of its own, without the classes of the observer. Ends when its standard
  /// input ends.
  static final class PlainNode {
    private PlainNode() {}

    public static void main(String[] seed) throws IOException {
      try (var _ =
          Cluster.join(c -> c.withNode("plain").withSeeds(seed).withTiming(Timing.local()))) {
        int _ = System.in.read();
      }
    }
  }

  private static Process startPlainNode(String seed) throws IOException {
    String classes =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.matches(".*observer.(target.classes|.*\\.jar)"))
            .collect(Collectors.joining(File.pathSeparator));
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx128m",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            classes,
            PlainNode.class.getName(),
            seed)
        .redirectOutput(ProcessBuilder.Redirect.INHERIT)
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }

  @Test
  void nodeWithoutObserverIsNamedAndOthersAreShown() throws Exception {
    try (var node = Cluster.join(c -> c.withNode("watched").withTiming(Timing.local()))) {
      Process plain = startPlainNode(node.address().toString());
      try {
        assertTrue(node.awaitMembers(2, PATIENCE));
        URI page = Observer.open(node).address();
        Await.untilPasses(
            PATIENCE,
            () -> {
              String replies = Http.ask(page, "{\"type\":\"Pulse\"}");
              assertTrue(replies.contains("\"watched\":{\"type\":\"Pulse\""), replies);
              assertTrue(replies.contains("\"plain\":{\"type\":\"Failed\""), replies);
              assertTrue(replies.contains("does not have the module talma-observer"), replies);
            });
      } finally {
        plain.getOutputStream().close();
        assertTrue(plain.waitFor(PATIENCE));
      }
    }
  }
}
