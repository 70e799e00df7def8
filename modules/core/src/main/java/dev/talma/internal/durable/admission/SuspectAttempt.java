package dev.talma.internal.durable.admission;

import dev.talma.admission.WorkGate.Demand;
import dev.talma.admission.WorkGate.Item;
import dev.talma.admission.WorkGate.Past;
import dev.talma.durable.ActorId;
import dev.talma.internal.durable.admission.PoisonIsolationTimeBudget.Place;
import dev.talma.internal.support.GuardedBy;
import dev.talma.spi.PlainText;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// One attempt of an item that is suspected of being a poison message, because it may have ended a
/// process: see [PoisonMessageDetector].
///
/// A death sets an item aside only if it was the one suspect that ran. So only one suspect of the
/// process runs alone at a time, and if another one has to start beside it, neither is blamed.
///
/// *Threading*: the thread of the item; any thread may end the attempt, or clear the item.
final class SuspectAttempt {
  /// How long an item that runs alone waits for the end of the running items.
  private static final long DRAIN_NANOS = 5_000_000_000L;

  private final TypeAdmission gate;
  private final PoisonMessageDetector crashes;
  private final PoisonIsolationTimeBudget isolation;
  private final AdmissionControl admission;
  private final Item item;
  private long deaths;

  /// Null if the item has no mark.
  private volatile @Nullable String key;

  private volatile @Nullable Place place;

  @GuardedBy("this")
  private boolean isSuspect;

  @GuardedBy("this")
  private boolean isOld;

  /// A wait of at most one tick.
  private interface Wait {
    boolean isOver() throws InterruptedException;
  }

  SuspectAttempt(TypeAdmission gate, Item item) {
    this.gate = gate;
    this.crashes = gate.crashes;
    this.isolation = gate.crashes.isolation;
    this.admission = gate.admission;
    this.item = item;
  }

  /// {@return false if the item is gone}
  boolean awaitPlace() {
    if (!await(crashes.read()) || !await(crashes.readAgainIfMarked(item))) {
      return false;
    }
    PoisonMessageDetector.Mark mark = crashes.markOf(item);
    if (mark == null) {
      return true;
    }
    key = mark.key();
    deaths = mark.deaths();
    if (deaths >= PoisonMessageDetector.SET_ASIDE) {
      throw new IllegalStateException(
          "The process has ended at least %d times in a row while it ran %s, the last time alone. Find out whether this work fills the heap or ends the process, and retry it after the repair"
              .formatted(deaths, this));
    }
    return deaths < PoisonMessageDetector.IN_GROUP
        || awaitPlace(deaths < PoisonMessageDetector.ALONE ? Place.GROUP : Place.ALONE);
  }

  private boolean awaitPlace(Place wanted) {
    synchronized (this) {
      isSuspect = true;
      isolation.arrive(System.nanoTime());
    }
    admission.ticker.start();
    boolean goesOn = await(() -> take(wanted) || mustStart() || pause());
    if (!goesOn || !isAlone()) {
      return goesOn;
    }
    LoggerFactory.getLogger("dev.talma")
        .warn("The process has ended several times while it ran {}, which now runs alone", this);
    long begin = admission.clock.nanoTime();
    return await(() ->
        mustStart()
            || pause()
            || !gate.isRunning()
            || admission.clock.nanoTime() - begin > DRAIN_NANOS);
  }

  private boolean mustStart() {
    Demand demand = item.demand();
    return (demand != Demand.NONE && demand != Demand.GONE) || isolation.isOver(System.nanoTime());
  }

  private boolean pause() throws InterruptedException {
    admission.clock.park(AdmissionControl.TICK_NANOS);
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    return false;
  }

  /// After the time of the isolation, a place holds nothing back, but it still decides the blame.
  private synchronized boolean take(Place wanted) {
    if (wanted == Place.ALONE && !admission.takePlaceAlone(this)) {
      return false;
    }
    if (isolation.take(wanted)) {
      place = wanted;
    } else {
      admission.freePlaceAlone(this);
    }
    return place != null;
  }

  boolean isAlone() {
    return place == Place.ALONE;
  }

  boolean isMarked() {
    return key != null;
  }

  /// Whether the isolation of this item's type is over.
  boolean isOverdue() {
    return isolation.isOver(System.nanoTime());
  }

  /// Stores the marks. {@return false if the item is gone}
  boolean begin() {
    if (deaths >= PoisonMessageDetector.ALONE) {
      SuspectAttempt other = admission.blamed.getAndSet(isAlone() ? this : null);
      if (other != null && !await(other.acquit())) {
        return false;
      }
    }
    CompletableFuture<?> stored;
    synchronized (this) {
      isOld = item.past() == Past.OLD;
      long count = isAlone() ? deaths + 1 : Math.min(deaths + 1, PoisonMessageDetector.ALONE);
      stored = crashes.begin(this, key, count, isOld);
    }
    return await(stored);
  }

  /// Called when this item is no longer the only suspect that runs. If it has outlived the whole
  /// isolation, it loses its rank, so that another suspect runs alone after the next crash.
  private synchronized CompletableFuture<?> acquit() {
    String own = key;
    return own == null
        ? CompletableFuture.completedFuture(true)
        : crashes.lower(own, isOverdue() ? 1 : PoisonMessageDetector.ALONE);
  }

  /// Deletes the item's crash marker, and releases its place among the suspects that run in
  /// isolation.
  synchronized void clear() {
    String own = key;
    Place held = place;
    key = null;
    place = null;
    if (own != null) {
      crashes.unmark(own, this);
    }
    if (held != null) {
      isolation.free(held);
      admission.freePlaceAlone(this);
      boolean _ = admission.blamed.compareAndSet(this, null);
    }
    if (isSuspect) {
      isSuspect = false;
      isolation.depart(System.nanoTime());
    }
  }

  synchronized void end() {
    clear();
    if (isOld) {
      isOld = false;
      crashes.oldItemEnded();
    }
  }

  /// A store that rejects the marks keeps no item from running.
  private boolean await(CompletableFuture<?> call) {
    return call.isDone()
        || await(() -> {
          try {
            Object _ = call.get(AdmissionControl.TICK_NANOS, TimeUnit.NANOSECONDS);
          } catch (ExecutionException | TimeoutException _) {
            // the result says which of the two it is
          }
          return call.isDone();
        });
  }

  /// {@return false if the item is gone before the wait is over}
  private boolean await(Wait wait) {
    admission.host.prepareToBlock();
    boolean interrupted = false;
    boolean isOver = false;
    do {
      try {
        isOver = wait.isOver();
      } catch (InterruptedException _) {
        interrupted = true;
      }
    } while (!isOver && item.demand() != Demand.GONE);
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return isOver;
  }

  @Override
  public String toString() {
    return PlainText.of("the %s of %s".formatted(item.kind(), new ActorId(gate.type, item.name())));
  }
}
