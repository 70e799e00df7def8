package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.support.LoggedErrors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Tests the log of a node that still gets messages for named actors after its system has closed.
class ShutdownLogTest {
  /// The tests run inside the module of the cluster, which does not read Logback.
  @BeforeAll
  static void readLogback() {
    Module own = ShutdownLogTest.class.getModule();
    ModuleLayer.boot().findModule("ch.qos.logback.classic").ifPresent(own::addReads);
  }

  @Test
  void actorsThatCannotStartInShutdownShareOneLine() {
    Actor<String> idle = (mailbox, _) -> mailbox.forEach(_ -> {});
    ActorType<String> type = ActorType.of("room", String.class, () -> idle);
    try (var log = new LoggedErrors("dev.talma.cluster", Level.WARN);
        var node = new OneNode(type)) {
      node.form();
      node.gateway().local().close();
      for (int i = 0; i < 20; i++) {
        node.actor(type, "r" + i).send("hello");
      }
      log.awaitLine("WARN This node is shutting down, so it starts no more named actors");
      assertEquals(1, log.events().size(), () -> log.all("").toString());
      assertNull(log.events().getFirst().getThrowableProxy());
    }
  }
}
