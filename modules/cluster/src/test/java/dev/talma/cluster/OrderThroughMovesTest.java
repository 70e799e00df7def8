package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;

/// Tests that no message is lost or doubled while nodes join and leave, and that the messages of
/// each sender arrive in order.
@Tag("long")
class OrderThroughMovesTest {
  private static final int KEYS = 40;
  private static final int SENDERS = 4;

  sealed interface Log {
    record Add(int sender, int number) implements Log {}

    record Seen() implements Log, Request<Log, Summary> {}
  }

  /// @param counts the number of messages from each sender
  record Summary(Map<Integer, Integer> counts, String wrong) {}

  static final ActorType<Log> LOG =
      ActorType.of("log", Log.class, OrderThroughMovesTest::log).withState(Summary.class);

  static Actor<Log> log() {
    return (mailbox, ctx) -> {
      Summary start = ctx.saved(Summary.class).orElse(new Summary(Map.of(), ""));
      Map<Integer, Integer> counts = new HashMap<>(start.counts());
      String wrong = start.wrong();
      for (var msg : mailbox) {
        switch (msg) {
          case Log.Add(int sender, int number) -> {
            int due = counts.getOrDefault(sender, 0);
            if (number != due && wrong.isEmpty()) {
              wrong = "sender " + sender + ": got " + number + ", expected " + due;
            }
            counts.put(sender, number + 1);
          }
          case Log.Seen seen -> ctx.reply(seen, new Summary(Map.copyOf(counts), wrong));
        }
      }
      ctx.save(new Summary(Map.copyOf(counts), wrong));
    };
  }

  @RepeatedTest(3)
  @Tag("C-6")
  void movesLoseNoMessageAndKeepOrder() {
    try (var cluster = DevelopmentCluster.start(2, LOG)) {
      try (var load = new Load(cluster.node(0), cluster.node(1))) {
        Cluster third = cluster.add();
        Cluster fourth = cluster.add();
        cluster.leave(third);
        cluster.leave(fourth);
        load.check();
      }
    }
  }

  /// The new node leaves soon after its join. At that time, it may not know all other nodes, and
  /// the other nodes may not know it. The other nodes may even send messages to it before it knows
  /// that it is a member. This happens mostly with new clusters.
  @RepeatedTest(6)
  void nodeThatLeavesRightAfterItsJoinLosesNoMessage() throws Exception {
    long seed = Long.getLong("talma.seed", System.nanoTime());
    IO.println("seed " + seed);
    var random = new SplittableRandom(seed);
    try (Cluster first = node("first");
        Cluster second = node("second", first)) {
      assertTrue(second.awaitMembers(2, Duration.ofSeconds(20)));
      try (var load = new Load(first, second)) {
        for (int i = 0; i < 3; i++) {
          Cluster old = random.nextBoolean() ? first : second;
          Cluster young = node("young", old);
          switch (random.nextInt(3)) {
            case 0 -> {}
            case 1 -> until(() -> old.members().size() == 3);
            default -> until(() -> old.shares().containsKey(young.id()));
          }
          young.close();
          until(() -> first.members().size() == 2 && second.members().size() == 2);
        }
        load.check();
      }
    }
  }

  private static Cluster node(String name, Cluster... seeds) {
    String[] addresses =
        Stream.of(seeds).map(seed -> seed.address().toString()).toArray(String[]::new);
    return Cluster.join(
        s -> s.withNode(name).withSeeds(addresses).withTiming(Timing.local()).withTypes(LOG));
  }

  private static void until(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      Thread.onSpinWait();
    }
  }

  /// Sends messages to all names, from the first two nodes.
  private static final class Load implements AutoCloseable {
    private final Cluster[] nodes;
    private final AtomicBoolean stop = new AtomicBoolean();
    private final int[][] sent = new int[SENDERS][KEYS];
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final List<Thread> senders = new ArrayList<>();

    Load(Cluster... nodes) {
      this.nodes = nodes;
      for (int s = 0; s < SENDERS; s++) {
        int sender = s;
        senders.add(Thread.ofVirtual().start(() -> send(sender, nodes[sender % nodes.length])));
      }
    }

    private void send(int sender, Cluster node) {
      try {
        for (int i = 0; !stop.get(); i++) {
          int n = i % KEYS;
          ActorRef<Log> ref = node.actor(LOG, "k" + n);
          ref.send(new Log.Add(sender, sent[sender][n]));
          sent[sender][n]++;
          // one ask in each round, so that no sender gets far ahead of the actors
          if (i / KEYS % KEYS == n) {
            ref.ask(new Log.Seen(), Duration.ofSeconds(20));
          }
        }
      } catch (RuntimeException e) {
        failures.add(e);
      }
    }

    /// Ends the senders, and checks that all messages have arrived.
    void check() {
      close();
      for (int k = 0; k < KEYS; k++) {
        Map<Integer, Integer> due = new HashMap<>();
        for (int s = 0; s < SENDERS; s++) {
          if (sent[s][k] > 0) {
            due.put(s, sent[s][k]);
          }
        }
        // messages of this thread can overtake the messages of the senders, so ask until all have
        // arrived
        Summary seen = awaitSum(nodes[0].actor(LOG, "k" + k), due);
        assertEquals("", seen.wrong(), "k" + k);
        assertEquals(due, seen.counts(), "k" + k);
      }
      assertEquals(List.of(), List.copyOf(failures));
    }

    @Override
    public void close() {
      stop.set(true);
      for (Thread each : senders) {
        assertDoesNotThrow(() -> each.join());
      }
    }
  }

  private static Summary awaitSum(ActorRef<Log> ref, Map<Integer, Integer> due) {
    long end = System.nanoTime() + Duration.ofSeconds(10).toNanos();
    while (true) {
      Summary seen = ref.ask(new Log.Seen());
      if (seen.counts().equals(due) || System.nanoTime() - end > 0) {
        return seen;
      }
      Thread.onSpinWait();
    }
  }
}
