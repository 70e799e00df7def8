package dev.talma.internal;

import dev.talma.internal.support.SafeLog;
import dev.talma.internal.support.SharedThread;
import dev.talma.jdbc.Instances;
import dev.talma.observation.Problem;
import dev.talma.spi.PlainText;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches the other [Instances] of a system without a cluster, and takes over their work when they
/// end.
///
/// *Threading*: the heartbeats have a platform thread, so that busy actors cannot delay them.
final class Siblings {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final Duration BEAT_ALONE = Duration.ofSeconds(1);
  private static final Duration BEAT_TOGETHER = Duration.ofMillis(250);

  /// A shorter overlap counts as a deploy.
  private static final Duration STAYS = Duration.ofSeconds(30);

  final InstanceRelay relay;
  private final LocalSystem system;
  private final SystemStorage storage;
  private final Instances instances;
  private final Thread thread = new SharedThread("talma-store-heartbeat", this::run);
  private final AtomicBoolean hasBegun = new AtomicBoolean();
  private final Map<String, Instant> firstSeen = new HashMap<>();
  private volatile boolean isClosed;

  Siblings(LocalSystem system, SystemStorage storage, Instances instances) {
    this.system = system;
    this.storage = storage;
    this.instances = instances;
    this.relay = new InstanceRelay(system, storage, instances);
  }

  /// Called before the first call of the store for each durable type.
  void begin() {
    if (!hasBegun.get() && system.isWithoutCluster) {
      instances.join(system.name());
      if (hasBegun.compareAndSet(false, true)) {
        thread.start();
      }
    }
  }

  private void run() {
    while (!isClosed) {
      try {
        beat();
      } catch (
          Throwable failure) { // the searches report an outage, and the next heartbeat must come
        report(failure);
      }
      LockSupport.parkNanos((instances.others().isEmpty() ? BEAT_ALONE : BEAT_TOGETHER).toNanos());
    }
  }

  private static void report(Throwable failure) {
    try {
      SafeLog.say(() -> LOG.debug("A heartbeat has failed", failure));
    } catch (OutOfMemoryError _) {
      // the heartbeats go on when the heap has room again
    }
  }

  private void beat() {
    boolean hasFreed =
        instances.beat(
            instances.others().isEmpty() ? Optional.empty() : system.companions.finishing());
    if (system.isClosing()) {
      return;
    }
    if (hasFreed) {
      system.typedActors().ownersChanged();
    }
    List<Instances.Other> others = instances.others();
    if (!others.isEmpty()) {
      relay.start();
      storage.expectInbox(); // their transactions send to the actors of this instance, too
    }
    reportStaying(
        others.stream().filter(it -> it.finishing().isEmpty()).map(Instances.Other::name).toList());
  }

  private void reportStaying(List<String> names) {
    Instant now = system.time().now();
    firstSeen.keySet().retainAll(names);
    List<String> staying =
        names.stream()
            .filter(it -> !firstSeen.computeIfAbsent(it, _ -> now).plus(STAYS).isAfter(now))
            .toList();
    if (staying.isEmpty()) {
      system.problems().clear(Problem.Kind.SECOND_INSTANCE, "");
    } else {
      system
          .problems()
          .report(
              Problem.Kind.SECOND_INSTANCE,
              "",
              "Another instance runs the same types on this store, without a cluster: %s. To keep both, set talma.cluster.engine=postgres, or use Cluster.join with withPostgres"
                  .formatted(PlainText.of(String.join("; ", staying))));
    }
  }

  /// Called when all actors have ended.
  void close() {
    isClosed = true;
    LockSupport.unpark(thread);
  }
}
