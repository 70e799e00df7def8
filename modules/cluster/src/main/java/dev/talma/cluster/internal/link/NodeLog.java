package dev.talma.cluster.internal.link;

import dev.talma.ActorRef;
import dev.talma.cluster.NodeId;
import dev.talma.spi.PlainText;
import dev.talma.spi.TimeSource;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the log lines of events that can happen to many actors at once, or that several classes
/// report.
public final class NodeLog {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.cluster");
  private static final LogThrottle REFUSED = new LogThrottle(TimeSource.system());
  private static final LogThrottle UNKNOWN_TYPES = new LogThrottle(TimeSource.system());
  private static final LogThrottle CONFLICTS = new LogThrottle(TimeSource.system());
  private static final LogThrottle LOST_STATES = new LogThrottle(TimeSource.system());

  private NodeLog() {}

  /// Logs an event that can happen to many actors at once.
  private static void warn(LogThrottle events, String text, Object... arguments) {
    events.happened(
        more -> {
          String others = more == 0 ? "" : " (and " + more + " more like this since the last line)";
          LOG.warn(
              text + others, Stream.of(arguments).map(it -> PlainText.of(it.toString())).toArray());
        });
  }

  /// The caller logs this once for each type.
  public static void staysOnOldNode(Target.Named actor) {
    LOG.warn(
        "{} stays on its old node, because it still has an open ctx.ask or ctx.async. It keeps working, but its messages take a detour. When this node closes, the open work fails. This is logged once for each type",
        PlainText.of(actor.path()));
  }

  public static void conflict(ActorRef<?> here) {
    warn(
        CONFLICTS,
        "Another node has handed over {}, but this actor already runs on this node. This can happen"
            + " after the network was cut. The state from the other node was dropped",
        here);
  }

  public static void stateLost(Object ref, String why) {
    warn(
        LOST_STATES,
        "The state of {} could not be handed over, so the actor starts without a state: {}",
        ref,
        why);
  }

  public static void stateLostWithItsActor(Object ref, StartFailure failure) {
    warn(
        LOST_STATES,
        "The state of {} was dropped, because the actor could not be started: {}",
        ref,
        String.valueOf(failure.getMessage()));
  }

  /// Writes the lines that were delayed. Called when a node is closed.
  public static void flush() {
    List.of(CONFLICTS, LOST_STATES, UNKNOWN_TYPES, REFUSED).forEach(LogThrottle::flush);
  }

  public static void notStarted(Target.Named target, Throwable cause) {
    LOG.error("{} could not be started, so its messages are dropped", target, cause);
  }

  public static void unknownType(Target.Named target) {
    warn(
        UNKNOWN_TYPES,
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
    warn(REFUSED, "A message from {} was refused: {}", from, why);
  }
}
