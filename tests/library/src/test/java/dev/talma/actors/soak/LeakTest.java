package dev.talma.actors.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.actors.stress.Boom;
import dev.talma.observation.ActorSnapshot;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A million actors of both styles start and end, in waves. The actors have children, names, links,
/// monitors, timers, and asks without a reply. When the actors have ended, their memory, threads
/// and timers must be free.
@Tag("long")
@Timeout(180) // a million actors, on a machine that may be busy with other things
@Tag("soak")
class LeakTest {
  private static final int TREES = 5_000;
  private static final int TREE = 5;
  private static final int WAVES = System.getProperty("talma.quick") == null ? 40 : 4;

  /// The number of waves before the first measurement. During the first waves, the JVM loads all
  /// classes, and the thread pools reach their full size.
  private static final int WARM_UP = 2;

  /// The greatest permitted growth of the heap, in bytes. The smallest object has 16 bytes. If each
  /// of a million actors left one object behind, the heap would grow by 16 MB. The JVM itself needs
  /// much less than 8 MB more during the test, such as for data about compiled code.
  private static final long TOLERANCE = 8L << 20;

  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final Duration AGES = Duration.ofHours(1);

  private sealed interface Message {
    record Never() implements Message, Request<Message, Integer> {}

    record Crash() implements Message {}

    record Note() implements Message {}
  }

  private final CountingTime time = new CountingTime();
  private final AtomicLong openAsks = new AtomicLong();

  @Test
  void millionActorsLeaveNoMemoryTimersOrThreads() throws Exception {
    int timersBefore = JvmResources.machineTimers();
    try (var system = ActorSystem.create("leak", s -> s.withTimeSource(time))) {
      for (int i = 0; i < WARM_UP; i++) {
        wave(system, TREES);
      }
      long before = heapAtRest(timersBefore);
      for (int i = 0; i < WAVES; i++) {
        wave(system, TREES);
      }
      assertEquals(0, system.counters().live());
      assertEquals((long) (WARM_UP + WAVES) * TREES * TREE, system.counters().started());
      assertEquals(List.of(), system.snapshot().children());
      assertEquals(Optional.empty(), system.find("/root-0"));
      assertEquals(0, time.pending(), "pending timers");
      Await.value(
          "no more than " + TOLERANCE + " bytes above " + before + " are in use",
          PATIENCE,
          JvmResources::heap,
          used -> used <= before + TOLERANCE);
    }
    noThreadIsLeft();
  }

