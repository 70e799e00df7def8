package dev.talma.internal.observe;

import dev.talma.durable.ActorId;
import dev.talma.internal.LocalSystem;
import dev.talma.internal.support.BackgroundWorkClock;
import dev.talma.internal.support.OnDemandPeriodicTask;
import dev.talma.observation.Problem;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Reports the problem [Problem.Kind#REJECTED_COMMIT].
///
/// *Threading*: any thread.
public final class RejectedCommitReporter {
  /// Longer than the longest wait of a workflow that keeps being cut off, so that the problem lasts.
  private static final long QUIET_NANOS = Duration.ofMinutes(5).toNanos();

  private final LocalSystem system;
  private final OnDemandPeriodicTask ticker;

  /// The time of the last rejection, by type.
  private final Map<String, Long> latest = new ConcurrentHashMap<>();

  public RejectedCommitReporter(LocalSystem system) {
    this.system = system;
    this.ticker =
        new OnDemandPeriodicTask(
            Duration.ofSeconds(1), new BackgroundWorkClock(system.time()), this::clear);
  }

  public void report(ActorId actor, String why) {
    latest.put(actor.type(), system.time().nanoTime());
    system.problems().report(Problem.Kind.REJECTED_COMMIT, actor.type(), why);
    ticker.start();
  }

  private boolean clear() {
    long now = system.time().nanoTime();
    latest.forEach((type, time) -> {
      if (now - time >= QUIET_NANOS && latest.remove(type, time)) {
        system.problems().clear(Problem.Kind.REJECTED_COMMIT, type);
      }
    });
    return !latest.isEmpty() && !system.isClosing();
  }
}
