package dev.talma.cluster.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.cluster.Address;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.Timing;
import dev.talma.support.LoggedErrors;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the log lines that help the operator of a cluster.
@Tag("long")
class ClusterLogTest {
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final int COUNT = 20;

  sealed interface Account {
    record Deposit(long amount) implements Account {}
  }

  sealed interface Other {
    record Take(long amount) implements Other {}
  }

  private static <M> ActorType<M> type(Class<M> protocol) {
    return ActorType.of("account", protocol, () -> Actor.handler(() -> (_, _) -> {}))
        .withConstantInitialState();
  }

  private static Cluster node(String name, UnaryOperator<ClusterSettings> settings) {
    return Cluster.join(s -> settings.apply(s.withNode(name).withTiming(Timing.local())));
  }

  private static UnaryOperator<ClusterSettings> seeds(Address... seeds) {
    return s -> s.withSeeds(List.of(seeds).stream().map(Address::toString).toArray(String[]::new));
  }

  private static void assertStarts(String start, String line) {
    assertTrue(line.startsWith(start), line);
  }

  @Test
  @Tag("C-32")
  void bothNodesLogDifferentProtocolsOfOneActorType() throws InterruptedException {
    try (var log = new LoggedErrors("dev.talma.cluster", Level.INFO);
        var good = node("good", s -> s.withTypes(type(Account.class)));
        var bad = node("bad", s -> seeds(good.address()).apply(s.withTypes(type(Other.class))))) {
      assertTrue(bad.awaitTermination(LONG));
      assertEquals(1, good.members().size());
      List<String> lines = log.all("The protocol of the actor type");
      assertEquals(3, lines.size(), lines::toString); // the third line says that "bad" is refused
      for (String node : List.of("good", "bad")) {
        Class<?> here = node.equals("good") ? Account.class : Other.class;
        Class<?> there = node.equals("good") ? Other.class : Account.class;
        String other = node.equals("good") ? "bad" : "good";
        String line =
            "ERROR The protocol of the actor type \"account\" is %s on this node, %s, and %s on %s."
                .formatted(here.getName(), node, there.getName(), other);
        assertEquals(1, log.all(line).size(), lines::toString);
      }
      assertStarts(
          "ERROR This node cannot be a member: The protocol of the actor type \"account\" is "
              + Other.class.getName(),
          log.next("cannot be a member"));
    }
  }

  @Test
  void nodeWithTakenNameLogsItsEndOnce() throws InterruptedException {
    try (var log = new LoggedErrors("dev.talma.cluster", Level.INFO);
        var first = node("first", s -> s);
        var namesake = node("first", seeds(first.address()))) {
      assertTrue(namesake.awaitTermination(LONG));
      assertStarts(
          "ERROR This node cannot be a member: The name \"first\" belongs to another running node",
          log.next("ends its membership"));
      assertEquals(List.of(), log.all("ends its membership"));
    }
  }

  @Test
  void nodeLogsItsSettingsAtStart() throws InterruptedException {
    try (var log = new LoggedErrors("dev.talma.cluster", Level.INFO);
        var node =
            node(
                "one",
                s ->
                    s.withClusterName("shop")
                        .withRoles("web", "back")
                        .withWeight(2)
                        .withSeeds("127.0.0.1:1"))) {
      assertEquals(
          "INFO The node one of the cluster shop listens, and other nodes reach it at "
              + node.address()
              + ", without TLS. Its roles are [back, web], its weight is 2, and its seeds are"
              + " [127.0.0.1:1]",
          log.next("The node one"));
    }
  }

  @Test
  void tooFewMembersAreLoggedAsWarningWhenNamedActorsStop() throws InterruptedException {
    try (var log = new LoggedErrors("dev.talma.cluster", Level.INFO);
        var one = node("one", s -> s.withMinMembers(2))) {
      assertEquals(
          "INFO Named actors need 2 members of the cluster, but this node sees 1. Named actors"
              + " start when there are enough members",
          log.next("Named actors need"));
      try (var two = node("two", s -> seeds(one.address()).apply(s.withMinMembers(2)))) {
        assertTrue(one.awaitMembers(2, LONG));
        assertTrue(two.awaitMembers(2, LONG));
      }
      assertEquals(
          "WARN Named actors need 2 members of the cluster, but this node sees 1. The named actors"
              + " of this node stop",
          log.next("this node sees 1"));
    }
  }

  @Test
  void closeOfDevelopmentClusterDoesNotLogMissingMembers() throws InterruptedException {
    try (var log = new LoggedErrors("dev.talma.cluster", Level.INFO)) {
      DevelopmentCluster.start(2, s -> s.withMinMembers(2)).close();
      assertStarts("INFO", log.next("Named actors need"));
      assertEquals(List.of(), log.all("Named actors need"));
    }
  }

  @Test
  void nodeWithoutSeedLogsThatNamedActorsWaitForMembers() throws Exception {
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var log = new LoggedErrors("dev.talma.cluster", Level.INFO);
        var _ =
            node(
                "waits",
                s -> s.withMinMembers(3).withSeeds("127.0.0.1:" + silent.getLocalPort()))) {
      assertEquals(
          "WARN This node has not joined a cluster for 3 s. It keeps trying its seeds, [127.0.0.1:"
              + silent.getLocalPort()
              + "]. Until then, no named actors can be reached",
          log.next("has not joined"));
    }
  }

  @Test
  void leavingNodeLogsNamesOfBusyActors() throws InterruptedException {
    CountDownLatch busy = new CountDownLatch(COUNT);
    CountDownLatch end = new CountDownLatch(1);
    Actor<Account> works =
        Actor.handler(() ->
            (_, _) -> {
              busy.countDown();
              end.await();
            });
    ActorType<Account> type =
        ActorType.of("busy", Account.class, () -> works).withConstantInitialState();
    UnaryOperator<ClusterSettings> settings =
        s -> s.withTypes(type).withLeaveTimeout(Duration.ofMillis(200));
    try (var log = new LoggedErrors("dev.talma.cluster", Level.INFO);
        var first = node("first", settings)) {
      try {
        for (int i = 0; i < COUNT; i++) {
          first.actor(type, "n" + i).send(new Account.Deposit(1));
        }
        assertTrue(busy.await(20, TimeUnit.SECONDS));
        try (var second = node("second", s -> seeds(first.address()).apply(settings.apply(s)))) {
          assertTrue(second.awaitMembers(2, LONG));
          var _ = Thread.ofVirtual().start(first::close);
          String line = log.next("This node leaves, although");
          assertTrue(line.matches("WARN .* \\d+ named actors .* such as /busy:n\\d+[.] .*"), line);
          assertEquals(List.of(), log.all("[]"));
          end.countDown();
        }
      } finally {
        end.countDown();
      }
    }
  }
}
