package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Restart;
import dev.talma.observation.HandledMessage;
import dev.talma.observation.SystemEvent.Crashed;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the histories of messages that wait for an actor on another node.
class HistoriesAcrossNodesTest {
  /// Without their histories, the rows take about 3 MiB. With them, they take about 20 MiB.
  private static final int ROWS = 24_000;

  private static final int PAGE = 100;

  record Row(int number) {}

  record ReadPage(int from) {}

  private final CountDownLatch database = new CountDownLatch(1);
  private final ActorType<Row> writers =
      ActorType.of(
          "writer",
          Row.class,
          () ->
              Actor.<Row>handler(() ->
                      (row, _) -> {
                        database.await();
                        if (row.number() == 1_000 || row.number() == ROWS - 1) {
                          throw new IOException("on purpose");
                        }
                      })
                  .supervised(Restart.always()));

  @Test
  @Tag("V-21")
  void historiesCountAgainstNoLimitAndAreDroppedInALongBacklog() throws Exception {
    Outbound small = Outbound.defaults().withBytes(8L << 20).withPatience(Duration.ofSeconds(1));
    try (var cluster = DevelopmentCluster.start(2, s -> s.withTypes(writers).withOutbound(small));
        AutoCloseable _ = database::countDown) {
      Cluster here = cluster.node(0);
      Cluster there = cluster.node(1);
      var _ = here.recordHistory();
      var _ = there.recordHistory();
      BlockingQueue<List<HandledMessage>> histories = new LinkedBlockingQueue<>();
      var _ = there.onEvent(Crashed.class, crash -> histories.add(crash.history()));

      ActorRef<Row> writer = here.actor(writers, nameOn(there));
      ActorRef<ReadPage> importer = here.spawn("catalog-import-of-the-night", importer(writer));
      importer.send(new ReadPage(0));
      assertTrue(importer.awaitTermination(Duration.ofSeconds(30)));
      assertEquals(Optional.empty(), importer.exitReason().orElseThrow().failure());
      Await.until("all rows have arrived", () -> there.clusterCounters().received() >= ROWS);

      database.countDown();
      assertFalse(histories.poll(30, TimeUnit.SECONDS).isEmpty());
      assertEquals(List.of(), histories.poll(30, TimeUnit.SECONDS));
    }
  }

  private String nameOn(Cluster node) {
    return IntStream.range(0, 100)
        .mapToObj(i -> "w" + i)
        .filter(name -> node.owner(writers, name).orElseThrow().id().equals(node.id()))
        .findFirst()
        .orElseThrow();
  }

  private static Actor<ReadPage> importer(ActorRef<Row> writer) {
    return (mailbox, ctx) -> {
      for (ReadPage page : mailbox) {
        IntStream.range(page.from(), page.from() + PAGE).forEach(i -> writer.send(new Row(i)));
        if (page.from() + PAGE == ROWS) {
          return;
        }
        ctx.self().send(new ReadPage(page.from() + PAGE));
      }
    };
  }
}
