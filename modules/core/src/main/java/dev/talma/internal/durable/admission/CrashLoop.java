package dev.talma.internal.durable.admission;

import dev.talma.admission.WorkGate.Demand;
import dev.talma.admission.WorkGate.Item;
import dev.talma.admission.WorkGate.Past;
import dev.talma.durable.ActorId;
import dev.talma.durable.CrashMarks;
import dev.talma.internal.work.Work;
import dev.talma.spi.PlainText;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Finds the items of one type that end the process. A dying process can store nothing, so it writes
/// [CrashMarks] before it runs an item, and deletes them afterwards.
///
/// 1. While a process runs the old work of another process, it has one mark, with the time. It renews
///    that time, so an old time shows a process that has died.
/// 2. After two such deaths, each old item gets a mark that counts its attempts. A workflow counts
///    its interruptions itself, so it begins here.
/// 3. With 2 counted deaths, an item runs in a small group. With 3, it runs alone. With 4, it does
///    not run.
///
/// *Threading*: any thread.
final class CrashLoop {
  private static final String PROCESS = "process/";
  private static final int DEAD_PROCESSES = 2;
  private static final int IN_SMALL_GROUP = 2;
  private static final int ALONE = 3;
  private static final int SET_ASIDE = 4;

  private static final long RENEW_MILLIS = 1_000;
  private static final long DEAD_MILLIS = 3_000;

  /// A process that runs for so long marks no further item. When its old items have ended, it
  /// forgets the dead processes.
  private static final long SURVIVED_MILLIS = 30_000;

  /// How long an item that runs alone waits for the end of the running items. This is real time.
  private static final long DRAIN_NANOS = 5_000_000_000L;

  private static final long LOOK_MILLIS = 50;

  private final String type;
  private final Admission admission;
  private final String process = PROCESS + UUID.randomUUID();

  // The lock of this object guards the fields below.
  private Admission.@Nullable Takeover readFor;
  private CompletableFuture<?> read = CompletableFuture.completedFuture(true);
  private CompletableFuture<?> announced = read;
  private long readAt;
  private final Set<String> dead = new HashSet<>();

  /// The deaths of each item, as they were read.
  private final Map<String, Long> deaths = new HashMap<>();

  /// The items whose marks this process has raised, and that still run.
  private final Set<String> marked = new HashSet<>();

  private Map<String, Long> unwritten = new HashMap<>();
  private @Nullable CompletableFuture<?> nextWrite;
  private boolean hasProcessMark;
  private int oldItems;
  private long lastOldItem;
  private long renewed;

  CrashLoop(String type, Admission admission) {
    this.type = type;
    this.admission = admission;
  }

  private long now() {
    return admission.host.time().now().toEpochMilli();
  }

  /// Calls the store after the earlier calls of this object.
  private CompletableFuture<?> call(Consumer<CrashMarks> call) {
    return admission.writer.insist(
        new ActorId(type, process),
        store -> {
          store.crashMarks().ifPresent(call);
          return true;
        });
  }

  private synchronized CompletableFuture<?> read() {
    Admission.Takeover takeover = admission.takeover();
    if (!takeover.equals(readFor)) {
      readFor = takeover;
      read = call(store -> take(store.read(type)));
    }
    return read;
  }

  private synchronized void take(Map<String, Long> marks) {
    readAt = now();
    dead.clear();
    deaths.clear();
    boolean isShared = admission.writer.adapter.store().isShared();
    marks.forEach(
        (key, value) -> {
          if (marked.contains(key) || unwritten.containsKey(key) || key.equals(process)) {
            return;
          }
          if (!key.startsWith(PROCESS)) {
            deaths.put(key, value);
          } else if (!isShared || readAt - value > DEAD_MILLIS) {
            dead.add(key);
          }
        });
  }

  private synchronized void lower(Map<String, Long> marks) {
    deaths.keySet().retainAll(marks.keySet());
    deaths.replaceAll((key, count) -> Math.min(count, marks.getOrDefault(key, count)));
  }

  /// Writes all changes. Those that come until the store is free share the commit.
  private synchronized CompletableFuture<?> write() {
    if (nextWrite == null || nextWrite.isDone()) {
      Map<String, Long> batch = new HashMap<>(); // a repeated call has the earlier changes, too
      nextWrite =
          call(
              store -> {
                batch.putAll(takeUnwritten());
                store.write(type, batch);
              });
    }
    return nextWrite;
  }

  private synchronized Map<String, Long> takeUnwritten() {
    Map<String, Long> taken = unwritten;
    unwritten = new HashMap<>();
    nextWrite = null;
    return taken;
  }

  /// {@return what happens around an item; null if nothing does}
  @Nullable Trial prepare(Item item) {
    if (admission.writer.adapter.store().crashMarks().isEmpty()) {
      return null;
    }
    synchronized (this) {
      return item.past() == Past.RESTED && read().isDone() && deaths.isEmpty()
          ? null
          : new Trial(item);
    }
  }

  synchronized void forgive(String name) {
    String prefix = Work.hash(name);
    read = read().thenRun(() -> forget(key -> key.startsWith(prefix)));
  }

  private synchronized void forget(Predicate<String> keys) {
    for (String key : deaths.keySet().stream().filter(keys).toList()) {
      deaths.remove(key);
      unwritten.put(key, 0L);
      var _ = write();
    }
  }

