package dev.talma.internal;

import dev.talma.internal.stored.SystemStorage;
import dev.talma.internal.support.SafeLog;
import dev.talma.internal.support.SharedThread;
import dev.talma.jdbc.Instances;
import dev.talma.observation.Problem;
import dev.talma.remote.Extension;
import dev.talma.spi.PlainText;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches the other [Instances] of a system without a cluster, and takes over their work when they
/// end. A node that [starts alone][Extension#startsAlone()] is an instance, too. All nodes also look
/// for other clusters on their store.
///
/// *Threading*: the heartbeats have a platform thread, so that busy actors cannot delay them.
public final class InstanceFailoverMonitor {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");
  private static final Duration BEAT_ALONE = Duration.ofSeconds(1);
  private static final Duration BEAT_TOGETHER = Duration.ofMillis(250);

  private static final Duration ANNOUNCEMENTS = Duration.ofSeconds(5);

  /// A shorter overlap counts as a deploy.
  private static final Duration STAYS = Duration.ofSeconds(30);

  public final InstanceRelay relay;
  private final LocalSystem system;
  private final SystemStorage storage;
  private final Instances instances;
  private final Thread thread = new SharedThread("talma-store-heartbeat", this::run);
  private final AtomicBoolean hasBegun = new AtomicBoolean();
  private final Map<String, Instant> firstSeen = new HashMap<>();
  private volatile boolean isClosed;
  private List<String> otherNodes = List.of();
  private long announcedAt;

  public InstanceFailoverMonitor(LocalSystem system, SystemStorage storage, Instances instances) {
    this.system = system;
    this.storage = storage;
    this.instances = instances;
    this.announcedAt = system.time().nanoTime();
    this.relay = new InstanceRelay(system, storage, instances);
  }

  public boolean isInstance() {
    return system.isWithoutCluster || system.extension().filter(Extension::startsAlone).isPresent();
  }

  /// Called before the first call of the store for each durable type.
  public void begin() {
    if (!hasBegun.get() && (system.isWithoutCluster || system.extension().isPresent())) {
      instances.announceOnly(this::mayRun);
      if (isInstance()) {
        instances.join(system.extension().map(Extension::incarnation).orElse(system.name()));
      }
      if (hasBegun.compareAndSet(false, true)) {
        thread.start();
      }
    }
  }

  private boolean mayRun(String type) {
    return system.registry().knownTypes().stream()
        .filter(it -> it.name().equals(type))
        .anyMatch(it -> system.extension().map(node -> node.runs(it)).orElse(true));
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
    List<Instances.Other> others = instances.others();
    Set<String> members = system.extension().map(Extension::memberIncarnations).orElse(Set.of());
    List<Instances.Other> outsiders =
        others.stream().filter(it -> members.stream().noneMatch(it::hasJoinedAs)).toList();
    // A third node can unite two nodes that have started alone. Each would then relay a moved
    // workflow's messages to the other one for ever.
    instances.respectHolders(outsiders.size() == others.size());
    if (system.isClosing()) {
      return;
    }
    if (hasFreed) {
      system.registry().onOwnersChanged();
    }
    if (!others.isEmpty()) {
      relay.start();
      storage.expectInbox(); // their transactions send to the actors of this instance, too
    }
    reportStaying(
        outsiders.stream()
            .filter(it -> it.finishing().isEmpty())
            .map(Instances.Other::name)
            .toList(),
        nodesOutside(members));
  }

  /// A node that has not joined yet, or has lost its lease, runs no actors. So it is no second cluster.
  private List<String> nodesOutside(Set<String> members) {
    if (members.isEmpty()) {
      return List.of();
    }
    long now = system.time().nanoTime();
    if (now - announcedAt >= ANNOUNCEMENTS.toNanos()) {
      announcedAt = now;
      otherNodes = List.of(); // the call can fail
      otherNodes = instances.announceNode(system.extension().orElseThrow().incarnation());
    }
    return otherNodes.stream().filter(it -> !members.contains(it)).toList();
  }

  private void reportStaying(List<String> outsiders, List<String> nodes) {
    firstSeen.keySet().removeIf(it -> !outsiders.contains(it) && !nodes.contains(it));
    String stayingInstances = staying(outsiders);
    String stayingNodes = staying(nodes);
    if (stayingInstances.isEmpty() && stayingNodes.isEmpty()) {
      system.problems().clear(Problem.Kind.SECOND_INSTANCE, "");
      return;
    }
    String detail =
        stayingInstances.isEmpty()
            ? "Nodes of a separate cluster run the same types on this store, so steps can run repeatedly: %s. Give all nodes the same cluster name and the same engine or seeds, or give each cluster its own schema"
                .formatted(stayingNodes)
            : "Another instance runs the same types on this store, without a cluster: %s. To keep both, set talma.cluster.engine=postgres, or use Cluster.join with withPostgres"
                .formatted(stayingInstances);
    system.problems().report(Problem.Kind.SECOND_INSTANCE, "", detail);
  }

  private String staying(List<String> names) {
    Instant now = system.time().now();
    return PlainText.of(
        names.stream()
            .filter(it -> !firstSeen.computeIfAbsent(it, _ -> now).plus(STAYS).isAfter(now))
            .collect(Collectors.joining("; ")));
  }

  /// Called when all actors have ended.
  public void close() {
    isClosed = true;
    LockSupport.unpark(thread);
  }
}
