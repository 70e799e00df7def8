package dev.talma.cluster;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.support.LoggedErrors;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Tests the trace that a handoff leaves in the log.
class PlacementLogTest {
  private static final ActorType<String> ROOM =
      ActorType.of(
          "room", String.class, () -> (Actor<String>) (mailbox, _) -> mailbox.forEach(_ -> {}));

  /// The tests run inside the module of the cluster, which does not read Logback.
  @BeforeAll
  static void readLogback() {
    Module own = PlacementLogTest.class.getModule();
    ModuleLayer.boot().findModule("ch.qos.logback.classic").ifPresent(own::addReads);
  }

  @Test
  void leavingNodeLogsEachActionOfItsTransferAtDebug() {
    try (var cluster = DevelopmentCluster.start(2, ROOM);
        var log = new LoggedErrors("dev.talma.cluster", Level.DEBUG)) {
      NodeId staying = cluster.node(0).id();
      NodeId leaving = cluster.node(1).id();

      cluster.leave(cluster.node(1));

      for (String action : List.of("Depart", "Send", "Drop")) {
        log.awaitLine(
            "DEBUG Placement on %s: %s[transfer=ShardTransfer[peer=%s"
                .formatted(leaving, action, staying));
      }
      log.awaitLine(
          "DEBUG Placement on %s: Tell[peer=%s, message=Received".formatted(staying, leaving));
    }
  }
}
