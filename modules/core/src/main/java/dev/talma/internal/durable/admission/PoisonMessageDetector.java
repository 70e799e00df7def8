package dev.talma.internal.durable.admission;

import dev.talma.admission.WorkGate.Item;
import dev.talma.admission.WorkGate.Past;
import dev.talma.durable.ActorId;
import dev.talma.durable.CrashMarks;
import dev.talma.internal.work.DurableWork;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Finds the items of one type that end the process. A dying process can store nothing, so it writes
/// [CrashMarks] before it runs an item, and deletes them afterwards.
///
/// 1. While a process runs the old work of another process, it has one mark, with the time. It renews
///    that time, so an old time shows a process that has died.
/// 2. After two such deaths, each old item gets a mark that counts its attempts. A workflow counts
///    its interruptions itself, so it begins here.
/// 3. With 2 counted deaths, an item runs in a small group. With 3, it runs alone. With 4, it does
///    not run. A [PoisonIsolationTimeBudget] limits the time for that.
///
/// *Threading*: any thread.
final class PoisonMessageDetector {
  private static final String PROCESS = "process/";
  private static final int DEAD_PROCESSES = 2;
  static final int IN_GROUP = 2;
  static final int ALONE = 3;
  static final int SET_ASIDE = 4;

  private static final long RENEW_MILLIS = 1_000;
  private static final long DEAD_MILLIS = 3_000;

  /// A process that runs for so long marks no further item. When its old items have ended, it
  /// forgets the dead processes.
  private static final long SURVIVED_MILLIS = 30_000;

  final PoisonIsolationTimeBudget isolation = new PoisonIsolationTimeBudget();

  private final String type;
  private final AdmissionControl admission;
  private final String process = PROCESS + UUID.randomUUID();

  // The lock of this object guards the fields below.
  private AdmissionControl.@Nullable Takeover readFor;
  private CompletableFuture<?> read = CompletableFuture.completedFuture(true);
  private CompletableFuture<?> announced = read;
  private long readAt;
  private final Set<String> dead = new HashSet<>();

  /// The deaths of each item, as they were read.
  private final Map<String, Long> deaths = new HashMap<>();

  /// The items whose marks this process has raised, and that still run.
  private final Map<String, SuspectAttempt> marked = new HashMap<>();

  private Map<String, Long> unwritten = new HashMap<>();
  private @Nullable CompletableFuture<?> nextWrite;
  private boolean hasProcessMark;
  private int oldItems;
  private long lastOldItem;
  private long renewed;

  PoisonMessageDetector(String type, AdmissionControl admission) {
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

  synchronized CompletableFuture<?> read() {
    AdmissionControl.Takeover takeover = admission.takeover();
    if (!takeover.equals(readFor)) {
      readFor = takeover;
      read = call(store -> take(store.read(type)));
    }
    return read;
  }

  private synchronized void take(Map<String, Long> marks) {
    readAt = now();
    isolation.renew();
    dead.clear();
    deaths.clear();
    boolean isShared = admission.writer.capabilities.store().isShared();
    marks.forEach((key, value) -> {
      if (marked.containsKey(key) || unwritten.containsKey(key) || key.equals(process)) {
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
          call(store -> {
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

  /// Whether an item needs a [SuspectAttempt].
  boolean concerns(Item item) {
    if (item.past() == Past.NEW || admission.writer.capabilities.store().crashMarks().isEmpty()) {
      return false;
    }
    synchronized (this) {
      return item.past() != Past.RESTED || !read().isDone() || !deaths.isEmpty();
    }
  }

  synchronized void forgive(String name) {
    String prefix = DurableWork.hash(name);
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
    marked.keySet().forEach(key -> unwritten.put(key, deaths.getOrDefault(key, 0L)));
    if (hasProcessMark) {
      hasProcessMark = false;
      unwritten.put(process, 0L);
    }
    if (!unwritten.isEmpty()) {
      var _ = write();
    }
  }

  // --- for the attempts of suspects

  /// The mark of an item.
  ///
  /// @param deaths how many processes have ended while they ran the item
  record Mark(String key, long deaths) {}

  private static String keyOf(String name, String id) {
    return DurableWork.hash(name) + "/" + DurableWork.hash(id);
  }

  /// {@return null if the item needs no mark}
  synchronized @Nullable Mark markOf(Item item) {
    boolean isSuspect =
        item.past() == Past.INTERRUPTED
            || (item.past() == Past.OLD
                && dead.size() >= DEAD_PROCESSES
                && now() - readAt <= SURVIVED_MILLIS);
    if (!isSuspect && deaths.isEmpty()) {
      return null;
    }
    String key = keyOf(item.name(), item.id());
    long count = deaths.getOrDefault(key, 0L);
    return isSuspect || count > 0 ? new Mark(key, count) : null;
  }

  /// The mark may have come from a living process, which has taken it back since.
  synchronized CompletableFuture<?> readAgainIfMarked(Item item) {
    if (!deaths.isEmpty()
        && admission.writer.capabilities.store().isShared()
        && deaths.getOrDefault(keyOf(item.name(), item.id()), 0L) >= IN_GROUP
        && read.isDone()) {
      read = call(store -> lower(store.read(type)));
    }
    return read;
  }

  /// {@return the write of the marks that an attempt needs}
  ///
  /// @param key null if the item gets no mark of its own
  /// @param count the deaths of the item, if this process ends now
  synchronized CompletableFuture<?> begin(
      SuspectAttempt suspectAttempt, @Nullable String key, long count, boolean isOld) {
    oldItems += isOld ? 1 : 0;
    if (isOld && !hasProcessMark) {
      hasProcessMark = true;
      renewed = now();
      unwritten.put(process, renewed);
      announced = write();
      admission.ticker.start();
    }
    if (key == null) {
      return announced;
    }
    marked.put(key, suspectAttempt);
    unwritten.put(key, count);
    return write();
  }

  /// Lowers the mark of a running item.
  synchronized CompletableFuture<?> lower(String key, long count) {
    if (marked.containsKey(key)) {
      unwritten.put(key, count);
    }
    return write();
  }

  /// The mark goes with the next write.
  synchronized void unmark(String key, SuspectAttempt suspectAttempt) {
    if (marked.remove(key, suspectAttempt)) {
      deaths.remove(key);
      unwritten.put(key, 0L);
      admission.ticker.start();
    }
  }

  synchronized void oldItemEnded() {
    oldItems--;
    lastOldItem = now();
  }

  /// Takes back the mark of a running item at once.
  void progressed(String name, String id) {
    SuspectAttempt suspectAttempt;
    synchronized (this) {
      suspectAttempt = marked.isEmpty() ? null : marked.get(keyOf(name, id));
    }
    if (suspectAttempt != null) {
      suspectAttempt.clear();
      var _ = write();
    }
  }
}