  /// {@return the used heap: the smallest of several measurements} First waits until the runtime
  /// has no timers for killed actors.
  private static long heapAtRest(int timersBefore) {
    Await.until(
        "no timer for a killed actor is left",
        PATIENCE,
        () -> JvmResources.machineTimers() <= timersBefore);
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 4; i++) {
      least = Math.min(least, JvmResources.heap());
    }
    return least;
  }

  @Test
  void endedActorsLeaveNoThreadAndNoName() throws Exception {
    try (var system = ActorSystem.create("leak", s -> s.withTimeSource(time))) {
      List<ActorRef<Message>> roots = begin(system, 10);
      assertEquals(25, JvmResources.threads("root-") + JvmResources.threads("leaf-"));
      end(system, roots);
      noThreadIsLeft();
      end(system, begin(system, 10)); // with the same names
    }
    noThreadIsLeft();
  }

  /// The test kills crashed actors while they wait one hour for their restart.
  @Test
  void actorsKilledBeforeTheirRestartLeaveNoTimer() {
    Restart restart = Restart.always().backoff(Backoff.fixed(AGES));
    CountDownLatch begun = new CountDownLatch(0);
    try (var system = ActorSystem.create("leak", s -> s.withTimeSource(time))) {
      List<ActorRef<Message>> refs = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        Actor<Message> actor = i % 2 == 0 ? handler(begun, false) : loop(begun, false);
        refs.add(system.spawn(actor.supervised(restart)));
        refs.getLast().send(new Message.Crash());
      }
      Await.until("all actors wait for their restart", PATIENCE, () -> isRestarting(system, 100));
      assertEquals(100, time.pending());
      refs.forEach(ActorRef::kill);
      Await.until("all actors have ended", PATIENCE, () -> system.counters().live() == 0);
      assertEquals(0, time.pending());
    }
  }

  private static boolean isRestarting(ActorSystem system, int count) {
    return system.snapshot().children().stream()
            .filter(each -> each.state() == ActorSnapshot.State.RESTARTING)
            .count()
        == count;
  }

  private static void noThreadIsLeft() {
    for (String name : List.of("root-", "leaf-", "talma-ask")) {
      Await.value(
          "no " + name + " thread is left",
          PATIENCE,
          () -> JvmResources.threads(name),
          n -> n == 0);
    }
    Await.value(
        "only some workers are kept",
        PATIENCE,
        () -> JvmResources.threads("talma-worker"),
        n -> n < 100);
  }

  private void wave(ActorSystem system, int trees) throws InterruptedException {
    end(system, begin(system, trees));
  }

  /// Starts the actors. Waits until all actors run and all their asks are pending.
  private List<ActorRef<Message>> begin(ActorSystem system, int trees) throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(trees * (TREE + 3));
    List<ActorRef<Message>> roots = new ArrayList<>();
    for (int i = 0; i < trees; i++) {
      ActorRef<Message> root =
          system.spawn("root-" + i, i % 2 == 0 ? handler(begun, true) : loop(begun, true));
      askInVain(root);
      roots.add(root);
    }
    assertTrue(
        begun.await(PATIENCE.toSeconds(), TimeUnit.SECONDS),
        () -> "actors and asks that have not begun: " + begun);
    assertEquals((long) trees * TREE, system.counters().live());
    assertEquals(3L * trees, openAsks.get());
    return roots;
  }

  private void end(ActorSystem system, List<ActorRef<Message>> roots) {
    for (int i = 0; i < roots.size(); i++) {
      switch (i % 3) {
        case 0 -> roots.get(i).stop();
        case 1 -> roots.get(i).kill();
        default -> roots.get(i).send(new Message.Crash());
      }
    }
    Await.until("all actors have ended", PATIENCE, () -> system.counters().live() == 0);
    Await.until("all asks have ended", PATIENCE, () -> openAsks.get() == 0);
  }

  private void askInVain(ActorRef<Message> ref) {
    openAsks.incrementAndGet();
    ref.askAsync(new Message.Never(), AGES).whenComplete((_, _) -> openAsks.decrementAndGet());
  }

  // --- the actors

  private Actor<Message> handler(CountDownLatch begun, boolean root) {
    return Actor.handler(() -> {
      Tenant tenant = new Tenant(begun, root);
      return new Handler<>() {
        @Override
        public void init(Context<Message> ctx) {
          tenant.moveIn(ctx);
        }

        @Override
        public void handle(Message message, Context<Message> ctx) {
          tenant.handle(message, ctx);
        }
      };
    });
  }

  private Actor<Message> loop(CountDownLatch begun, boolean root) {
    return (mailbox, ctx) -> {
      Tenant tenant = new Tenant(begun, root);
      tenant.moveIn(ctx);
      for (Message message : mailbox) {
        tenant.handle(message, ctx);
      }
    };
  }

  /// An actor of the test, with its timers, monitors, links and asks.
  private final class Tenant {
    private final CountDownLatch begun;
    private final boolean root;
    private final List<ReplyTo<Integer>> unanswered = new ArrayList<>();

    Tenant(CountDownLatch begun, boolean root) {
      this.begun = begun;
      this.root = root;
    }

    void moveIn(Context<Message> ctx) {
      ctx.schedule(new Message.Note(), AGES);
      ctx.scheduleEvery(new Message.Note(), AGES);
      if (root) {
        ctx.trapExits(_ -> new Message.Note());
        ActorRef<Message> first = ctx.spawnLinked("leaf-1", handler(begun, false));
        ActorRef<Message> second =
            ctx.spawnMonitored("leaf-2", loop(begun, false), _ -> new Message.Note());
        ctx.link(ctx.spawn("leaf-3", handler(begun, false)));
        ctx.monitor(ctx.spawn("leaf-4", loop(begun, false)), _ -> new Message.Note());
        ctx.monitor(first, _ -> new Message.Note());
        askInVain(first);
        askInVain(second);
      }
      begun.countDown();
    }

    void handle(Message message, Context<Message> ctx) {
      switch (message) {
        case Message.Never never -> {
          unanswered.add(ctx.deferReply(never));
          begun.countDown();
        }
        case Message.Crash _ -> throw new Boom();
        case Message.Note _ -> {}
      }
    }
  }
}
