package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.TargetStoppedException;
import dev.talma.observation.ActorSnapshot;
import dev.talma.observation.DeadLetter;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests named actors that move, and named actors that end because they are idle. Also tests the
/// monitors and links of these actors.
class MovesTest {
  sealed interface Gate {
    record Wait(int gate) implements Gate, Request<Gate, String> {}

    record Add(int n) implements Gate {}

    record Sum() implements Gate, Request<Gate, Integer> {}

    record Host() implements Gate, Request<Gate, String> {}

    record Self() implements Gate, Request<Gate, ActorRef<Gate>> {}

    record Never() implements Gate, Request<Gate, String> {}

    record Hold() implements Gate, Request<Gate, String> {}

    record Adapter() implements Gate, Request<Gate, ActorRef<Integer>> {}
  }

  private static volatile CountDownLatch entered = new CountDownLatch(1);
  private static volatile CountDownLatch open = new CountDownLatch(1);

  static final ActorType<Gate> GATE =
      ActorType.of("gate", Gate.class, MovesTest::gate).withState(Integer.class);

  static Actor<Gate> gate() {
    return (mailbox, ctx) -> {
      ctx.onRestore(Integer.class, (Integer saved) -> saved); // the adapter may be lost
      int sum = ctx.saved(Integer.class).orElse(0);
      for (var msg : mailbox) {
        switch (msg) {
          case Gate.Wait it -> {
            entered.countDown();
            open.await();
            ctx.reply(it, ctx.system().name());
          }
          case Gate.Add(int n) -> sum += n;
          case Gate.Sum it -> ctx.reply(it, sum);
          case Gate.Host it -> ctx.reply(it, ctx.system().name());
          case Gate.Self it -> ctx.reply(it, ctx.self());
          case Gate.Never it -> ctx.deferReply(it);
          case Gate.Hold it -> {
            if (ctx.system().name().equals("node-2")) {
              BehaviourContext.of(ctx).hold();
            } else {
              ctx.reply(it, ctx.system().name());
            }
          }
          case Gate.Adapter it -> ctx.reply(it, ctx.adapt(Integer.class, Gate.Add::new));
        }
      }
      ctx.save(sum);
    };
  }

  /// {@return the name of an actor that lives on the given node}
  private static String nameOn(Cluster node, ActorType<?> type) {
    for (int i = 0; ; i++) {
      if (node.owner(type, "g" + i).orElseThrow().id().equals(node.id())) {
        return "g" + i;
      }
    }
  }

  @Test
  @Tag("C-17")
  @Tag("C-48")
  void moveFinishesCurrentMessageAndTakesWaitingMessagesAlong() throws Exception {
    entered = new CountDownLatch(1);
    open = new CountDownLatch(1);
    try (var cluster = DevelopmentCluster.start(2, GATE)) {
      Cluster here = cluster.node(0);
      Cluster leaver = cluster.node(1);
      String name = nameOn(leaver, GATE);
      ActorRef<Gate> ref = here.actor(GATE, name);
      CompletableFuture<String> inHand = ref.askAsync(new Gate.Wait(1), Duration.ofSeconds(50));
      assertTrue(entered.await(20, TimeUnit.SECONDS));
      ref.send(new Gate.Add(1));
      CompletableFuture<Integer> waiting = ref.askAsync(new Gate.Sum(), Duration.ofSeconds(50));
      CompletableFuture<String> where = ref.askAsync(new Gate.Host(), Duration.ofSeconds(50));
      Thread leaving = Thread.ofVirtual().start(() -> cluster.leave(leaver));
      awaitOwner(here, name, here);
      awaitDeparture(leaver, name);
      ref.send(new Gate.Add(10));
      CompletableFuture<Integer> later = ref.askAsync(new Gate.Sum(), Duration.ofSeconds(50));
      assertFalse(waiting.isDone());
      open.countDown();
      assertEquals("node-2", inHand.get(20, TimeUnit.SECONDS));
      assertEquals(1, waiting.get(20, TimeUnit.SECONDS));
      assertEquals("node-1", where.get(20, TimeUnit.SECONDS));
      assertEquals(11, later.get(20, TimeUnit.SECONDS));
      leaving.join();
    }
  }

  @Test
  @Tag("C-17")
  void messagesOnHoldGoAlong() throws Exception {
    try (var cluster = DevelopmentCluster.start(2, GATE)) {
      Cluster leaver = cluster.node(1);
      ActorRef<Gate> ref = cluster.node(0).actor(GATE, nameOn(leaver, GATE));
      CompletableFuture<String> held = ref.askAsync(new Gate.Hold(), Duration.ofSeconds(50));
      assertEquals("node-2", ref.ask(new Gate.Host()));
      cluster.leave(leaver);
      assertEquals("node-1", held.get(20, TimeUnit.SECONDS));
    }
  }

