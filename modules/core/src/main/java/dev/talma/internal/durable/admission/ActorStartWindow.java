package dev.talma.internal.durable.admission;

import dev.talma.internal.durable.io.StoreWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/// The actors of one type that one source of work is starting. An actor counts until it has loaded
/// its data. The window shrinks while loads are slow, so a backlog leaves the store to the callers.
///
/// *Threading*: any thread.
public final class ActorStartWindow {
  /// An actor that has not reported by then is busy, or has moved.
  private static final long PATIENCE_NANOS = 2_000_000_000L;

  private static final int PATIENCE_FOR_SLOW_STORE = 10;

  private final TypeAdmission gate;
  private final IntSupplier width;
  private volatile boolean isUsed;

  // The lock of this object guards these fields. The maps have the times, the oldest first.
  private final SequencedMap<String, Long> starting = new LinkedHashMap<>();
  private final SequencedMap<String, Long> uncounted = new LinkedHashMap<>();
  private final Deque<Waiter> waiters = new ArrayDeque<>();

  private int paced = HeapCapacity.MAX_STARTING / 5;
  private long fastest = PATIENCE_NANOS;

  private record Waiter(String name, Runnable start) {}

  ActorStartWindow(TypeAdmission gate, IntSupplier width) {
    this.gate = gate;
    this.width = width;
  }

  boolean isUsed() {
    return isUsed;
  }

  /// {@return how many further actors may start now}
  public synchronized int room() {
    long now = gate.admission.clock.nanoTime();
    expire(uncounted, now - PATIENCE_NANOS);
    if (!starting.isEmpty() && now - starting.firstEntry().getValue() > PATIENCE_NANOS) {
      StoreWriter writer = gate.admission.writer;
      boolean isSlow = writer.isBehind() || writer.health().isEmpty();
      expire(starting, now - PATIENCE_NANOS * (isSlow ? PATIENCE_FOR_SLOW_STORE : 1));
      isUsed = !starting.isEmpty();
    }
    return Math.max(0, Math.min(paced, width.getAsInt()) - starting.size());
  }

  /// {@return the actors that were started just now}
  public synchronized List<String> names() {
    return Stream.concat(starting.keySet().stream(), uncounted.keySet().stream()).toList();
  }

  private static void expire(SequencedMap<String, Long> times, long before) {
    while (!times.isEmpty() && times.firstEntry().getValue() - before < 0) {
      times.pollFirstEntry();
    }
  }

  /// Counts an actor. {@return false if there is no room, or the actor was started just now}
  ///
  /// @param counts false for an actor in memory, which needs no load, and may be blocked for long
  public synchronized boolean open(String name, boolean counts) {
    if (room() == 0 || uncounted.containsKey(name) || starting.containsKey(name)) {
      return false;
    }
    if (counts) {
      add(name);
    } else {
      uncounted.put(name, gate.admission.clock.nanoTime());
    }
    return true;
  }

  private void add(String name) {
    starting.putIfAbsent(name, gate.admission.clock.nanoTime());
    isUsed = true;
  }

  /// Counts an actor now or later. {@return true if it may start now}
  ///
  /// @param later runs when it may start, if the result is false. It must not wait
  public synchronized boolean openOrWait(String name, Runnable later) {
    if (starting.containsKey(name) || (waiters.isEmpty() && room() > 0)) {
      add(name);
      return true;
    }
    waiters.add(new Waiter(name, later));
    gate.admission.ticker.start();
    return false;
  }

  /// Called when an actor no longer counts.
  public void close(String name) {
    if (isUsed && remove(name)) {
      boolean _ = admitWaiting();
    }
  }

  /// As [#close], also for an actor that has not counted. [#open] takes it again at once.
  public void finish(String name) {
    close(name);
    synchronized (this) {
      uncounted.remove(name);
    }
  }

  /// As [#close], for an actor that has ended too early. [#open] rejects it for a while.
  public void fail(String name) {
    if (isUsed) {
      synchronized (this) {
        if (remove(name)) {
          uncounted.put(name, gate.admission.clock.nanoTime());
        }
      }
    }
  }

  private synchronized boolean remove(String name) {
    Long begin = starting.remove(name);
    if (begin != null) {
      long took = gate.admission.clock.nanoTime() - begin;
      fastest = Math.min(fastest, took);
      paced = HeapCapacity.paced(paced, took, fastest);
    }
    isUsed = !starting.isEmpty();
    return begin != null;
  }

  /// {@return whether actors still wait}
  boolean admitWaiting() {
    List<Runnable> admitted = new ArrayList<>(1);
    boolean hasMore;
    synchronized (this) {
      while (!waiters.isEmpty() && room() > 0) {
        add(waiters.getFirst().name);
        admitted.add(waiters.remove().start);
      }
      hasMore = !waiters.isEmpty();
    }
    admitted.forEach(Runnable::run);
    return hasMore;
  }
}
