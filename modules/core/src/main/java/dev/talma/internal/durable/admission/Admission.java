package dev.talma.internal.durable.admission;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoredMessage;
import dev.talma.internal.durable.io.MessageNumbers;
import dev.talma.internal.durable.io.StoreWriter;
import dev.talma.internal.durable.io.SystemHost;
import dev.talma.internal.support.HeapWatch;
import dev.talma.internal.support.Ticker;
import dev.talma.internal.work.Work;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// The admission control of one system: its gates, and the heap that they share.
///
/// *Threading*: any thread.
public final class Admission {
  static final long TICK_NANOS = 20_000_000;

  private static final long LATE_SECONDS = 10;

  /// Other work waits at most so long for an item that runs alone.
  private static final long LONGEST_ALONE_NANOS = 30_000_000_000L;

  final SystemHost host;
  final StoreWriter writer;
  final Ticker ticker;

  // The places of the items that may have ended a process: see CrashLoop.
  final Semaphore smallGroup = new Semaphore(16, true);
  final Semaphore alone = new Semaphore(1, true);
  volatile long aloneSince;

  private final Map<String, TypeGate> gates = new ConcurrentHashMap<>();
  private volatile @Nullable Reading last;
  private volatile Takeover takeover;

  /// One look at the heap.
  ///
  /// @param now with all garbage
  /// @param collected as the last collection has left it
  /// @param collections changes with `collected`
  record Reading(long time, Capacity now, Capacity collected, long collections) {
    /// {@return the capacity if half of the objects since the last collection are alive}
    Capacity likely() {
      return new Capacity(now.heap(), (now.used() + collected.used()) / 2, now.types());
    }
  }

  /// When this system has last got actors that another process may have run.
  ///
  /// @param millis by the machine's clock, which numbers the messages
  /// @param time by the system's clock
  record Takeover(long millis, Instant time) {}

  public Admission(SystemHost host, StoreWriter writer) {
    this.host = host;
    this.writer = writer;
    this.ticker =
        new Ticker(
            Duration.ofNanos(TICK_NANOS),
            Thread.currentThread().getContextClassLoader(),
            this::tick);
    this.takeover = new Takeover(System.currentTimeMillis(), host.time().now());
  }

  public TypeGate gate(String type) {
    TypeGate known = gates.get(type);
    return known != null ? known : gates.computeIfAbsent(type, _ -> new TypeGate(type, this));
  }

  /// {@return whether a stored message may go to its receiver now}
  ///
  /// @param later runs when the receiver may start, if the result is false. It must not wait
  public boolean mayStart(ActorId receiver, Runnable later) {
    return host.isRunning(receiver)
        || !host.isLocal(receiver)
        || gate(receiver.type()).deliveries.openOrWait(receiver.name(), later);
  }

  /// Called when a message has been handled at its first attempt.
  public void delivered(StoredMessage message) {
    long seconds = host.time().now().getEpochSecond() - message.sent().getEpochSecond();
    if (seconds > LATE_SECONDS) {
      host.behind(
          message.target().type(),
          () -> "a stored message to %s has waited for %d s".formatted(message.target(), seconds));
    }
  }

  Reading reading() {
    Reading known = last;
    long time = System.nanoTime();
    if (known == null || time - known.time >= TICK_NANOS) {
      Runtime runtime = Runtime.getRuntime();
      long heap = runtime.maxMemory();
      long used = runtime.totalMemory() - runtime.freeMemory();
      int types = Math.max(1, (int) gates.values().stream().filter(TypeGate::isActive).count());
      var now = new Capacity(heap, used, types);
      known =
          used < heap / 16
              ? new Reading(time, now, now, time)
              : new Reading(
                  time,
                  now,
                  new Capacity(heap, Math.min(used, HeapWatch.survivors()), types),
                  HeapWatch.collections());
      last = known;
    }
    return known;
  }

  private boolean tick() {
    boolean goesOn = false;
    for (TypeGate gate : gates.values()) {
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

  /// Whether another process may have begun a message or a reminder.
  public boolean isOld(Work work) {
    return work instanceof Work.Message message
        ? message.isRepeated()
            && MessageNumbers.millisOf(message.header().id().number()) <= takeover.millis
        : work instanceof Work.Reminder reminder && !reminder.due().isAfter(takeover.time);
  }

  /// Whether an item runs alone now.
  boolean isExclusive() {
    return alone.availablePermits() == 0 && System.nanoTime() - aloneSince < LONGEST_ALONE_NANOS;
  }

  boolean isAnyRunning() {
    return gates.values().stream().anyMatch(TypeGate::isRunning);
  }

  /// Called when all actors have ended, before the store closes.
  public void close() {
    gates.values().forEach(gate -> gate.crashes.close());
  }
}
