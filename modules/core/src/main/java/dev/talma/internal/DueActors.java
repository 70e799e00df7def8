package dev.talma.internal;

import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.durable.ActorId;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Starts the durable actors that have to run even if they get no message. Such an actor has a due
/// reminder, or has sent messages that are not confirmed. This class searches the store for such
/// actors regularly.
///
/// *Threading*: the [StoreWriter] calls [#search()], always on the same thread, and [#close()]
/// after the end of this thread. Any thread may call the other methods.
final class DueActors {
  /// The time between two searches. Each search also finds the actors that have to run before the
  /// next search, so their reminders come in time.
  static final Duration PERIOD = Duration.ofSeconds(5);

  private static final Duration SOON = Duration.ofSeconds(1);

  /// The greatest number of actors that are started after one search. The remaining actors are
  /// started after the next searches.
  private static final int MOST_STARTED = 1_000;

  private final StoreWriter writer;
  private final TimeSource time;
  private final @Nullable ClassLoader loader;
  private final Consumer<ActorId> wake;
  private final Set<String> types = ConcurrentHashMap.newKeySet();

  /// The types whose actors are being started after a search. Guarded by the lock of this object.
  private final Set<String> starting = new HashSet<>();

  /// The types whose next search waits until the actors of the last search have started. Guarded by
  /// the lock of this object.
  private final Set<String> postponed = new HashSet<>();

  /// The result of the last search for each actor type. Only [#search()] uses this field.
  private final Map<String, Found> last = new HashMap<>();

  /// The timer for the next search. Only [#search()] and [#close()] use this field.
  private @Nullable Cancellable next;

  /// @param wake starts a named actor that has to run
  DueActors(StoreWriter writer, LocalSystem system, Consumer<ActorId> wake) {
    this.writer = writer;
    this.time = system.time();
    this.loader = system.loader;
    this.wake = wake;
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
      writer.searchDueActors();
    }
  }

  /// Searches all types, and sets the time of the next search.
  void search() {
    Instant begin = time.now();
    boolean more = false;
    try {
      for (String type : types) {
        more |= search(type);
      }
    } finally {
      if (!writer.isClosing()) {
        if (next != null) {
          next.cancel();
        }
        next = time.schedule(more ? SOON : PERIOD, writer::searchDueActors);
        if (time.now().isAfter(begin.plus(PERIOD))) { // a test has moved its clock meanwhile
          writer.searchDueActors();
        }
      }
    }
  }

  /// Called after the last search. Without the timer, nothing refers to the closed system.
  void close() {
    if (next != null) {
      next.cancel();
    }
  }

  /// {@return whether there may be more actors to start}
  private boolean search(String type) {
    synchronized (this) {
      if (starting.contains(type)) {
        boolean _ = postponed.add(type);
        return false;
      }
    }
    Found before = last.get(type);
    // the first search also finds actors that had unconfirmed messages when the last process ended
    Instant until = time.now().plus(before == null ? Outbox.SENT_AGAIN : PERIOD);
    Found known = before == null ? Found.NOTHING : before;
    int limit = known.stuck + MOST_STARTED;
    List<ActorId> due = writer.due(type, until, limit);
    if (!due.isEmpty()) {
      synchronized (this) {
        boolean _ = starting.add(type);
      }
      // `start` calls factories of the user, and these factories may wait for the store
      Threads.virtual("talma-reminders", loader, () -> start(type, due)).start();
    }
    int stuck = (int) due.stream().filter(known.actors::contains).count();
    last.put(type, new Found(Set.copyOf(due), stuck));
    return due.size() == limit;
  }

  private void start(String type, List<ActorId> due) {
    try {
      due.forEach(wake);
    } finally {
      boolean again;
      synchronized (this) {
        boolean _ = starting.remove(type);
        again = postponed.remove(type);
      }
      if (again) {
        writer.searchDueActors();
      }
    }
  }
}
