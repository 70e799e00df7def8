package dev.talma.durable.stores;

import dev.talma.cluster.Cluster;
import dev.talma.cluster.Timing;
import dev.talma.cluster.faults.ProxiedNodes;
import dev.talma.durable.Bank;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.postgresql.ds.PGSimpleDataSource;

/// Tests two nodes that cannot reach each other, but can reach the store that they share. While the
/// network is cut, the first node, which votes, runs all actors. The other node stops its actors.
@Tag("long")
class CutNetworkTest {
  private static final int CUTS = Integer.getInteger("talma.cuts", 2);
  private static final int CLIENTS = 8;

  private final Bank bank = new Bank(2 * CLIENTS);
  private final List<Thread> clients = new ArrayList<>();
  private volatile boolean closes;

  @Test
  @Timeout(60 + 60)
  @Tag("DU-20")
  void nodesLoseAndRepeatNothingWhileNetworkIsCut() throws Exception {
    PGSimpleDataSource source = TestPostgres.newSchema();
    try (var nodes =
            new ProxiedNodes(settings ->
                settings
                    .withTiming(Timing.local())
                    .withTypes(Bank.ACCOUNT)
                    .withSystem(system -> system.withStore(Stores.postgres(source))));
        AutoCloseable _ = () -> closes = true) { // the clients end before the nodes
      nodes.start("a", "b");
      AtomicInteger atA = startClients(nodes.node("a"), 0);
      AtomicInteger atB = startClients(nodes.node("b"), CLIENTS);
      for (int i = 0; i < CUTS; i++) {
        awaitProgress(atA, atB);
        nodes.link("a", "b").refuse();
        Await.until(
            "the first node is alone",
            Duration.ofSeconds(30),
            () -> nodes.node("a").members().size() == 1);
        awaitProgress(atA);
        nodes.link("a", "b").accept();
        nodes.awaitAgreement();
      }
      awaitProgress(atA, atB);
      closes = true;
      for (Thread client : clients) {
        client.join();
      }
      bank.check(nodes.node("a"));
    }
  }

  /// {@return the number of confirmed deposits}
  private AtomicInteger startClients(Cluster node, int first) {
    AtomicInteger confirmed = new AtomicInteger();
    for (int i = first; i < first + CLIENTS; i++) {
      int client = i;
      IntConsumer confirm =
          reply -> {
            bank.confirm(client, reply);
            confirmed.incrementAndGet();
          };
      clients.add(
          Thread.ofVirtual().start(() -> Bank.deposit(node, client, 0, () -> !closes, confirm)));
    }
    return confirmed;
  }

  private static void awaitProgress(AtomicInteger... confirmed) {
    for (AtomicInteger each : confirmed) {
      int goal = each.get() + 100;
      Await.until("100 more deposits", Duration.ofSeconds(60), () -> each.get() >= goal);
    }
  }
}
