package dev.talma.cluster.internal.link;

import dev.talma.ActorRef;
import dev.talma.cluster.NodeId;
import dev.talma.plumbing.LogThrottle;
import dev.talma.spi.PlainText;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the log lines of events that can happen to many actors at once, or that several classes
/// report.
public final class NodeLog {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.cluster");
  private static final LogThrottle THROTTLE =
      new LogThrottle(TimeSource.system(), Duration.ofSeconds(10));

  private enum Topic {
    REFUSED,
    UNKNOWN_TYPES,
    CONFLICTS,
    LOST_STATES
  }

  private NodeLog() {}

  /// A warm-up that runs out of time ends its nodes in the middle of starts and moves.
  private static boolean isOfWarmUp(Object actor) {
    return actor.toString().contains("/" + WarmUpActor.NAME);
  }

  /// Logs an event that can happen to many actors at once.
  private static void warn(Topic topic, String text, Object... arguments) {
    if (isOfWarmUp(arguments[0])) {
      return;
    }
    THROTTLE.log(
        topic,
        more -> {
          String others = more == 0 ? "" : " (and " + more + " more like this since the last line)";
          LOG.warn(
              text + others, Stream.of(arguments).map(it -> PlainText.of(it.toString())).toArray());
        });
  }

  /// The caller logs this once for each type.
  public static void staysOnOldNode(RemoteTarget.Named actor) {
    LOG.warn(
        "{} stays on its old node, because it still has an open ctx.ask or ctx.async. It keeps working, but its messages take a detour. When this node closes, the open work fails. This is logged once for each type",
        PlainText.of(actor.path()));
  }

  public static void conflict(ActorRef<?> here) {
    warn(
        Topic.CONFLICTS,
        "Another node has handed over {}, but this actor already runs on this node. This can happen"
            + " after the network was cut. The state from the other node was dropped",
        here);
  }

  public static void stateLost(Object ref, String why) {
    warn(
        Topic.LOST_STATES,
        "The state of {} could not be handed over, so the actor starts without a state: {}",
        ref,
        why);
  }

  public static void stateLostWithItsActor(Object ref, StartFailure failure) {
    warn(
        Topic.LOST_STATES,
        "The state of {} was dropped, because the actor could not be started: {}",
        ref,
        String.valueOf(failure.getMessage()));
  }

  /// Writes the lines that were delayed. Called when a node is closed.
  public static void flush() {
    THROTTLE.flush();
  }

  public static void notStarted(RemoteTarget.Named target, Throwable cause) {
    if (isOfWarmUp(target.path())) {
      return;
    }
    LOG.error("{} could not be started, so its messages are dropped", target, cause);
  }

  /// The caller logs this once for each node.
  public static void notStartedInShutdown(RemoteTarget.Named target) {
    if (isOfWarmUp(target.path())) {
      return;
    }
    LOG.warn(
        "This node is shutting down, so it starts no more named actors, such as {}. The messages and states that wait for them here are dropped. This is logged once",
        PlainText.of(target.path()));
  }

  public static void unknownType(RemoteTarget.Named target) {
    warn(
        Topic.UNKNOWN_TYPES,
        "{} belongs to this node, but this node does not know its type, so its messages are dropped."
            + " Add the type to withTypes(…), on all nodes. In Spring, declare it as a bean",
        target);
  }

  public static void failed(NodeId from, Throwable cause) {
    LOG.error("A message from {} could not be handled", from, cause);
  }

  static void notDone(Object what, Throwable cause) {
    LOG.error("This step has failed, and is skipped: {}", what, cause);
  }

  public static void refused(NodeId from, String why) {
    warn(Topic.REFUSED, "A message from {} was refused: {}", from, why);
  }
}
