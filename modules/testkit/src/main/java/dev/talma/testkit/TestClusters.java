package dev.talma.testkit;

import dev.talma.ActorSystem;
import dev.talma.plumbing.ActivityWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/// Waits for the nodes of a cluster in one JVM, such as those of a `DevelopmentCluster`.
public final class TestClusters {
  private TestClusters() {}

  /// Waits until a cluster is at rest, as [TestSystem#settle] does for one system. When this method
  /// returns, the actors of all nodes have handled all messages that were sent before the call, and
  /// all further messages that they sent to each other as a result. Each move has ended, each crashed
  /// node is removed, and the store has all changes.
  ///
  /// {@snippet :
  /// cluster.actor(relays, "first").send(300);
  /// TestClusters.settle(cluster.nodes());
  /// }
  ///
  /// If the nodes run on a [VirtualTime], this method also runs the timers that are due now. So call
  /// it before and after [VirtualTime#advance]. It waits for a search of the store that has begun, but
  /// not for a reminder that only a later search will find.
  ///
  /// An actor is not idle while it waits in its own code for a reply, a lock or a [Gate], or while it
  /// delays its move. The wait ends after the [default patience][TestSettings#patience()].
  ///
  /// @param nodes all running nodes of one cluster
  /// @throws ExpectationError if the cluster is not at rest in time; the message says what is busy
  /// @throws IllegalArgumentException if there is no node
  public static void settle(List<? extends ActorSystem> nodes) {
    settle(nodes, WaitDeadline.DEFAULT);
  }

  /// As [#settle(List)], with another limit for the wait.
  ///
  /// @param nodes all running nodes of one cluster
  /// @param patience the longest wait, in real time
  /// @throws ExpectationError if the cluster is not at rest in time; the message says what is busy
  /// @throws IllegalArgumentException if there is no node
  public static void settle(List<? extends ActorSystem> nodes, Duration patience) {
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("There is no node to wait for");
    }
    List<Node> all = new ArrayList<>();
    try {
      nodes.forEach(system -> all.add(new Node(system)));
      Await.until(
          "the cluster is at rest",
          patience,
          () -> isAtRest(all) && !runDueTimers(all),
          text -> failure(text, all));
    } finally {
      all.forEach(node -> node.watch.close());
    }
  }

  /// Work can pass from a node that a look has not reached yet to one that it has passed. So the
  /// counters of all nodes have to be the same before and after the looks, as in [IdleDetector].
  private static boolean isAtRest(List<Node> all) {
    List<?> before = all.stream().map(Node::progress).toList();
    return havePlacedAllActors(all)
        && all.stream().allMatch(node -> !node.hasBackgroundWork() && node.actors.allIdle())
        && before.equals(all.stream().map(Node::progress).toList());
  }

  private static boolean havePlacedAllActors(List<Node> all) {
    return ActivityWatch.havePlacedAllActors(all.stream().map(node -> node.watch).toList());
  }

  /// {@return whether a timer was due}
  private static boolean runDueTimers(List<Node> all) {
    return all.stream()
        .flatMap(node -> node.time.stream())
        .anyMatch(time -> time.advanceTo(time.elapsed()) > 0);
  }

  private static ExpectationError failure(String text, List<Node> all) {
    StringBuilder message = new StringBuilder(text);
    if (!havePlacedAllActors(all)) {
      message.append("\n  actors are moving, or a member is not among the given nodes");
    }
    for (Node node : all) {
      message.append(ValueFormatter.line("not idle on " + node.name(), node.actors.active()));
      if (node.hasBackgroundWork()) {
        message.append("\n  " + node.name() + " waits for its store, a start, or another node");
      }
    }
    return new ExpectationError(
        message.toString(),
        all.stream().map(node -> ActorTree.of(node.system)).collect(Collectors.joining("\n")));
  }

  private static final class Node {
    final ActorSystem system;
    final Optional<VirtualTime> time;
    final IdleDetector actors;
    final ActivityWatch watch;

    Node(ActorSystem system) {
      this.system = system;
      this.time =
          system.settings().timeSource() instanceof VirtualTime virtual
              ? Optional.of(virtual)
              : Optional.empty();
      this.actors = new IdleDetector(system, time, () -> 0);
      this.watch = actors.watch();
    }

    String name() {
      return system.name();
    }

    boolean hasBackgroundWork() {
      return watch.idleStamps().stream().anyMatch(OptionalLong::isEmpty);
    }

    List<?> progress() {
      return List.of(system.counters(), watch.idleStamps());
    }
  }
}
