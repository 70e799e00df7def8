package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.ClusterIdentity;
import dev.talma.cluster.internal.agreement.Hashes;
import dev.talma.cluster.internal.agreement.ShardOwners;
import dev.talma.cluster.internal.agreement.Views;
import dev.talma.observation.ActorSnapshot;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests named actors that have to move to a new node while they still handle a message.
@Tag("long")
class BusyMovesTest {
  private static final Duration AGES = Duration.ofMinutes(5);
  private static final int MANY = 3_000;

  sealed interface Job {
    /// Waits until the test opens the gate, and then asks the other actor.
    record Call(ActorRef<Job> other) implements Job, Request<Job, Integer> {}

    record Add(int n) implements Job {}

    record Sum() implements Job, Request<Job, Integer> {}
  }

  private static volatile CountDownLatch entered = new CountDownLatch(1);
  private static volatile CountDownLatch open = new CountDownLatch(1);

  static final ActorType<Job> JOB =
      ActorType.of("job", Job.class, BusyMovesTest::job).withState(Integer.class);

  static Actor<Job> job() {
    return (mailbox, ctx) -> {
      int sum = ctx.saved(Integer.class).orElse(0);
      for (var msg : mailbox) {
        switch (msg) {
          case Job.Call(ActorRef<Job> other) -> {
            entered.countDown();
            open.await();
            ctx.reply((Job.Call) msg, other.ask(new Job.Sum(), AGES));
          }
          case Job.Add(int n) -> sum += n;
          case Job.Sum it -> ctx.reply(it, sum);
        }
      }
      ctx.save(sum);
    };
  }

  /// {@return the owner nodes of all names in a cluster with the given number of nodes}
  private static ShardOwners owners(int nodes) {
    List<AgreedMember> members =
        IntStream.rangeClosed(1, nodes)
            .mapToObj(i ->
                new AgreedMember(
                    new NodeId("node-" + i, "x"), new Address("x", i), 1, Set.of(), 1, false))
            .toList();
    ClusterIdentity identity = new ClusterIdentity(0, members.getFirst().id());
    return new ShardOwners(Views.view(identity, 1, members, List.of(JOB.name())));
  }

  /// {@return the name of an actor that moves from the given node to node 3 when node 3 joins}
  private static String movingFrom(String node) {
    ShardOwners before = owners(2);
    ShardOwners after = owners(3);
    return Stream.iterate(0, i -> i + 1)
        .map(i -> "j" + i)
        .filter(name -> owner(before, name).equals(node) && owner(after, name).equals("node-3"))
        .findFirst()
        .orElseThrow();
  }

  private static String owner(ShardOwners owners, String name) {
    int shard = owners.shard(Hashes.of(JOB.name(), name));
    return owners.owner(JOB.name(), shard).orElseThrow().name();
  }

  private static DevelopmentCluster cluster() {
    entered = new CountDownLatch(1);
    open = new CountDownLatch(1);
    return DevelopmentCluster.start(2, c -> c.withTypes(JOB));
  }

  private static void awaitDeparture(Cluster node, String name) {
    Await.until(
        name + " has been told to go",
        () ->
            node.snapshot().children().stream()
                .anyMatch(each ->
                    each.path().equals("/job:" + name)
                        && each.state() == ActorSnapshot.State.STOPPING));
  }

  @Test
  @Tag("C-17")
  void movingActorCanAskAnotherMovingActor() throws Exception {
    String asker = movingFrom("node-1");
    String asked = movingFrom("node-2");
    try (var cluster = cluster()) {
      Cluster first = cluster.node(0);
      ActorRef<Job> other = first.actor(JOB, asked);
      other.send(new Job.Add(7));
      CompletableFuture<Integer> answer =
          first.actor(JOB, asker).askAsync(new Job.Call(other), AGES);
      assertTrue(entered.await(20, TimeUnit.SECONDS));
      Cluster third = cluster.add();
      awaitDeparture(first, asker);
      open.countDown();
      assertEquals(7, answer.get(20, TimeUnit.SECONDS));
      Await.until(
          "both have moved",
          () -> third.find("/job:" + asker).isPresent() && third.find("/job:" + asked).isPresent());
    }
  }

  @Test
  void manyBusyActorsDoNotDelayMoveOfIdleActor() throws Exception {
    String idle = movingFrom("node-2");
    try (var cluster = cluster()) {
      Cluster first = cluster.node(0);
      entered = new CountDownLatch(MANY);
      ActorRef<Job> other = first.actor(JOB, idle);
      other.send(new Job.Add(1));
      List<CompletableFuture<Integer>> answers = new ArrayList<>();
      for (int i = 0; i < MANY; i++) {
        ActorRef<Job> busy = first.actor(JOB, "many-" + i);
        busy.send(new Job.Add(i));
        answers.add(busy.askAsync(new Job.Call(other), AGES));
      }
      assertTrue(entered.await(40, TimeUnit.SECONDS));
      Cluster third = cluster.add();
      assertEquals(1, other.ask(new Job.Sum(), Duration.ofSeconds(20)));
      assertTrue(third.find("/job:" + idle).isPresent());
      open.countDown();
      for (CompletableFuture<Integer> answer : answers) {
        assertEquals(1, answer.get(40, TimeUnit.SECONDS));
      }
      for (int i = 0; i < MANY; i++) {
        assertEquals(i, first.actor(JOB, "many-" + i).ask(new Job.Sum(), AGES));
      }
      assertEquals(0, third.clusterCounters().conflicts());
    }
  }

  @Test
  @Tag("C-17")
  void busyActorMovesAfterItsMessageAndNeverRunsTwice() throws Exception {
    String busy = movingFrom("node-1");
    String other = movingFrom("node-2");
    try (var cluster = cluster()) {
      Cluster first = cluster.node(0);
      ActorRef<Job> ref = cluster.node(1).actor(JOB, busy);
      ref.send(new Job.Add(7));
      CompletableFuture<Integer> inHand = ref.askAsync(new Job.Call(first.actor(JOB, other)), AGES);
      assertTrue(entered.await(20, TimeUnit.SECONDS));
      Cluster third = cluster.add();
      awaitDeparture(first, busy);
      // The reply shows that the idle actors have moved. Only the busy actor is still on its old
      // node.
      assertEquals(0, third.actor(JOB, other).ask(new Job.Sum(), AGES));
      ref.send(new Job.Add(20));
      CompletableFuture<Integer> sum = ref.askAsync(new Job.Sum(), AGES);
      assertEquals(0, third.actor(JOB, other).ask(new Job.Sum(), AGES));
      assertEquals(Optional.empty(), third.find("/job:" + busy));
      assertFalse(sum.isDone(), "a second actor of the name has replied");
      open.countDown();
      assertEquals(0, inHand.get(20, TimeUnit.SECONDS));
      assertEquals(27, sum.get(20, TimeUnit.SECONDS));
      assertEquals(0, third.clusterCounters().conflicts());
    }
  }
}
