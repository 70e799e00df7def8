package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Cluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the project of `./talma new` on three nodes, as the guide shows it.
class NodeTest {
  @Test
  void nodesShareOneCounterThatKeepsItsCount(@TempDir Path folder) throws InterruptedException {
    Path file = folder.resolve("my-app.db");
    try (Cluster first = Node.join("node-1", 0, file)) {
      String seed = first.address().toString();
      try (Cluster second = Node.join("node-2", 0, file, seed);
          Cluster third = Node.join("node-3", 0, file, seed)) {
        assertTrue(third.awaitMembers(3, Duration.ofSeconds(30)));
        assertEquals(1, visit(first));
        assertEquals(2, visit(second));
        assertEquals(3, visit(third));
      }
    }
    try (Cluster again = Node.join("node-1", 0, file)) {
      assertEquals(4, visit(again));
    }
  }

  private static int visit(Cluster node) {
    return node.actor(Counter.TYPE, "home").ask(new Counter.Visit(), Duration.ofSeconds(30));
  }
}