  @Test
  @Tag("C-17")
  void messagesThroughAnAdapterThatWaitDoNotGoAlong() throws Exception {
    entered = new CountDownLatch(1);
    open = new CountDownLatch(1);
    try (var cluster = DevelopmentCluster.start(2, GATE)) {
      Cluster here = cluster.node(0);
      Cluster leaver = cluster.node(1);
      String name = nameOn(leaver, GATE);
      ActorRef<Gate> ref = here.actor(GATE, name);
      ActorRef<Integer> adapter = ref.ask(new Gate.Adapter());
      CompletableFuture<String> inHand = ref.askAsync(new Gate.Wait(1), Duration.ofSeconds(50));
      assertTrue(entered.await(20, TimeUnit.SECONDS));
      ref.send(new Gate.Add(1));
      adapter.send(10);
      Await.until("both wait", () -> waitingOf(leaver, name) == 2);
      Thread leaving = Thread.ofVirtual().start(() -> cluster.leave(leaver));
      awaitOwner(here, name, here);
      awaitDeparture(leaver, name);
      open.countDown();
      assertEquals("node-2", inHand.get(20, TimeUnit.SECONDS));
      assertEquals(1, ref.ask(new Gate.Sum(), Duration.ofSeconds(20)));
      leaving.join();
      assertEquals(1, leaver.counters().deadLetters(DeadLetter.Reason.NO_PROCESS));
    }
  }

  private static int waitingOf(Cluster node, String name) {
    return node.snapshot().children().stream()
        .filter(each -> each.path().endsWith(":" + name))
        .mapToInt(ActorSnapshot::waiting)
        .sum();
  }

  @Test
  @Tag("C-18")
  void stateMovesAgainIfNewActorSavesNothing() throws Exception {
    Actor<Gate> saver =
        (mailbox, ctx) -> {
          int saved = ctx.saved(Integer.class).orElse(0);
          for (var msg : mailbox) {
            switch (msg) {
              case Gate.Add(int n) -> ctx.save(n);
              case Gate.Sum it -> ctx.reply(it, saved);
              default -> throw new IllegalStateException("not expected");
            }
          }
        };
    ActorType<Gate> type = ActorType.of("gate", Gate.class, () -> saver).withState(Integer.class);
    try (var cluster = DevelopmentCluster.start(2, type)) {
      Cluster leaver = cluster.node(1);
      ActorRef<Gate> ref = cluster.node(0).actor(type, nameOn(leaver, type));
      ref.send(new Gate.Add(7));
      for (int i = 0; i < 2; i++) {
        cluster.leave(cluster.node(1));
        assertEquals(7, ref.ask(new Gate.Sum(), Duration.ofSeconds(20)));
        Cluster _ = cluster.add(s -> s.withNode(leaver.name())); // the actor moves back
        assertEquals(7, ref.ask(new Gate.Sum(), Duration.ofSeconds(20)));
      }
    }
  }

  @Test
  @Tag("C-18")
  void theStateThatWasSavedBeforeARestartDoesNotGoAlong() throws Exception {
    Actor<Gate> saver =
        (mailbox, ctx) -> {
          int saved = ctx.saved(Integer.class).orElse(0);
          for (var msg : mailbox) {
            switch (msg) {
              case Gate.Add(int n) -> ctx.save(n);
              case Gate.Sum it -> ctx.reply(it, saved);
              default -> throw new IllegalStateException("on purpose");
            }
          }
        };
    ActorType<Gate> type =
        ActorType.of("gate", Gate.class, () -> saver.supervised(Restart.always()))
            .withState(Integer.class);
    try (var cluster = DevelopmentCluster.start(2, type)) {
      Cluster here = cluster.node(0);
      Cluster leaver = cluster.node(1);
      ActorRef<Gate> ref = here.actor(type, nameOn(leaver, type));
      ref.send(new Gate.Add(7));
      assertThrows(TargetStoppedException.class, () -> ref.ask(new Gate.Host()));
      assertEquals(0, ref.ask(new Gate.Sum()));
      cluster.leave(leaver);
      assertEquals(0, ref.ask(new Gate.Sum(), Duration.ofSeconds(20)));
    }
  }

