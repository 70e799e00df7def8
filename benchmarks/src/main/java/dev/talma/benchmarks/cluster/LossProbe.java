package dev.talma.benchmarks.cluster;

import dev.talma.Cancellable;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.MemberEvent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Measures the time until all nodes of a cluster with three seeds have removed a lost node. The
/// lost node runs in a separate process. All other nodes run in this process.
///
/// Prints `sample silent MS` after `kill -STOP`, and `sample killed MS` after `kill -9`.
public final class LossProbe {
  private static final int ROUNDS = 3;

  private LossProbe() {}

  /// Runs the measurement.
  ///
  /// @param args the timing, `lan` or `wan`; the number of nodes; the number of rounds, of which
  ///   more than three do not count
  public static void main(String... args) throws Exception {
    var setup = new BenchNode.Setup("", NodeProcess.seeds(), false, args[0]);
    List<Cluster> others =
        IntStream.range(0, Integer.parseInt(args[1]) - 1)
            .mapToObj(
                i -> Cluster.join(s -> setup.applyTo(s, "node-" + i, NodeProcess.port(setup, i))))
            .toList();
    for (int i = 0; i < Math.min(ROUNDS, Integer.parseInt(args[2])); i++) {
      System.out.println("sample silent " + measure(others, setup, true));
      System.out.println("sample killed " + measure(others, setup, false));
    }
    System.out.flush();
    Runtime.getRuntime().halt(0);
  }

  private static double measure(List<Cluster> others, BenchNode.Setup setup, boolean isSilent)
      throws IOException, InterruptedException {
    try (var lost = new NodeProcess("lost", 0, setup)) {
      lost.awaitMembers(others.size() + 1);
      var removed = new CountDownLatch(others.size());
      List<Cancellable> listeners = new ArrayList<>();
      for (Cluster node : others) {
        if (!node.awaitMembers(others.size() + 1, BenchNode.PATIENCE)) {
          throw new IllegalStateException(
              node + " does not know the node that is about to be lost");
        }
        listeners.add(node.onMember(MemberEvent.Removed.class, _ -> removed.countDown()));
      }
      long begin = System.nanoTime();
      if (isSilent) {
        lost.freeze();
      } else {
        lost.kill();
      }
      if (!removed.await(BenchNode.PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
        throw new IllegalStateException(
            removed.getCount() + " nodes have not removed the lost one");
      }
      listeners.forEach(Cancellable::cancel);
      return (System.nanoTime() - begin) / 1e6;
    }
  }
}
