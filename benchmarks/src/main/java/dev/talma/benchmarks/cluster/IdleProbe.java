package dev.talma.benchmarks.cluster;

import dev.talma.cluster.Cluster;
import dev.talma.postgres.PostgresServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Counts the frames that idle nodes send: probes, gossip, renewals and the messages of Raft. The
/// nodes use TCP, but share one JVM, because 50 new JVMs need more than two cores. The first three
/// nodes are the seeds, and so the voters.
///
/// Prints `sample member-N` for the median of the nodes that do not vote, and `sample busiest-N`
/// for the node that sends most. Both are frames per second, in a cluster of N nodes.
public final class IdleProbe {
  private static final List<Integer> SIZES = List.of(5, 20, 50);

  private static final Duration SETTLING = Duration.ofSeconds(4);
  private static final Duration IDLE = Duration.ofSeconds(8);

  private IdleProbe() {}

  /// Runs the measurement.
  ///
  /// @param args `postgres` or `seeds`
  public static void main(String... args) throws Exception {
    if (args[0].equals("postgres")) {
      try (PostgresServer server = PostgresServer.start()) {
        measure(new BenchNode.Setup(server.url(), List.of(), true, "lan"));
      }
    } else {
      measure(new BenchNode.Setup("", NodeProcess.seeds(), false, "lan"));
    }
    Runtime.getRuntime().halt(0); // the nodes need not leave
  }

  private static void measure(BenchNode.Setup setup) throws InterruptedException {
    List<Cluster> nodes = new ArrayList<>();
    for (int size : SIZES) {
      while (nodes.size() < size) {
        int index = nodes.size();
        int port = NodeProcess.port(setup, index);
        nodes.add(Cluster.join(s -> setup.applyTo(s, "node-" + index, port)));
        if (index >= setup.seeds().size()) {
          awaitMembers(nodes.getLast(), nodes.size());
        }
      }
      for (Cluster node : nodes) {
        awaitMembers(node, size);
      }
      count(nodes, setup.seeds().size());
    }
  }

  private static void awaitMembers(Cluster node, int count) throws InterruptedException {
    if (!BenchNode.awaitExactly(node, count)) {
      throw new IllegalStateException(node.name() + " does not see " + count + " members");
    }
  }

  private static void count(List<Cluster> nodes, int voters) throws InterruptedException {
    Thread.sleep(SETTLING);
    List<Long> before = new ArrayList<>();
    long begin = System.nanoTime();
    for (Cluster node : nodes) {
      before.add(node.controlMessages());
    }
    Thread.sleep(IDLE);
    double seconds = (System.nanoTime() - begin) / 1e9;
    List<Double> rates = new ArrayList<>();
    for (Cluster node : nodes) {
      rates.add((node.controlMessages() - before.get(rates.size())) / seconds);
    }
    List<Double> members = rates.stream().skip(voters).sorted().toList();
    System.out.println("sample member-" + nodes.size() + " " + members.get(members.size() / 2));
    System.out.println("sample busiest-" + nodes.size() + " " + Collections.max(rates));
  }
}
