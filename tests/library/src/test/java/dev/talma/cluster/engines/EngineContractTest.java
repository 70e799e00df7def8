package dev.talma.cluster.engines;

import static dev.talma.cluster.engines.Nodes.LONG;
import static dev.talma.cluster.engines.Tally.DURABLE;
import static dev.talma.cluster.engines.Tally.IN_MEMORY;
import static dev.talma.cluster.engines.Tally.expect;
import static dev.talma.cluster.engines.Tally.lock;
import static dev.talma.cluster.engines.Tally.names;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.NodeLostException;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.Lease;
import dev.talma.cluster.Member;
import dev.talma.cluster.Timing;
import dev.talma.cluster.internal.node.WrongSuspicions;
import dev.talma.durable.Spy;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// What a cluster promises with either engine.
@Tag("long")
@Timeout(180)
@ParameterizedClass
@EnumSource(Nodes.Engine.class)
class EngineContractTest {
  private final Store store = new MemoryStore();

  @Parameter Nodes.Engine engine;

  private Nodes nodes(UnaryOperator<ClusterSettings> change) throws Exception {
    return new Nodes(
        engine,
        s ->
            change.apply(
                s.withTypes(DURABLE, IN_MEMORY).withSystem(system -> system.withStore(store))));
  }

  /// The first node plans, or leads the voters.
  @Test
  @Tag("C-21")
  @Tag("C-43")
  void firstNodeIsKilledAndReplacedUnderNewName() throws Exception {
    try (Nodes nodes = nodes(UnaryOperator.identity()).start(3)) {
      nodes.awaitVoters(engine == Nodes.Engine.SEEDS ? 3 : 0);
      assertEquals(names(nodes.all()), expect(1, nodes.get(1), DURABLE));
      long token = lock(nodes.get(0)).token();
      nodes.kill(nodes.get(0));
      Lease next = lock(nodes.get(0));
      assertTrue(next.token() > token);
      assertEquals(2, nodes.get(0).members().size(), "the lock has not waited for the lease");
      nodes.start(1);
      assertEquals(names(nodes.all()), expect(2, nodes.get(2), DURABLE));
    }
  }

  @Test
  @Tag("C-41")
  void rollingRestartKeepsStatesAndGivesLockToOneNodeAtATime() throws Exception {
    try (Nodes nodes = nodes(UnaryOperator.identity()).start(3)) {
      Set<String> _ = expect(1, nodes.get(0), IN_MEMORY);
      long token = 0;
      for (int round = 1; round <= 3; round++) {
        Lease held = lock(nodes.get(0));
        assertTrue(held.token() > token);
        token = held.token();
        assertEquals(Optional.empty(), nodes.get(1).lock("work", Duration.ofMillis(50)));
        nodes.leave(nodes.get(0));
        assertFalse(held.isHeld());
        nodes.start(1);
        assertEquals(names(nodes.all()), expect(1 + round, nodes.get(0), IN_MEMORY));
      }
    }
  }

  /// The lease is longer than the test may take.
  @Test
  @Tag("C-57")
  void durableActorsLeaveKilledNodeBeforeItsLeaseEnds() throws Exception {
    Timing slow = Timing.local().withLease(Duration.ofMinutes(4));
    try (Nodes nodes = nodes(s -> s.withFastFailover(true).withTiming(slow)).start(3)) {
      Cluster survivor = nodes.get(0);
      Set<String> _ = expect(1, survivor, DURABLE);
      nodes.awaitVoters(engine == Nodes.Engine.SEEDS ? 3 : 0);
      nodes.awaitEndOfMoves();
      Cluster killed = nodes.get(2);
      nodes.kill(killed);
      Await.until(
          "the node is unreachable",
          LONG,
          () -> survivor.members().getLast().status() == Member.Status.UNREACHABLE);
      assertEquals(names(nodes.all()), expect(2, survivor, DURABLE));
      assertTrue(
          IntStream.range(0, Tally.NAMES)
              .anyMatch(
                  i -> survivor.owner(IN_MEMORY, "n" + i).orElseThrow().id().equals(killed.id())));
    }
  }

