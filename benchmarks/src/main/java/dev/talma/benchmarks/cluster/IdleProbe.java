package dev.talma.benchmarks.cluster;

import dev.talma.postgres.PostgresServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Counts the frames that idle nodes send: probes, gossip, renewals and the messages of Raft. Each
/// node is a process. The first three nodes are the seeds, and so the voters.
///
/// Prints `sample member-N` for the median of the nodes that do not vote, and `sample busiest-N`
/// for the node that sends most. Both are frames per second, in a cluster of N nodes.
public final class IdleProbe {
  private static final List<Integer> SIZES = List.of(5, 20, 50);

  /// So many processes start at once. More would starve the running nodes on a small machine.
  private static final int AT_ONCE = 3;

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
  }

  private static void measure(BenchNode.Setup setup) throws IOException, InterruptedException {
    List<NodeProcess> nodes = new ArrayList<>();
    try {
      for (int size : SIZES) {
        while (nodes.size() < size) {
          for (int i = 0; i < AT_ONCE && nodes.size() < size; i++) {
            int index = nodes.size();
            nodes.add(new NodeProcess("node-" + index, NodeProcess.port(setup, index), setup));
          }
          nodes.getLast().awaitMembers(nodes.size());
        }
        for (NodeProcess node : nodes) {
          node.awaitMembers(size);
        }
        count(nodes, setup.seeds().size());
      }
    } finally {
      nodes.forEach(NodeProcess::kill);
    }
  }

  private static void count(List<NodeProcess> nodes, int voters)
      throws IOException, InterruptedException {
    Thread.sleep(SETTLING);
    List<Long> before = new ArrayList<>();
    long begin = System.nanoTime();
    for (NodeProcess node : nodes) {
      before.add(node.frames());
    }
    Thread.sleep(IDLE);
    double seconds = (System.nanoTime() - begin) / 1e9;
    List<Double> rates = new ArrayList<>();
    for (NodeProcess node : nodes) {
      rates.add((node.frames() - before.get(rates.size())) / seconds);
    }
    List<Double> members = rates.stream().skip(voters).sorted().toList();
    System.out.println("sample member-" + nodes.size() + " " + members.get(members.size() / 2));
    System.out.println("sample busiest-" + nodes.size() + " " + Collections.max(rates));
  }
}
