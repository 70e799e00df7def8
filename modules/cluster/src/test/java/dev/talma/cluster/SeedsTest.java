package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.postgres.FreePort;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeedsTest {
  private static List<String> seeds(String... texts) {
    return ClusterSettings.defaults().withSeeds(texts).seeds();
  }

  @Test
  void spacesEmptyEntriesAndRepetitionsAreIgnored() {
    List<String> expected = List.of("a:1", "[::1]:2", "c:3");
    assertEquals(expected, seeds(" a:1, [::1]:2 ,,c:3\n, a:1,".split(",", -1)));
    assertEquals(expected, seeds("a:1, [::1]:2\tc:3"));
    assertEquals(List.of(), seeds("".split(",")));
    assertEquals(new Address("a", 1), Address.parse(" a:1\n"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "a:1;b:2", "tcp://a:1", "\"a:1", "a:one", "::1:2"})
  void wrongSeedIsRefusedAtCall(String text) {
    var refused = assertThrows(IllegalArgumentException.class, () -> seeds("b:1", text));
    assertTrue(refused.getMessage().endsWith("this is \"" + text + "\""), refused::getMessage);
  }

  /// The node advertises another address of the loopback interface than its seed has. It can create
  /// a cluster only if it knows that it is this seed.
  @Test
  @Tag("C-25")
  void nodeKnowsItselfByAddressAtWhichItListens() throws Exception {
    int port = FreePort.find();
    try (Cluster node =
        Cluster.join(s ->
            s.withBind("127.0.0.1", port)
                .withAdvertised("127.0.0.2", port)
                .withTiming(Timing.local().withRejoinInterval(Duration.ofMillis(20)))
                .withSeeds("localhost:" + port, "127.0.0.1:" + port))) {
      assertTrue(node.awaitReady(Duration.ofSeconds(20)));
    }
  }
}