  @Test
  void stateThatOtherNodeCannotReadIsLostAndCounted() throws InterruptedException {
    ActorType<Gate> stateless = ActorType.of("gate", Gate.class, MovesTest::gate);
    record Sum(int sum) {}
    Actor<Gate> leaves =
        (mailbox, ctx) -> {
          var _ = ctx.saved(Sum.class);
          for (var msg : mailbox) {
            if (msg instanceof Gate.Host it) {
              ctx.reply(it, ctx.system().name());
            }
          }
          ctx.save(new Sum(1));
        };
    ActorType<Gate> stateful = ActorType.of("gate", Gate.class, () -> leaves).withState(Sum.class);
    try (var stays =
        Cluster.join(s -> s.withTiming(Timing.local()).withNode("stays").withTypes(stateless))) {
      Cluster leaver =
          Cluster.join(s ->
              s.withTiming(Timing.local())
                  .withNode("leaver")
                  .withSeeds(stays.address().toString())
                  .withTypes(stateful));
      assertTrue(leaver.awaitMembers(2, Duration.ofSeconds(20)));
      assertTrue(stays.awaitMembers(2, Duration.ofSeconds(20)));
      assertEquals("leaver", leaver.actor(stateful, nameOn(leaver, stateful)).ask(new Gate.Host()));
      leaver.close();
      assertEquals(1, leaver.clusterCounters().lost());
    }
  }

  private static void awaitOwner(Cluster seenBy, String name, Cluster owner) {
    long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
    while (!seenBy.owner(GATE, name).orElseThrow().id().equals(owner.id())) {
      assertTrue(System.nanoTime() - end < 0, "the ring does not change");
      Thread.onSpinWait();
    }
  }

  /// Waits until the actor was told to move.
  private static void awaitDeparture(Cluster node, String name) {
    long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
    while (node.snapshot().children().stream()
        .noneMatch(each ->
            each.path().equals("/gate:" + name) && each.state() == ActorSnapshot.State.STOPPING)) {
      assertTrue(System.nanoTime() - end < 0, "the actor was not told to move");
      Thread.onSpinWait();
    }
  }

  @Test
  @Tag("C-19")
  void monitorContinuesAfterMove() throws Exception {
    try (var cluster = DevelopmentCluster.start(2, GATE)) {
      Cluster here = cluster.node(0);
      ActorRef<Gate> ref = here.actor(GATE, nameOn(cluster.node(1), GATE));
      BlockingQueue<ExitReason> downs = new LinkedBlockingQueue<>();
      CountDownLatch watching = new CountDownLatch(1);
      Actor<ExitReason> watcher =
          (mailbox, ctx) -> {
            ctx.monitor(ref, down -> down.reason());
            watching.countDown();
            for (var reason : mailbox) {
              downs.add(reason);
            }
          };
      here.spawn(watcher);
      assertTrue(watching.await(20, TimeUnit.SECONDS));
      assertEquals("node-2", ref.ask(new Gate.Host()));
      cluster.leave(cluster.node(1));
      assertEquals("node-1", ref.ask(new Gate.Host()));
      assertTrue(downs.isEmpty(), () -> "the monitor has reported a move: " + downs);
      ref.stop(ExitReason.shutdown("enough"));
      assertEquals(ExitReason.shutdown("enough"), downs.poll(20, TimeUnit.SECONDS));
    }
  }

  /// A saved state. The accessor of this state runs code of the test when the state is encoded.
  record Load(int weight) {
    static final AtomicReference<Runnable> ON_WRITE = new AtomicReference<>(() -> {});

    @Override
    public int weight() {
      ON_WRITE.getAndSet(() -> {}).run();
      return weight;
    }
  }

  @Test
  @Tag("C-19")
  void killDuringMoveEndsActorOnItsNewNode() throws Exception {
    BlockingQueue<String> starts = new LinkedBlockingQueue<>();
    Actor<Gate> carrier =
        (mailbox, ctx) -> {
          var _ = ctx.saved(Load.class);
          for (var msg : mailbox) {
            ctx.reply((Gate.Host) msg, ctx.system().name());
          }
          ctx.save(new Load(1));
        };
    ActorType<Gate> type =
        ActorType.of(
                "carrier",
                Gate.class,
                () -> {
                  starts.add("start");
                  return carrier;
                })
            .withState(Load.class);
    try (var cluster = DevelopmentCluster.start(2, type)) {
      Cluster leaver = cluster.node(1);
      ActorRef<Gate> ref = leaver.actor(type, nameOn(leaver, type));
      assertEquals("node-2", ref.ask(new Gate.Host()));
      Load.ON_WRITE.set(ref::kill);
      cluster.leave(leaver);
      assertEquals("start", starts.poll(20, TimeUnit.SECONDS));
      assertEquals(
          "start", starts.poll(20, TimeUnit.SECONDS), "the saved state must start the actor");
      long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
      while (cluster.node(0).find(ref.path()).isPresent()) {
        assertTrue(System.nanoTime() - end < 0, "the actor was not killed");
        Thread.onSpinWait();
      }
    } finally {
      Load.ON_WRITE.set(() -> {});
    }
  }

