package dev.talma.internal.durable.admission;

import dev.talma.admission.WorkGate.AdmissionPermit;
import dev.talma.admission.WorkGate.Demand;
import dev.talma.admission.WorkGate.Item;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Limits how many items of one type run at a time, like a semaphore with a queue. An item needs a
/// *permit* to run. It waits while the [HeapCapacity], the type's setting or its
/// [PoisonIsolationTimeBudget] allows no further item. The waiting items continue in the order of
/// their arrival.
///
/// *Threading*: any thread.
final class ConcurrencyLimiter {
  /// With more waiting items, not each tick looks at their demands.
  private static final int PLACES_FOR_TICK = 1_000;

  private final TypeAdmission gate;
  private final RunningItemCount all = new RunningItemCount();

  /// The items without a permit, also those that wait for their [SuspectAttempt].
  private volatile int waiting;

  // The lock of this object guards the fields below.
  private final Map<String, Line> lines = new HashMap<>();
  private final NavigableSet<Place> queue =
      new TreeSet<>(Comparator.comparingLong(place -> place.position));

  // The positions that were last given out, at the two ends of the queue.
  private long head;
  private long tail;

  private int ticks;

  /// When an item has last received the last permit that `withMaxRunning` allows, after a wait.
  private Instant lastPermitAfterWait = Instant.MIN;

  /// The items of one kind. They are measured apart, because a small item says nothing about one of
  /// another kind.
  ///
  /// @param aside the places that wait for the limit of this kind, and so have left the queue
  private record Line(RunningItemCount count, SequencedSet<Place> aside) {
    boolean isUnused() {
      return count.permits == 0 && aside.isEmpty();
    }
  }

  ConcurrencyLimiter(TypeAdmission gate) {
    this.gate = gate;
  }

  int inCode() {
    return all.inCode.get();
  }

  int waiting() {
    return waiting;
  }

  /// {@return how many items wait here, and not for their [SuspectAttempt]}
  synchronized int queued() {
    return queue.size() + lines.values().stream().mapToInt(line -> line.aside.size()).sum();
  }

  /// {@return how many items the heap lets run} If one kind waits for its own limit, no more than run now.
  synchronized int heapLimit() {
    boolean isKindFull = lines.values().stream().anyMatch(line -> !line.aside.isEmpty());
    return isKindFull ? Math.min(all.permits, limit(all)) : limit(all);
  }

  /// See [dev.talma.admission.WorkGate#enter].
  Optional<AdmissionPermit> await(Item item, @Nullable SuspectAttempt suspectAttempt) {
    var place = new Place(item, suspectAttempt);
    boolean mayRun = false;
    try {
      mayRun =
          (suspectAttempt == null || prepared(suspectAttempt))
              && place.await()
              && (suspectAttempt == null || suspectAttempt.begin());
    } finally {
      if (!mayRun) {
        place.end();
      }
    }
    return mayRun ? Optional.of(place) : Optional.empty();
  }