  /// {@return whether there is a reason for a further call}
  synchronized boolean tick() {
    if (!hasProcessMark && dead.isEmpty() && unwritten.isEmpty()) {
      return false;
    }
    long now = now();
    if (Math.abs(now - renewed) >= RENEW_MILLIS) {
      renewed = now;
      if (hasProcessMark) {
        hasProcessMark = oldItems > 0 || now - lastOldItem < RENEW_MILLIS;
        unwritten.put(process, hasProcessMark ? now : 0);
      }
      if (!dead.isEmpty() && oldItems == 0 && now - readAt > SURVIVED_MILLIS) {
        dead.forEach(key -> unwritten.put(key, 0L));
        dead.clear();
      }
      if (!unwritten.isEmpty()) {
        var _ = write();
      }
    }
    return true;
  }

  /// An orderly end is no death, also for the items that it has interrupted.
  synchronized void close() {
    marked.forEach(key -> unwritten.put(key, deaths.getOrDefault(key, 0L)));
    if (hasProcessMark) {
      hasProcessMark = false;
      unwritten.put(process, 0L);
    }
    if (!unwritten.isEmpty()) {
      var _ = write();
    }
  }

  /// A wait of at most [#LOOK_MILLIS].
  private interface Wait {
    boolean isOver() throws InterruptedException;
  }

  /// One attempt of an item that may have ended a process.
  final class Trial {
    private final Item item;
    private long count;

    // The lock of the CrashLoop guards these fields. The key is null if the item gets no mark.
    private @Nullable String key;
    private @Nullable Semaphore place;
    private boolean isOld;

    private Trial(Item item) {
      this.item = item;
    }

    /// {@return false if the item is gone}
    boolean awaitPlace() {
      if (!await(read()) || !await(readAgainIfMarked())) {
        return false;
      }
      synchronized (CrashLoop.this) {
        boolean isSuspect =
            item.past() == Past.INTERRUPTED
                || (item.past() == Past.OLD
                    && dead.size() >= DEAD_PROCESSES
                    && now() - readAt <= SURVIVED_MILLIS);
        if (isSuspect || !deaths.isEmpty()) {
          String own = ownKey();
          count = deaths.getOrDefault(own, 0L);
          key = isSuspect || count > 0 ? own : null;
        }
      }
      if (count >= SET_ASIDE) {
        throw new IllegalStateException(
            "The process has ended at least %d times in a row while it ran %s, the last time alone. Find out whether this work fills the heap or ends the process, and retry it after the repair"
                .formatted(count, this));
      }
      return count < IN_SMALL_GROUP
          || awaitPlace(count < ALONE ? admission.smallGroup : admission.alone);
    }

    private String ownKey() {
      return Work.hash(item.name()) + "/" + Work.hash(item.id());
    }

    /// The mark may have come from a living process, which has taken it back since.
    private CompletableFuture<?> readAgainIfMarked() {
      synchronized (CrashLoop.this) {
        if (!deaths.isEmpty()
            && admission.writer.adapter.store().isShared()
            && deaths.getOrDefault(ownKey(), 0L) >= IN_SMALL_GROUP
            && read.isDone()) {
          read = call(store -> lower(store.read(type)));
        }
        return read;
      }
    }

    private boolean awaitPlace(Semaphore places) {
      boolean goesOn =
          await(
              () -> {
                place = places.tryAcquire(LOOK_MILLIS, TimeUnit.MILLISECONDS) ? places : null;
                return place != null || item.demand() == Demand.ACTOR;
              });
      if (!goesOn || !isAlone()) {
        return goesOn;
      }
      long begin = System.nanoTime();
      admission.aloneSince = begin;
      LoggerFactory.getLogger("dev.talma")
          .warn("The process has ended several times while it ran {}, which now runs alone", this);
      return await(
          () -> {
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
            return !admission.isAnyRunning()
                || System.nanoTime() - begin > DRAIN_NANOS
                || item.demand() == Demand.ACTOR;
          });
    }

    boolean isAlone() {
      return place == admission.alone;
    }

    /// Stores the marks. {@return false if the item is gone}
    boolean begin() {
      CompletableFuture<?> stored;
      synchronized (CrashLoop.this) {
        isOld = item.past() == Past.OLD;
        oldItems += isOld ? 1 : 0;
        if (isOld && !hasProcessMark) {
          hasProcessMark = true;
          renewed = now();
          unwritten.put(process, renewed);
          announced = write();
          admission.ticker.start();
        }
        stored = announced;
        if (key != null) {
          marked.add(key);
          unwritten.put(key, isAlone() ? count + 1 : Math.min(count + 1, ALONE));
          stored = write();
        }
      }
      return await(stored);
    }

    /// The mark goes with the next write. So it also covers the commit of the item's changes.
    void end() {
      synchronized (CrashLoop.this) {
        if (isOld) {
          oldItems--;
          lastOldItem = now();
        }
        if (key != null && marked.remove(key)) {
          deaths.remove(key);
          unwritten.put(key, 0L);
          admission.ticker.start();
        }
        if (place != null) {
          place.release();
        }
        isOld = false;
        key = null;
        place = null;
      }
    }

    /// A store that refuses the marks keeps no item from running.
    private boolean await(CompletableFuture<?> call) {
      return call.isDone()
          || await(
              () -> {
                try {
                  Object _ = call.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
                } catch (ExecutionException | TimeoutException _) {
                  // the result says which of the two it is
                }
                return call.isDone();
              });
    }

    /// {@return false if the item is gone before the wait is over}
    private boolean await(Wait wait) {
      admission.host.aboutToBlock();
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
      return PlainText.of("the %s of %s".formatted(item.kind(), new ActorId(type, item.name())));
    }
  }
}
