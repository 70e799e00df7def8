package dev.talma.benchmarks.cluster;

import com.sun.management.OperatingSystemMXBean;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.TalmaException;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.Member;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Measures how fast a cluster reacts when nodes start, crash and leave. All nodes are in this
/// process. The nodes use real sockets, and the timing for nodes on one machine.
///
/// Prints four samples in each round. `sample crash MS` is the time from the crash of a node to the
/// first reply of an actor that has moved from it. `sample leave MS` is the same time after an
/// orderly leave. `sample form MS` is the time until twenty started nodes know each other. `sample
/// idle P` is the CPU time of these nodes, in percent of one core. [dev.talma.benchmarks.Main] runs
/// this program in a new JVM.
public final class ChangesProbe {
  private static final int NODES = 3;
  private static final int MANY = 20;
  private static final int WARMUPS = 2;
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final Duration TIMEOUT = Duration.ofMillis(200);
  private static final Duration SETTLING = Duration.ofSeconds(2);
  private static final Duration IDLE = Duration.ofSeconds(3);

  /// Asks an actor for the name of its node.
  record Where() implements Request<Where, String> {}

  private static final ActorType<Where> RESIDENT =
      ActorType.of(
          "resident",
          Where.class,
          () -> Actor.handler(() -> (where, ctx) -> ctx.reply(where, ctx.system().name())));

  private ChangesProbe() {}

  /// Runs the measurement.
  ///
  /// @param args the number of rounds
  public static void main(String... args) throws InterruptedException {
    int rounds = Integer.parseInt(args[0]);
    try (var cluster = DevelopmentCluster.start(NODES, RESIDENT)) {
      for (int i = -WARMUPS; i < rounds; i++) {
        print(i, "leave", measure(cluster, true));
        print(i, "crash", measure(cluster, false));
      }
    }
    for (int i = -1; i < Math.min(2, rounds); i++) {
      group(i);
    }
    System.out.flush();
    Runtime.getRuntime().halt(0);
  }

  private static void print(int round, String metric, double value) {
    if (round >= 0) {
      System.out.println("sample " + metric + " " + value);
    }
  }

  private static double measure(DevelopmentCluster cluster, boolean orderly)
      throws InterruptedException {
    var node = cluster.nodes().getLast();
    var ref = cluster.actor(RESIDENT, nameAt(node));
    if (!ref.ask(new Where()).equals(node.name())) {
      throw new IllegalStateException("the actor runs on a node that does not own it");
    }
    long begin = System.nanoTime();
    var change =
        Thread.ofVirtual()
            .start(() -> {
              if (orderly) {
                cluster.leave(node);
              } else {
                cluster.crash(node);
              }
            });
    awaitOther(ref, node.name(), begin);
    double millis = (System.nanoTime() - begin) / 1e6;
    change.join();
    cluster.awaitMembers();
    Cluster _ = cluster.add();
    return millis;
  }

  private static String nameAt(Cluster node) {
    return IntStream.iterate(0, i -> i + 1)
        .mapToObj(i -> "resident-" + i)
        .filter(name -> node.owner(RESIDENT, name).map(Member::id).equals(Optional.of(node.id())))
        .findFirst()
        .orElseThrow();
  }

  private static void awaitOther(ActorRef<Where> ref, String former, long begin) {
    while (System.nanoTime() - begin < TIMEOUT_NANOS) {
      try {
        if (!ref.ask(new Where(), TIMEOUT).equals(former)) {
          return;
        }
      } catch (TalmaException e) {
        Thread.onSpinWait(); // the other nodes do not know yet that the node is gone
      }
    }
    throw new IllegalStateException("no node has started the actor that ran on " + former);
  }

  private static void group(int round) throws InterruptedException {
    long begin = System.nanoTime();
    try (var cluster = DevelopmentCluster.start(MANY, RESIDENT)) {
      print(round, "form", (System.nanoTime() - begin) / 1e6);
      if (cluster.nodes().size() != MANY) {
        throw new IllegalStateException("the nodes do not all know each other");
      }
      Thread.sleep(SETTLING);
      long used = cpuNanos();
      long since = System.nanoTime();
      Thread.sleep(IDLE);
      print(round, "idle", 100.0 * (cpuNanos() - used) / (System.nanoTime() - since));
    }
  }

  private static long cpuNanos() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
  }
}
