package dev.talma.internal.durable.admission;

import dev.talma.admin.Bound;
import dev.talma.durable.ActorId;
import dev.talma.durable.RetryLanes;
import dev.talma.durable.StoredMessage;
import dev.talma.internal.durable.io.MessageIdGenerator;
import dev.talma.internal.durable.io.StoreWriter;
import dev.talma.internal.durable.io.SystemHost;
import dev.talma.internal.support.BackgroundWorkClock;
import dev.talma.internal.support.HeapPressure;
import dev.talma.internal.support.OnDemandPeriodicTask;
import dev.talma.internal.work.DurableWork;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// The admission control of one system: its gates, and the heap that they share.
///
/// *Threading*: any thread.
public final class AdmissionControl {
  static final long TICK_NANOS = 20_000_000;

  private static final long LATE_SECONDS = 10;

  public final BackgroundWorkClock clock;
  public final CrossProcessQueueStatus queueStatus = new CrossProcessQueueStatus(this);
  final SystemHost host;
  final StoreWriter writer;
  final OnDemandPeriodicTask ticker;
  final RetryLanes defaultLanes;

  /// The suspect that is set aside if the process ends now: see [SuspectAttempt].
  final AtomicReference<@Nullable SuspectAttempt> blamed = new AtomicReference<>();

  /// The suspect that may run alone.
  private final AtomicReference<@Nullable SuspectAttempt> alone = new AtomicReference<>();

  private final Map<String, TypeAdmission> gates = new ConcurrentHashMap<>();
  private volatile @Nullable Reading last;
  private volatile Takeover takeover;

  /// One look at the heap.
  ///
  /// @param now with all garbage
  /// @param collected as the last collection has left it
  /// @param collections changes with `collected`
  record Reading(long time, HeapCapacity now, HeapCapacity collected, long collections) {
    /// {@return the capacity if half of the objects since the last collection are alive}
    HeapCapacity likely() {
      return new HeapCapacity(now.heap(), (now.used() + collected.used()) / 2, now.types());
    }
  }

  /// When this system has last got actors that another process may have run.
  ///
  /// @param millis by the machine's clock, which numbers the messages
  /// @param time by the system's clock
  record Takeover(long millis, Instant time) {}

  public AdmissionControl(SystemHost host, StoreWriter writer) {
    this.host = host;
    this.writer = writer;
    this.defaultLanes =
        host.settings().defaultRetryLanes() ? RetryLanes.standard() : RetryLanes.off();
    this.clock = new BackgroundWorkClock(host.time());
    this.ticker = new OnDemandPeriodicTask(Duration.ofNanos(TICK_NANOS), clock, this::tick);
    this.takeover = new Takeover(System.currentTimeMillis(), host.time().now());
  }

  public TypeAdmission gate(String type) {
    TypeAdmission known = gates.get(type);
    return known != null ? known : gates.computeIfAbsent(type, _ -> new TypeAdmission(type, this));
  }

  /// {@return whether a stored message may go to its receiver now}
  ///
  /// @param later runs when the receiver may start, if the result is false. It must not wait
  public boolean mayStart(ActorId receiver, Runnable later) {
    return host.isRunning(receiver)
        || !host.isLocal(receiver)
        || gate(receiver.type()).deliveries.openOrWait(receiver.name(), later);
  }

  /// Called when a message has been handled at its first attempt. Its age includes the time of its
  /// handler. So it is a sign of overload only if other messages wait, and the program has not asked
  /// for a queue.
  ///
  /// @param hasSuccessor whether the sender has a further message for the same receiver
  public void delivered(StoredMessage message, boolean hasSuccessor) {
    long seconds = host.time().now().getEpochSecond() - message.sent().getEpochSecond();
    if (seconds > LATE_SECONDS && isInUnplannedQueue(message, hasSuccessor)) {
      host.behind(
          message.target().type(),
          () -> "a stored message to %s has waited for %d s".formatted(message.target(), seconds));
    }
  }

  /// This system sees neither the mailbox nor the permits of a receiver on another node.
  private boolean isInUnplannedQueue(StoredMessage message, boolean hasSuccessor) {
    TypeAdmission gate = gate(message.target().type());
    if (!host.isLocal(message.target())) {
      return !gate.hasSlots();
    }
    return (hasSuccessor || host.hasWaitingMessages(message.target()))
        && !gate.hasQueueMovedSince(message.sent());
  }

  Collection<TypeAdmission> gates() {
    return gates.values();
  }

  Reading reading() {
    Reading known = last;
    long time = clock.nanoTime();
    if (known == null || time - known.time >= TICK_NANOS) {
      Runtime runtime = Runtime.getRuntime();
      long heap = runtime.maxMemory();
      long used = runtime.totalMemory() - runtime.freeMemory();
      int types =
          Math.max(1, (int) gates.values().stream().filter(TypeAdmission::isActive).count());
      var now = new HeapCapacity(heap, used, types);
      known =
          used < heap / 16
              ? new Reading(time, now, now, time)
              : new Reading(
                  time,
                  now,
                  new HeapCapacity(heap, Math.min(used, HeapPressure.survivors()), types),
                  HeapPressure.collections());
      last = known;
    }
    return known;
  }

  private boolean tick() {
    boolean goesOn = false;
    for (TypeAdmission gate : gates.values()) {
      goesOn |= gate.tick();
    }
    host.checkMemory();
    return goesOn && !writer.isClosed();
  }

  // --- crashes

  /// Called when another process may have crashed.
  public void tookOver() {
    takeover = new Takeover(System.currentTimeMillis(), host.time().now());
  }

  Takeover takeover() {
    return takeover;
  }

  /// Whether another process may have begun a message or a reminder. Only the sender knows that
  /// of a message: [DurableWork#isRepeated()] is true as soon as this process has admitted it.
  public boolean isOld(DurableWork work) {
    return work instanceof DurableWork.Message message
        ? message.header().repeated()
            && MessageIdGenerator.millisOf(message.header().id().number()) <= takeover.millis
        : work instanceof DurableWork.Reminder reminder && !reminder.due().isAfter(takeover.time);
  }

  /// A suspect keeps the place only for the time of its type's isolation.
  boolean takePlaceAlone(SuspectAttempt suspectAttempt) {
    SuspectAttempt holder = alone.get();
    return (holder == null || holder.isOverdue()) && alone.compareAndSet(holder, suspectAttempt);
  }

  void freePlaceAlone(SuspectAttempt suspectAttempt) {
    boolean _ = alone.compareAndSet(suspectAttempt, null);
  }

  // --- operators

  /// See [Bound#in].
  public List<Bound> bounds() {
    return gates.keySet().stream().sorted().flatMap(type -> bounds(type).stream()).toList();
  }

  /// {@return the bounds of one type; none if it has no stored work}
  public List<Bound> bounds(String type) {
    TypeAdmission gate = gates.get(type);
    return gate == null ? List.of() : gate.bounds();
  }

  /// {@return the outcomes of a type's last retries and the remedies, if a retry waits for its lane}
  public Optional<String> laneAdvice(String type) {
    return Optional.ofNullable(gates.get(type)).flatMap(TypeAdmission::laneAdvice);
  }

  /// Called when all actors have ended, before the store closes.
  public void close() {
    gates.values().forEach(gate -> gate.crashes.close());
  }
}