  private boolean prepared(SuspectAttempt suspectAttempt) {
    addWaiting(1);
    try {
      return suspectAttempt.awaitPlace();
    } finally {
      addWaiting(-1);
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // written under the lock
  private synchronized void addWaiting(int more) {
    waiting += more;
  }

  private int limit(RunningItemCount count) {
    return count.limit(gate.admission.reading());
  }

  synchronized Instant lastPermitAfterWait() {
    return lastPermitAfterWait;
  }

  synchronized boolean isBelowSetting() {
    return all.permits < gate.maxRunning(false);
  }

  private boolean hasRoom(Place place) {
    return isBelowSetting()
        && (place.isAlone()
            || (!gate.crashes.isolation.holdsBack(System.nanoTime()) && all.permits < limit(all)));
  }

  private boolean hasRoom(Line line) {
    return line.count.permits < limit(line.count);
  }

  /// Callers have some further permits, so that long items cannot keep them all waiting.
  private boolean hasRoomForCaller(Line line) {
    return Stream.of(all, line.count)
        .allMatch(it -> it.permits - it.permits / 8 - HeapCapacity.FEW < limit(it));
  }

  private Line lineOf(Place place) {
    return lines.computeIfAbsent(
        place.kind, _ -> new Line(new RunningItemCount(), new LinkedHashSet<>()));
  }

  private void admitWaiting() {
    while (!queue.isEmpty() && hasRoom(queue.getFirst())) {
      Place next = queue.removeFirst();
      Line line = lineOf(next);
      if (next.isAlone() || hasRoom(line)) {
        next.decide(true);
        if (!isBelowSetting()) {
          lastPermitAfterWait = gate.admission.host.time().now();
        }
        recall(line);
      } else {
        line.aside.add(next);
      }
    }
  }

  /// Follows the heap and the demands.
  void tick() {
    List<Place> places = new ArrayList<>();
    synchronized (this) {
      lines.values().forEach(this::recall);
      queue.stream()
          .limit(PLACES_FOR_TICK)
          .filter(Place::isAlone)
          .findAny()
          .ifPresent(this::putFirst);
      admitWaiting();
      lines.values().removeIf(Line::isUnused);
      if (++ticks > waiting / PLACES_FOR_TICK) {
        ticks = 0;
        places.addAll(queue);
        lines.values().forEach(line -> places.addAll(line.aside));
      }
    }
    places.reversed().forEach(Place::follow);
  }

  private void recall(Line line) {
    if (!line.aside.isEmpty() && hasRoom(line)) {
      putFirst(line.aside.removeFirst());
    }
  }

  private void putFirst(Place place) {
    queue.remove(place);
    place.position = --head;
    queue.add(place);
  }

  /// An item from its arrival until it releases its permit.
  private final class Place implements AdmissionPermit {
    private final Item item;
    private final String kind;
    private final @Nullable SuspectAttempt suspectAttempt;
    private final Thread thread = Thread.currentThread();
    private volatile boolean isDecided;

    // The lock of the limiter guards these fields.
    private long position;
    private boolean hasPermit;
    private boolean isInCode;

    Place(Item item, @Nullable SuspectAttempt suspectAttempt) {
      this.item = item;
      this.kind = item.kind();
      this.suspectAttempt = suspectAttempt;
    }

    boolean isAlone() {
      return suspectAttempt != null && suspectAttempt.isAlone();
    }

    /// {@return whether the item has its permit}
    boolean await() {
      synchronized (ConcurrencyLimiter.this) {
        addWaiting(1);
        Line line = lineOf(this);
        boolean isNext = queue.isEmpty() && line.aside.isEmpty();
        if (hasRoom(this) && (isAlone() || (isNext && hasRoom(line)))) {
          decide(true);
          return enterCode();
        }
        if (isAlone()) {
          putFirst(this);
        } else {
          position = item.position(++tail);
          queue.add(this);
        }
        recall(line);
        admitWaiting();
      }
      gate.admission.ticker.start();
      follow();
      gate.admission.host.prepareToBlock();
      boolean interrupted = false;
      while (!isDecided) {
        LockSupport.park(this);
        interrupted |= Thread.interrupted();
        follow();
      }
      if (interrupted) {
        thread.interrupt();
      }
      synchronized (ConcurrencyLimiter.this) {
        return enterCode();
      }
    }

    private void count(int permits, int begun) {
      all.add(permits, begun);
      lineOf(this).count.add(permits, begun);
    }

    private boolean enterCode() {
      isInCode = hasPermit;
      count(0, isInCode ? 1 : 0);
      return isInCode;
    }

    void decide(boolean runsNow) {
      if (runsNow) {
        count(1, 0);
        hasPermit = true;
      }
      addWaiting(-1);
      isDecided = true;
      if (thread != Thread.currentThread()) {
        LockSupport.unpark(thread);
      }
    }

    /// Lets the item continue, or go ahead, if its demand says so. The setting is exceeded for a
    /// request only to keep the order of its sender. Otherwise the item makes way for the request, and
    /// comes back to its position.
    void follow() {
      Demand demand = isDecided ? Demand.NONE : item.demand();
      if (demand == Demand.NONE) {
        return;
      }
      boolean blocksRequest = item.blocksRequest();
      boolean isExempt = item.isNested() || item.mustPrecedeRequest();
      synchronized (ConcurrencyLimiter.this) {
        if (isDecided) {
          return;
        }
        boolean isQueued = queue.contains(this);
        boolean mayRun = demand != Demand.GONE && (isExempt || isBelowSetting());
        if (demand == Demand.RESULT && !hasRoomForCaller(lineOf(this))) {
          if (isQueued) {
            putFirst(this);
          } else {
            lineOf(this).aside.addFirst(this);
          }
        } else if (mayRun || demand == Demand.GONE || blocksRequest) {
          (isQueued ? queue : lineOf(this).aside).remove(this);
          decide(mayRun);
        }
      }
    }

    @Override
    public boolean isMarked() {
      return suspectAttempt != null && suspectAttempt.isMarked();
    }

    @Override
    public void end() {
      if (suspectAttempt != null) {
        suspectAttempt.end();
      }
      leave();
    }

    @Override
    public void leave() {
      synchronized (ConcurrencyLimiter.this) {
        if (!isDecided && (queue.remove(this) || lineOf(this).aside.remove(this))) {
          decide(false); // an error has ended its wait
        }
        if (hasPermit) {
          hasPermit = false;
          count(-1, isInCode ? -1 : 0);
          Line line = lineOf(this);
          recall(line);
          admitWaiting();
          if (line.isUnused()) {
            lines.remove(kind);
          }
        } else if (suspectAttempt != null) {
          admitWaiting(); // its isolation may have ended
        }
      }
    }
  }
}
