package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests named actors that always run, even if no actor sends them a message. The actors are spread
/// over several nodes.
class AlwaysRunningActorsTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final String[] NAMES = {"a", "b", "c", "d", "e", "f", "g", "h"};

  /// The names of the actors that run, with the names of their nodes.
  private final Map<String, String> running = new ConcurrentHashMap<>();

  private final ActorType<String> sweeper =
      ActorType.of("sweeper", String.class, this::sweeper).withAlwaysRunning(NAMES);

  private Actor<String> sweeper(String name) {
    return (mailbox, ctx) -> {
      running.put(name, ctx.system().name());
      mailbox.forEach(_ -> {});
    };
  }

  @Test
  @Tag("C-37")
  void eachRunsOnOneNodeAndOnAnotherOneAfterCrash() {
    try (var cluster = DevelopmentCluster.start(2, sweeper)) {
      Await.until("all run", LONG, () -> running.size() == NAMES.length);
      Cluster doomed = cluster.node(1);
      cluster.crash(doomed);
      Await.until("all run elsewhere", LONG, () -> !running.containsValue(doomed.name()));
      assertEquals(List.of(NAMES), running.keySet().stream().sorted().toList());
    }
  }
}
