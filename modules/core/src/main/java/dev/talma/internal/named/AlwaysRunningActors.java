package dev.talma.internal.named;

import dev.talma.ActorType;
import dev.talma.TalmaException;
import dev.talma.durable.ActorId;
import dev.talma.internal.ActorCell;
import dev.talma.internal.LocalSystem;
import dev.talma.internal.observe.RuntimeLog;
import dev.talma.internal.support.ActorNames;
import dev.talma.plumbing.Pauses;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// Starts the [actors of a type that always run][ActorType#withAlwaysRunning(String...)], and
/// starts them again when they have ended.
final class AlwaysRunningActors {
  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

  private final LocalSystem system;
  private final ActorType<?> type;

  /// The [path segments][ActorNames#segment(String, String)] of the actors.
  private final List<String> segments;

  /// How many looks were requested, and are not finished.
  private final AtomicInteger requests = new AtomicInteger();

  /// Whether the last look could not reach the node of an actor. Only the first such look is logged.
  private volatile boolean wasUnreachable;

  AlwaysRunningActors(LocalSystem system, ActorType<?> type) {
    this.system = system;
    this.type = type;
    this.segments =
        type.alwaysRunning().stream().map(name -> ActorNames.segment(type.name(), name)).toList();
  }

  /// Called when the system gets to know a type.
  void begin() {
    lookThenWait(FIRST_PAUSE);
  }

  /// Starts the actors that do not run, on a separate thread. If that thread is still at work, for
  /// example in a slow factory, it looks once more afterwards.
  void lookNow() {
    if (requests.getAndIncrement() == 0) {
      system.activity.startCourier("talma-always-running", this::lookAsRequested);
    }
  }

  private void lookAsRequested() {
    try {
      for (int taken = requests.get(); taken > 0; taken = requests.addAndGet(-taken)) {
        look();
      }
    } catch (Error failure) { // the next request must start a thread again
      requests.set(0);
      throw failure;
    }
  }

  /// Starts the actors that do not run, and checks them again after each pause. The actors start on
  /// a separate thread, because their start calls code of the user. The first pauses between the
  /// checks are short, because a node may still be joining its cluster.
  private void lookThenWait(Duration pause) {
    Duration next = Pauses.next(pause, LONGEST_PAUSE);
    Runnable again =
        () -> {
          if (system.root().isAlive()) {
            lookThenWait(next);
          }
        };
    if (allRunHere()) {
      var _ = system.time().schedulePoll(pause, again);
      return;
    }
    if (requests.get() == 0) {
      lookNow();
    }
    var _ = system.time().schedule(pause, again);
  }

  private boolean allRunHere() {
    for (String segment : segments) {
      ActorCell<?> actor = system.registry().holder(segment);
      if (actor == null || actor.isEnding()) {
        return false;
      }
    }
    return true;
  }

  private void look() {
    boolean isUnreachable = false;
    for (String name : type.alwaysRunning()) {
      try {
        var actor = new ActorId(type.name(), name);
        if (!type.isDurable() || !system.storage(type).isHeldElsewhere(actor)) {
          system.registry().wake(actor, false);
        }
      } catch (RuntimeException notStarted) {
        if (!system.root().isAlive()) {
          continue;
        }
        // In a cluster, wake() only sends a message, and the owner node logs a failing factory.
        if (system.extension().isEmpty() || !(notStarted instanceof TalmaException)) {
          RuntimeLog.logAlwaysRunningNotStarted(type, name, notStarted);
        } else {
          if (!isUnreachable && !wasUnreachable) {
            RuntimeLog.logWaitForCluster(type, name, notStarted);
          }
          isUnreachable = true;
        }
      }
    }
    wasUnreachable = isUnreachable;
  }
}