  @Test
  @Tag("C-1")
  void selfReferenceWorksAfterMove() {
    try (var cluster = DevelopmentCluster.start(2, GATE)) {
      Cluster here = cluster.node(0);
      ActorRef<Gate> ref = here.actor(GATE, nameOn(cluster.node(1), GATE));
      ActorRef<Gate> self = ref.ask(new Gate.Self());
      assertEquals(ref, self);
      cluster.leave(cluster.node(1));
      assertEquals("node-1", self.ask(new Gate.Host()));
    }
  }

  @Test
  @Tag("C-19")
  void moveFailsDeferredAsks() throws Exception {
    try (var cluster = DevelopmentCluster.start(2, GATE)) {
      Cluster here = cluster.node(0);
      ActorRef<Gate> ref = here.actor(GATE, nameOn(cluster.node(1), GATE));
      var pending = ref.askAsync(new Gate.Never(), Duration.ofSeconds(50));
      assertEquals("node-2", ref.ask(new Gate.Host()));
      cluster.leave(cluster.node(1));
      var thrown = assertThrows(ExecutionException.class, () -> pending.get(20, TimeUnit.SECONDS));
      assertEquals(TargetStoppedException.class, thrown.getCause().getClass());
    }
  }

  @Test
  @Tag("C-20")
  void idleActorIsEndedAndStartedAgainByNextMessage() throws Exception {
    ActorType<Gate> idle =
        ActorType.of("idle", Gate.class, MovesTest::gate).withIdleTimeout(Duration.ofMillis(100));
    try (var cluster = DevelopmentCluster.start(1, idle)) {
      ActorRef<Gate> ref = cluster.actor(idle, "a");
      ref.send(new Gate.Add(5));
      assertEquals(5, ref.ask(new Gate.Sum()));
      long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
      while (cluster.node(0).find("/idle:a").isPresent()) {
        assertTrue(System.nanoTime() - end < 0, "the idle actor does not end");
        Thread.onSpinWait();
      }
      assertEquals(0, ref.ask(new Gate.Sum()));
    }
  }

  @Test
  @Tag("C-4")
  void actorTypeWithRoleRunsOnlyOnNodesWithThatRole() {
    ActorType<Gate> type = GATE.withRole("backend");
    try (var backend =
            Cluster.join(c ->
                c.withNode("back")
                    .withRoles("backend")
                    .withTypes(type)
                    .withTiming(Timing.local()));
        var frontend =
            Cluster.join(c ->
                c.withNode("front")
                    .withSeeds(backend.address().toString())
                    .withTypes(type)
                    .withTiming(Timing.local()))) {
      assertTrue(awaited(frontend, 2));
      assertTrue(awaited(backend, 2));
      for (int i = 0; i < 20; i++) {
        assertEquals("back", frontend.actor(type, "x" + i).ask(new Gate.Host()));
      }
    }
  }

  @Test
  @Tag("C-3")
  void heavierNodeOwnsMoreActors() {
    try (var light =
            Cluster.join(c -> c.withNode("light").withTypes(GATE).withTiming(Timing.local()));
        var heavy =
            Cluster.join(c ->
                c.withNode("heavy")
                    .withWeight(3)
                    .withSeeds(light.address().toString())
                    .withTypes(GATE)
                    .withTiming(Timing.local()))) {
      assertTrue(awaited(light, 2));
      assertEquals(0.75, light.shares().get(heavy.id()), 0.1);
    }
  }

  private static boolean awaited(Cluster node, int members) {
    try {
      return node.awaitMembers(members, Duration.ofSeconds(20));
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  @Tag("C-27")
  void publishedStateReachesOtherNodesAndEndsWithItsNode() {
    try (var cluster = DevelopmentCluster.start(2, GATE)) {
      cluster.node(1).publish("version", "1.4.2");
      long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
      while (!"1.4.2".equals(second(cluster).state().get("version"))) {
        assertTrue(System.nanoTime() - end < 0, "the published value does not arrive");
        Thread.onSpinWait();
      }
      cluster.crash(cluster.node(1));
      cluster.awaitMembers();
      Cluster again = cluster.add();
      assertNotEquals("node-2", again.name());
      assertTrue(second(cluster).state().isEmpty());
    }
  }

  private static Member second(DevelopmentCluster cluster) {
    return cluster.node(0).members().get(1);
  }
}
