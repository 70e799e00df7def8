package dev.talma.examples.distributed;

import static dev.talma.examples.distributed.LeaderElection.JOURNAL;
import static dev.talma.examples.distributed.LeaderElection.MAX_ENTRIES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.AskException;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.examples.distributed.LeaderElection.Entry;
import dev.talma.examples.distributed.LeaderElection.Journal;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class LeaderElectionTest {
  @Test
  void journalRejectsAFormerLeaderAfterMovesAndABadEntry(TestSystem system) {
    var journal =
        system.actor(TestActors.moving(JOURNAL.withState(LeaderElection.Log.class)), "work");
    assertTrue(journal.ask(new Journal.Write(new Entry(8, "new"))));
    assertThrows(AskException.class, () -> journal.ask(new Journal.Write(null)));
    system.crashes().expect(NullPointerException.class);
    assertFalse(journal.ask(new Journal.Write(new Entry(7, "former"))));
    assertEquals(List.of(new Entry(8, "new")), journal.ask(new Journal.Read()));
  }

  @Test
  void journalKeepsOnlyItsLatestEntries(TestSystem system) {
    var journal = system.actor(JOURNAL, "work");
    IntStream.rangeClosed(0, MAX_ENTRIES)
        .forEach(token -> journal.send(new Journal.Write(new Entry(token, "a"))));
    assertEquals(new Entry(1, "a"), journal.ask(new Journal.Read()).getFirst());
  }

  @Test
  void rejectedLeaderRemainsACandidate() {
    try (var cluster =
        DevelopmentCluster.start(1, s -> s.withTypes(JOURNAL).withRoles("journal"))) {
      var journal = cluster.actor(JOURNAL, "work");
      LeaderElection.stand(cluster.node(0));
      Await.until("the node leads", () -> !journal.ask(new Journal.Read()).isEmpty());

      var later = new Entry(journal.ask(new Journal.Read()).getLast().token() + 1, "other");
      assertTrue(journal.ask(new Journal.Write(later)));
      Await.until(
          "the node leads again", () -> !journal.ask(new Journal.Read()).getLast().equals(later));
    }
  }
}
