package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import dev.talma.cluster.internal.link.NodeLog;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.cluster.internal.link.WarmUpActor;
import dev.talma.support.LoggedErrors;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarmUpLogTest {
  @Test
  void droppedMessagesAreLoggedOnlyForTheActorsOfTheProgram() {
    try (var log = new LoggedErrors(Level.WARN)) {
      NodeLog.notStartedInShutdown(new RemoteTarget.Named(WarmUpActor.NAME, "1"));
      NodeLog.notStartedInShutdown(new RemoteTarget.Named("warm-up", "1"));
      assertEquals(List.of(), log.all(WarmUpActor.NAME));
      assertEquals(1, log.all("/warm-up:1").size());
    }
  }
}
