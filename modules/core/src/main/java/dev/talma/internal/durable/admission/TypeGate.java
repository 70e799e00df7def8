package dev.talma.internal.durable.admission;

import dev.talma.admission.WorkGate;
import dev.talma.internal.support.Timeouts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Counts the stored work of one type, and lets items wait for which the [Capacity] or their
/// [Congestion] has no room. They go on in the order of their arrival.
///
/// *Threading*: any thread.
public final class TypeGate implements WorkGate {

  /// What an actor takes on its way to its turn, with its thread, and without its data.
  private static final long STARTING_BYTES = 12_000;

  /// With more waiting items, not each tick looks at their demands.
  private static final int PLACES_FOR_TICK = 1_000;

  public final StartWindow due;
  public final StartWindow inbox;
  public final StartWindow deliveries;
  final String type;
  final Admission admission;
  final CrashLoop crashes;

  private final Headcount all = new Headcount();
  private final AtomicLong held = new AtomicLong();

  /// The average bytes of the last actors. A lost update only loses one measurement.
  private volatile long size = Capacity.UNKNOWN_BYTES;

  /// The running functions if the type is a workflow; otherwise -1.
  private volatile int runs = -1;

  private volatile int waiting;

  // The lock of this object guards the fields below.
  private final Map<String, Line> lines = new HashMap<>();
  private final SequencedSet<Place> queue = new LinkedHashSet<>();

  private int ticks;

  /// The items of one kind. They are measured apart, because a small step says nothing about the next one.
  ///
  /// @param congested the places that wait for the limit of this kind, and so have left the queue
  private record Line(Headcount count, Congestion congestion, SequencedSet<Place> congested) {
    boolean isUnused(long now) {
      return congestion.isUnused(now) && congested.isEmpty();
    }
  }

  TypeGate(String type, Admission admission) {
    this.type = type;
    this.admission = admission;
    this.crashes = new CrashLoop(type, admission);
    this.due = new StartWindow(this, () -> starting(1, held.get()));
    this.inbox = new StartWindow(this, () -> starting(1, held.get()));
    // These starts free the senders. They leave half of the room to the other two sources.
    this.deliveries = new StartWindow(this, () -> starting(2, 0));
  }

  // --- actors that come into memory

  private int starting(int factor, long heldBytes) {
    return admission
        .reading()
        .likely()
        .starting(size, factor * Math.max(waiting, runs - all.inCode.get()), heldBytes, runs >= 0);
  }

  /// Whether there is memory for actors whose time has not come.
  public boolean isRoomy() {
    return starting(1, held.get()) > Capacity.FEW;
  }

  @Override
  public boolean hasRoomBeside(int present) {
    runs = present;
    return present - all.inCode.get() < admission.reading().likely().pending(size);
  }

  @Override
  public void loaded(long bytes) {
    long average = size;
    size = average + (STARTING_BYTES + bytes - average) / 8;
  }

  /// Adds to the bytes that stay in memory for unconfirmed messages.
  public void hold(long bytes) {
    held.addAndGet(bytes);
  }

  /// Called when an actor has loaded its data, or has ended.
  public void started(String name) {
    due.close(name);
    deliveries.close(name);
  }

  boolean isRunning() {
    return all.inCode.get() > 0;
  }

  boolean isActive() {
    return isRunning() || waiting > 0 || due.isUsed() || inbox.isUsed() || deliveries.isUsed();
  }

  // --- turns

  @Override
  public void forgive(String name) {
    crashes.forgive(name);
  }

  @Override
  public Optional<Turn> enter(Item item) {
    deliveries.close(item.name());
    CrashLoop.Trial trial = item.past() == Past.NEW ? null : crashes.prepare(item);
    var place = new Place(item, trial);
    boolean mayRun = false;
    try {
      mayRun =
          (trial == null || prepared(trial)) && place.await() && (trial == null || trial.begin());
    } finally {
      if (!mayRun) {
        place.end();
      }
    }
    return mayRun ? Optional.of(place) : Optional.empty();
  }