  /// The lease is longer than the test may take.
  @Test
  @Tag("C-57")
  void askToKilledNodeFailsAndAskOnceIsRepeatedBeforeLeaseEnds() throws Exception {
    CountDownLatch arrived = new CountDownLatch(2);
    ActorType<Tally> stalling =
        ActorType.of(
                "stalling",
                Tally.class,
                () ->
                    Actor.<Tally, Integer>stateful(
                        () -> 0,
                        (count, tally, ctx) -> {
                          if (ctx.system().name().equals("node-3")) {
                            arrived.countDown();
                            new CountDownLatch(1).await();
                          }
                          ctx.reply(tally, new Tally.Count(count + 1, ctx.system().name()));
                          return count + 1;
                        }))
            .withState(Integer.class)
            .durable();
    Timing slow = Timing.local().withLease(Duration.ofMinutes(4));
    try (Nodes nodes =
            nodes(s -> s.withFastFailover(true).withTiming(slow).withTypes(stalling)).start(3);
        var callers = Executors.newVirtualThreadPerTaskExecutor()) {
      nodes.awaitVoters(engine == Nodes.Engine.SEEDS ? 3 : 0);
      nodes.awaitEndOfMoves();
      Cluster asker = nodes.get(1);
      List<ActorRef<Tally>> actors =
          IntStream.range(0, 1000)
              .mapToObj(i -> "n" + i)
              .filter(name -> asker.owner(stalling, name).orElseThrow().name().equals("node-3"))
              .limit(2)
              .map(name -> asker.actor(stalling, name))
              .toList();
      var plain = callers.submit(() -> actors.get(0).ask(new Tally(1), LONG));
      var once = callers.submit(() -> actors.get(1).askOnce("id", new Tally(1), LONG));
      arrived.await();
      nodes.kill(nodes.get(2));
      assertInstanceOf(
          NodeLostException.class, assertThrows(ExecutionException.class, plain::get).getCause());
      assertEquals(1, once.get().count());
    }
  }

  @Test
  @Tag("C-57")
  void wronglySuspectedNodeLosesNothingAndGetsItsActorsBack() throws Exception {
    try (Nodes nodes = nodes(s -> s.withFastFailover(true)).start(3)) {
      Cluster reporter = nodes.get(0);
      Cluster suspect = nodes.get(2);
      Set<String> _ = expect(1, reporter, DURABLE);
      Set<String> _ = expect(1, reporter, IN_MEMORY);
      WrongSuspicions.report(reporter, Set.of(suspect.id()));
      Await.until(
          "the node is suspected", LONG, () -> WrongSuspicions.isSuspected(reporter, suspect.id()));
      assertEquals(names(nodes.all().subList(0, 2)), expect(2, reporter, DURABLE));
      WrongSuspicions.report(reporter, Set.of());
      Await.until(
          "the suspicion ends", LONG, () -> !WrongSuspicions.isSuspected(reporter, suspect.id()));
      assertEquals(names(nodes.all()), expect(3, reporter, DURABLE));
      assertEquals(names(nodes.all()), expect(2, reporter, IN_MEMORY));
    }
  }

  @Test
  @Tag("C-29")
  @Tag("C-59")
  void onlyMembersWithTypeRunItAndClientRunsNothing() throws Exception {
    ActorType<Tally> added = Tally.type("added");
    try (Nodes nodes = new Nodes(engine, s -> s.withSystem(system -> system.withStore(store)))) {
      for (int i = 0; i < 3; i++) {
        Cluster _ = nodes.join(s -> s.withTypes(DURABLE, IN_MEMORY));
      }
      nodes.awaitMembers();
      Cluster upgraded = nodes.join(s -> s.withTypes(added));
      nodes.awaitMembers();
      assertEquals(Set.of(upgraded.name()), expect(1, upgraded, added));
      Set<String> hosts = names(nodes.all().subList(0, 3));

      Cluster client = nodes.client(DURABLE, IN_MEMORY, added);
      assertTrue(client.awaitMembers(4, LONG));
      assertEquals(hosts, expect(1, client, DURABLE));
      assertEquals(hosts, expect(1, client, IN_MEMORY));
      assertEquals(Set.of(upgraded.name()), expect(2, client, added));
      ActorRef<Tally> once = client.actor(DURABLE, "once");
      assertEquals(once.askOnce("id", new Tally(5), LONG), once.askOnce("id", new Tally(5), LONG));
      lock(client).close();
      assertEquals(4, upgraded.members().size());
      assertEquals(4, client.members().size());
      assertFalse(client.view().orElseThrow().voters().contains(client.id()));
      client.close();
      assertEquals(hosts, expect(2, nodes.get(0), IN_MEMORY));
    }
  }

  @Test
  @Tag("C-58")
  void nodeWithoutStoreOwnsNoDurableActorsUntilStoreIsBack() throws Exception {
    AtomicBoolean isCut = new AtomicBoolean();
    Store cuttable =
        Spy.on(
            store,
            (_, arguments, call) -> {
              if (arguments != null && isCut.get()) {
                throw new StoreException("an injected outage");
              }
              return call.run();
            });
    Timing timing = Timing.local().withLease(Duration.ofSeconds(3));
    try (Nodes nodes = nodes(s -> s.withTiming(timing))) {
      Cluster cut = nodes.join(s -> s.withSystem(system -> system.withStore(cuttable)));
      Cluster other = nodes.start(2).get(1);
      assertEquals(names(nodes.all()), expect(1, other, DURABLE));
      isCut.set(true);
      Await.until(
          "the node is suspected", LONG, () -> WrongSuspicions.isSuspected(other, cut.id()));
      assertEquals(names(nodes.all().subList(1, 3)), expect(2, other, DURABLE));
      isCut.set(false);
      Await.until("the suspicion ends", LONG, () -> !WrongSuspicions.isSuspected(other, cut.id()));
      assertEquals(names(nodes.all()), expect(3, other, DURABLE));
    }
  }
}
