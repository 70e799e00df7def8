package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.Account.Balance;
import dev.talma.durable.Account.Deposit;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests durable actors in a cluster whose nodes share a store.
@ParameterizedClass
@MethodSource("dev.talma.durable.DurableActorsTest#types")
@Tag("gate")
class DurableClusterTest {
  private static final int ACCOUNTS = 30;

  private final MemoryStore store = new MemoryStore();
  private DevelopmentCluster cluster;

  @Parameter ActorType<Account> type;

  @BeforeEach
  void start() {
    cluster =
        DevelopmentCluster.start(
            3, settings -> settings.withTypes(type).withSystem(system -> system.withStore(store)));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private List<ActorRef<Account>> accounts(Cluster node) {
    return IntStream.range(0, ACCOUNTS).mapToObj(i -> node.actor(type, "a" + i)).toList();
  }

  @Test
  @Tag("DU-10")
  @Tag("C-48")
  void stateFollowsActorToOtherNode() {
    accounts(cluster.node(0)).forEach(account -> account.ask(new Deposit(5)));
    cluster.add();
    cluster.node(1).close();
    for (ActorRef<Account> account : accounts(cluster.node(0))) {
      assertEquals(7, account.ask(new Deposit(2)));
    }
  }

  @Test
  @Tag("DU-10")
  void stateSurvivesCrashOfNode() {
    Cluster client = cluster.node(0);
    accounts(client).forEach(account -> account.ask(new Deposit(5)));
    cluster.crash(cluster.node(1));
    for (ActorRef<Account> account : accounts(client)) {
      Await.untilPasses(
          Duration.ofSeconds(30),
          () -> {
            try {
              assertEquals(5, account.ask(new Balance(), Duration.ofSeconds(2)));
            } catch (AskException notYet) {
              throw new AssertionError(notYet);
            }
          });
    }
    assertTrue(store.commits() > 0);
  }

  @Test
  @Tag("DU-17")
  void askOnceGoesOnAfterCrashOfNodeAndIsHandledOnce() {
    Cluster client = cluster.node(0);
    List<ActorRef<Account>> accounts = accounts(client);
    accounts.forEach(account -> account.askOnce("first", new Deposit(5)));
    cluster.crash(cluster.node(1));
    for (ActorRef<Account> account : accounts) {
      assertEquals(7, account.askOnce("second", new Deposit(2), Duration.ofSeconds(60)));
      assertEquals(5, account.askOnce("first", new Deposit(5), Duration.ofSeconds(60)));
      assertEquals(7, account.ask(new Balance()));
    }
  }
}
