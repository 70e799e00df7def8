package dev.talma.internal.observe;

import static dev.talma.internal.observe.RuntimeLog.say;

import dev.talma.ActorRef;
import dev.talma.EscalatedException;
import dev.talma.durable.UnreadableStateException;
import dev.talma.internal.ActorCell;
import dev.talma.observation.ActorSnapshot;
import dev.talma.plumbing.SafeToString;
import dev.talma.spi.PlainText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The log lines about the crash of an actor, and about what that crash costs.
public final class CrashLog {
  private static final int MAX_CAUSES = 10;

  /// The actor that runs a workflow's function crashes with this exception, whose message says more
  /// than the crash does. The module of workflows depends on this one, so only the name is known here.
  private static final String STUCK_WORKFLOW = "dev.talma.workflow.WorkflowStuckException";

  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");

  private CrashLog() {}

  /// Logs a crash with its cause.
  ///
  /// @param losesState whether the actor's next run lacks the state that the actor has saved
  public static void crashed(
      ActorCell<?> cell, String messageType, Throwable cause, boolean losesState) {
    String loss = losesState ? lossOfState(cell) : "";
    boolean stackSaysNothing =
        cause instanceof EscalatedException // the child's crash is in the log, with its stack
            || (cause instanceof UnreadableStateException && cause.getCause() == null);
    if (stackSaysNothing) {
      say(cell, () -> LOG.error("{} crashed: {}", cell, cause.getMessage() + loss));
      return;
    }
    String when =
        (messageType.equals("none") ? "outside of any message" : "while it handled " + messageType)
            + loss;
    say(
        cell,
        () -> {
          try {
            Throwable last = endOfLongChain(cause);
            if (cause.getClass().getName().equals(STUCK_WORKFLOW)) {
              LOG.error(
                  "{}",
                  PlainText.of(String.valueOf(cause.getMessage())),
                  last == null ? cause : last);
            } else if (last == null) {
              LOG.error("{} crashed {}", cell, when, cause);
            } else {
              String text = SafeToString.of(cause);
              LOG.error("{} crashed {}: {}. The last of many causes:", cell, when, text, last);
            }
          } catch (Throwable unsayable) {
            LOG.error("{} crashed {}: {}", cell, when, cause.getClass().getName());
          }
        });
  }

  /// {@return the last cause if there are too many causes to log all; otherwise null} When actors
  /// ask each other in a chain, each crash has all crashes before it as its causes.
  private static @Nullable Throwable endOfLongChain(Throwable thrown) {
    Throwable last = thrown;
    int causes = 0;
    // the limit ends the loop if the causes form a cycle
    for (Throwable next = last.getCause(); next != null && causes < 100_000; causes++) {
      last = next;
      next = last.getCause();
    }
    return causes > MAX_CAUSES ? last : null;
  }

  private static String lossOfState(ActorCell<?> cell) {
    return ". It loses the state that it has saved. To keep that state, "
        + (cell.style() == ActorSnapshot.Style.LOOP
            ? "catch the exception inside the loop, and call ctx.resume(e)"
            : "use Supervision.resume()");
  }

  public static void endsByLink(ActorCell<?> cell, ActorRef<?> crashed) {
    say(
        cell,
        () ->
            LOG.warn(
                "{} ends, because the linked actor {} has crashed. Supervision does not apply to"
                    + " links. For a task that may fail, use Task.asyncNolink",
                cell,
                crashed));
  }
}
