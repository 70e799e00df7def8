package dev.talma.internal.durable;

import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.Done;
import dev.talma.durable.ActorId;
import dev.talma.durable.Store;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Starts the durable actors that have to run even if they get no message. Such an actor has a due
/// reminder, or has sent messages that are not confirmed. This class searches the store for such
/// actors regularly, and deletes old data.
///
/// *Threading*: the searches run in the first lane of the [StoreWriter]. Any thread may call the
/// other methods.
final class DueActors {
  /// The time between two searches. Each search also finds the actors that have to run before the
  /// next search, so their reminders come in time.
  static final Duration PERIOD = Duration.ofSeconds(5);

  /// The time after which an actor with unfinished work is started again, if its process has
  /// crashed.
  static final Duration AFTER_CRASH = Duration.ofSeconds(10);

  private static final Duration PAUSE_OF_CLEANING = Duration.ofMinutes(10);

  /// The longest time for which a repeated message can still be on its way after its sender has
  /// deleted it from the store. No message waits longer than this in the network or in a mailbox.
  private static final Duration LATEST_REPEAT = Duration.ofHours(1);

  private static final Duration SOON = Duration.ofSeconds(1);

  /// The greatest number of actors that are started after one search. The remaining actors are
  /// started after the next searches.
  private static final int MOST_STARTED = 1_000;

  private final StoreWriter writer;
  private final TimeSource time;
  private final SystemHost host;
  private final Set<String> types = ConcurrentHashMap.newKeySet();

  /// The types whose actors are being started after a search. Guarded by the lock of this object.
  private final Set<String> starting = new HashSet<>();

  /// The types whose next search waits until the actors of the last search have started. Guarded by
  /// the lock of this object.
  private final Set<String> postponed = new HashSet<>();

  /// The result of the last search for each actor type. Only the first lane uses this field.
  private final Map<String, Found> last = new HashMap<>();

  /// When to delete old data next. Only the first lane uses this field.
  private Instant nextClean = Instant.MIN;

  /// The timer for the next search. Guarded by the lock of this object.
  private @Nullable Cancellable next;

  /// Guarded by the lock of this object.
  private boolean isClosed;

  DueActors(StoreWriter writer, SystemHost host) {
    this.writer = writer;
    this.time = host.time();
    this.host = host;
  }

  /// The actors that a search has found.
  ///
  /// @param actors the actors
  /// @param stuck the number of these actors that the previous search had already found. These
  ///   actors could not start, so the limit of the next search is higher by this number
  private record Found(Set<ActorId> actors, int stuck) {
    static final Found NOTHING = new Found(Set.of(), 0);
  }

  /// Called when the system gets to know an actor type. Starts the actors of this type that have to
  /// run, at once and then regularly.
  void add(ActorType<?> type) {
    if (types.add(type.name())) {
      searchSoon();
    }
  }

  private void searchSoon() {
    var _ =
        writer
            .inFirstLane(this::searchAll)
            .exceptionally(
                failure -> {
                  writer.logFailure(failure);
                  return Done.DONE;
                });
  }

  /// Searches all types, and sets the time of the next search.
  private Done searchAll(Store store) {
    Instant begin = time.now();
    boolean more = false;
    try {
      for (String type : types) {
        more |= search(store, type);
      }
    } finally {
      searchAfter(more ? SOON : PERIOD);
    }
    if (time.now().isAfter(begin.plus(PERIOD))) { // a test has moved its clock meanwhile
      searchSoon();
    }
    clean(store);
    return Done.DONE;
  }

  private synchronized void searchAfter(Duration pause) {
    if (next != null) {
      next.cancel();
    }
    next = isClosed ? null : time.schedule(pause, this::searchSoon);
  }

  /// Deletes old replies and expired states, unless the last clean-up was a short time ago.
  private void clean(Store store) {
    Instant now = time.now();
    if (!now.isBefore(nextClean)) {
      nextClean = now.plus(PAUSE_OF_CLEANING);
      Instant oldest = now.minus(host.settings().requestRetention());
      if (store.clean(oldest, now.minus(LATEST_REPEAT), now)) {
        nextClean = now.plus(SOON);
      }
    }
  }

  /// Ends the searches. Without the timer, nothing refers to the closed system.
  synchronized void close() {
    isClosed = true;
    searchAfter(PERIOD);
  }

  /// {@return whether there may be more actors to start}
  private boolean search(Store store, String type) {
    synchronized (this) {
      if (starting.contains(type)) {
        boolean _ = postponed.add(type);
        return false;
      }
    }
    Found before = last.get(type);
    // the first search also finds actors that had unconfirmed messages when the last process ended
    Instant until = time.now().plus(before == null ? AFTER_CRASH : PERIOD);
    Found known = before == null ? Found.NOTHING : before;
    int limit = known.stuck + MOST_STARTED;
    List<ActorId> due = writer.insist(() -> store.due(type, until, limit));
    if (!due.isEmpty()) {
      synchronized (this) {
        boolean _ = starting.add(type);
      }
      // `start` calls factories of the user, and these factories may wait for the store
      host.inBackground("talma-reminders", () -> start(type, due));
    }
    int stuck = (int) due.stream().filter(known.actors::contains).count();
    last.put(type, new Found(Set.copyOf(due), stuck));
    return due.size() == limit;
  }

  private void start(String type, List<ActorId> due) {
    try {
      due.forEach(host::wake);
    } finally {
      boolean again;
      synchronized (this) {
        boolean _ = starting.remove(type);
        again = postponed.remove(type);
      }
      if (again) {
        searchSoon();
      }
    }
  }
}
