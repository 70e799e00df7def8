package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.NodeId;
import dev.talma.jdbc.WarmUp;
import dev.talma.support.LoggedErrors;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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

  @Test
  void temporaryNodeOfWarmUpLogsNoAction() {
    try (var log = new LoggedErrors("dev.talma.cluster", Level.DEBUG)) {
      var formed = new CompletableFuture<List<String>>();
      WarmUp.Part part =
          () -> {
            formNode();
            formed.complete(log.all("Placement on " + OneNode.SELF));
          };
      WarmUp.before(SystemSettings.defaults(), List.of(part), () -> true);
      assertEquals(List.of(), formed.join());

      formNode();
      log.awaitLine("DEBUG Placement on " + OneNode.SELF);
    }
  }

  private static void formNode() {
    try (var node = new OneNode(ROOM)) {
      node.form();
    }
  }
}