  private boolean prepared(CrashLoop.Trial trial) {
    addWaiting(1);
    try {
      return trial.awaitPlace();
    } finally {
      addWaiting(-1);
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // written under the lock
  private synchronized void addWaiting(int more) {
    waiting += more;
  }

  private int limit(Headcount count) {
    return count.limit(admission.reading());
  }

  private boolean hasRoom() {
    return !admission.isExclusive() && all.turns < limit(all);
  }

  private boolean hasRoom(Line line) {
    return line.congestion.hasRoom() && line.count.turns < limit(line.count);
  }

  /// Callers have some further turns, so that long items cannot keep them all waiting.
  private boolean hasRoomForCaller(Line line) {
    return !admission.isExclusive()
        && line.congestion.hasRoom()
        && Stream.of(all, line.count)
            .allMatch(it -> it.turns - it.turns / 8 - Capacity.FEW < limit(it));
  }

  private Line lineOf(Place place) {
    return lines.computeIfAbsent(
        place.kind, _ -> new Line(new Headcount(), new Congestion(), new LinkedHashSet<>()));
  }

  private void admitWaiting(long now) {
    while (!queue.isEmpty() && hasRoom()) {
      Place next = queue.removeFirst();
      Line line = lineOf(next);
      if (hasRoom(line)) {
        next.decide(true, now);
        recall(line);
      } else {
        line.congested.add(next);
      }
    }
  }

  /// Follows the heap and the demands. {@return whether there is a reason for a further call}
  boolean tick() {
    List<Place> places = new ArrayList<>();
    long now = admission.host.time().nanoTime();
    synchronized (this) {
      lines.values().forEach(this::recall);
      admitWaiting(now);
      lines.values().removeIf(line -> line.isUnused(now));
      if (++ticks > waiting / PLACES_FOR_TICK) {
        ticks = 0;
        places.addAll(queue);
        lines.values().forEach(line -> places.addAll(line.congested));
      }
    }
    places.reversed().forEach(place -> place.follow(now));
    if (waiting > 0) {
      admission.host.behind(
          type,
          () ->
              "%d messages, reminders or steps run, and the others wait for their turn"
                  .formatted(all.inCode.get()));
    }
    boolean hasDeliveries = deliveries.admitWaiting();
    return crashes.tick() || hasDeliveries || waiting > 0;
  }

  private void recall(Line line) {
    if (!line.congested.isEmpty() && hasRoom(line)) {
      queue.addFirst(line.congested.removeFirst());
    }
  }

  /// An item from its arrival to the end of its turn.
  private final class Place implements Turn {
    private final Item item;
    private final String kind;
    private final CrashLoop.@Nullable Trial trial;
    private final Thread thread = Thread.currentThread();
    private volatile boolean isDecided;

    // The lock of the gate guards these fields. `begin` is null unless the item has its turn.
    private Congestion.@Nullable Begin begin;
    private boolean isInCode;

    Place(Item item, CrashLoop.@Nullable Trial trial) {
      this.item = item;
      this.kind = item.kind();
      this.trial = trial;
    }

    /// {@return whether the item has its turn}
    boolean await() {
      long now = admission.host.time().nanoTime();
      synchronized (TypeGate.this) {
        addWaiting(1);
        lines.computeIfPresent(kind, (_, old) -> old.isUnused(now) ? null : old);
        Line line = lineOf(this);
        if ((queue.isEmpty() && line.congested.isEmpty() && hasRoom() && hasRoom(line))
            || (trial != null && trial.isAlone())) {
          decide(true, now);
          return enterCode();
        }
        queue.add(this);
        recall(line);
        admitWaiting(now);
      }
      admission.ticker.start();
      follow(now);
      admission.host.aboutToBlock();
      boolean interrupted = false;
      while (!isDecided) {
        LockSupport.park(this);
        interrupted |= Thread.interrupted();
        follow(admission.host.time().nanoTime());
      }
      if (interrupted) {
        thread.interrupt();
      }
      synchronized (TypeGate.this) {
        return enterCode();
      }
    }

    private void count(int turns, int begun) {
      all.add(turns, begun);
      lineOf(this).count.add(turns, begun);
    }

    private boolean enterCode() {
      isInCode = begin != null;
      count(0, isInCode ? 1 : 0);
      return isInCode;
    }

    void decide(boolean runsNow, long now) {
      if (runsNow) {
        count(1, 0);
        begin = lineOf(this).congestion.begin(now);
      }
      addWaiting(-1);
      isDecided = true;
      if (thread != Thread.currentThread()) {
        LockSupport.unpark(thread);
      }
    }

    /// Lets the item go on, or go ahead, if its demand says so.
    void follow(long now) {
      Demand demand = isDecided ? Demand.NONE : item.demand();
      if (demand == Demand.NONE) {
        return;
      }
      synchronized (TypeGate.this) {
        if (isDecided) {
          return;
        }
        SequencedSet<Place> list = queue.contains(this) ? queue : lineOf(this).congested;
        if (demand == Demand.RESULT && !hasRoomForCaller(lineOf(this))) {
          list.addFirst(this);
        } else {
          list.remove(this);
          decide(demand != Demand.GONE, now);
        }
      }
    }

    @Override
    public void succeeded() {
      boolean _ = leave(true, false);
    }

    @Override
    public boolean failed(Throwable thrown) {
      return leave(false, Timeouts.isAny(thrown)) || Timeouts.isOverload(thrown);
    }

    @Override
    public void end() {
      boolean _ = leave(false, false);
    }

    private boolean leave(boolean hasSucceeded, boolean isTimeout) {
      if (trial != null) {
        trial.end();
      }
      long now = admission.host.time().nanoTime();
      synchronized (TypeGate.this) {
        Congestion.Begin first = begin;
        if (!isDecided && (queue.remove(this) || lineOf(this).congested.remove(this))) {
          decide(false, now); // an error has ended its wait
        }
        if (first == null) {
          return false;
        }
        begin = null;
        count(-1, isInCode ? -1 : 0);
        Line line = lineOf(this);
        boolean hasQueued = isTimeout && line.congestion.timedOut(first, now);
        if (hasSucceeded) {
          line.congestion.succeeded(first, now);
        }
        line.congestion.ended();
        recall(line);
        admitWaiting(now);
        if (line.isUnused(now)) {
          lines.remove(kind);
        }
        return hasQueued;
      }
    }
  }
}
