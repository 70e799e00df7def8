package dev.talma.actors.streams;

import static dev.talma.actors.streams.PresenceTest.ROOMS;
import static dev.talma.actors.streams.PresenceTest.awaitList;
import static dev.talma.actors.streams.PresenceTest.enter;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.actors.streams.PresenceTest.ListViewers;
import dev.talma.actors.streams.PresenceTest.Room;
import dev.talma.actors.streams.PresenceTest.Who;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.testkit.Probe;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the list of who is online when a node is lost.
class ClusterPresenceTest {
  @Test
  @Tag("ST-17")
  @Tag("ST-16")
  void viewersOnOtherNodeLeaveWithoutDeadLettersAndWhenTheirNodeCrashes() {
    try (var cluster = DevelopmentCluster.start(2, ROOMS)) {
      Cluster home = cluster.node(0);
      Cluster other = cluster.add();
      String name =
          IntStream.range(0, 200)
              .mapToObj(i -> "room-" + i)
              .filter(it -> runsOn(home, it))
              .findFirst()
              .orElseThrow();
      ActorRef<Room> room = home.actor(ROOMS, name);
      Probe<String> closing = enter(other, ROOMS, name, "closing");
      ActorRef<String> closed = room.ask(new ListViewers()).all().getFirst();
      closing.stop();
      awaitList(room, "0 [], left 1");
      closed.send("an event that was on its way");
      enter(other, ROOMS, name, "far");
      enter(home, ROOMS, name, "near");
      assertEquals(0, home.counters().deadLettersTotal() + other.counters().deadLettersTotal());
      cluster.crash(other);
      awaitList(room, "1 [near], left 2");
    }
  }

  private static boolean runsOn(Cluster node, String name) {
    String _ = node.actor(ROOMS, name).ask(new Who());
    return node.snapshot().children().stream().anyMatch(it -> it.path().equals("/room:" + name));
  }
}
