package dev.talma.internal.durable.io;

import dev.talma.durable.ActorId;
import dev.talma.durable.BlockedActorsException;
import dev.talma.durable.StoreException;
import dev.talma.internal.support.GuardedBy;
import dev.talma.plumbing.Pauses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// Repeats the calls of a store while it fails. Several writer threads call the store, and an
/// outage affects all of them. So only the first thread that fails and the last thread that works
/// again tell the [StoreHealth]. This class also knows which actors are blocked.
///
/// *Threading*: any thread.
final class StoreOutageRetry {
  private static final long FIRST_PAUSE = Duration.ofMillis(50).toNanos();
  private static final long LONGEST_PAUSE = Duration.ofSeconds(2).toNanos();

  /// A shorter block is not logged: the commit of another node can cause it.
  private static final long LOGGED_BLOCK = Duration.ofSeconds(1).toNanos();

  private final StoreHealth health;
  private final DurabilityLogging log;

  /// Whether the system has closed. A call is not repeated then.
  volatile boolean isClosing;

  /// The number of writer threads whose calls fail.
  @GuardedBy("this")
  private int failing;

  /// How many outages have begun.
  @GuardedBy("this")
  private long count;

  /// The blocked actors, with the time of their first block.
  @GuardedBy("this")
  private final Map<ActorId, Long> blocked = new HashMap<>();

  /// The blocked actors that the log has named.
  @GuardedBy("this")
  private final Set<ActorId> logged = new HashSet<>();

  StoreOutageRetry(StoreHealth health, DurabilityLogging log) {
    this.health = health;
    this.log = log;
  }

  /// {@return the number of outages so far; empty during an outage, and while an actor is blocked}
  synchronized OptionalLong count() {
    return failing > 0 || !blocked.isEmpty() ? OptionalLong.empty() : OptionalLong.of(count);
  }

  synchronized boolean lasts() {
    return failing > 0;
  }

  /// Counts a call that has taken as long as a short outage.
  synchronized void wasSlow() {
    count++;
  }

  /// Called each time that the store cannot serve some actors.
  void blocked(List<ActorId> actors, BlockedActorsException cause) {
    List<ActorId> news = new ArrayList<>();
    long now = System.nanoTime();
    synchronized (this) {
      count++;
      for (ActorId actor : actors) {
        long first = blocked.computeIfAbsent(actor, _ -> now);
        if ((now - first > LOGGED_BLOCK || isClosing) && logged.add(actor)) {
          news.add(actor);
        }
      }
    }
    if (!news.isEmpty()) {
      log.actorsBlocked(news, cause);
    }
  }

  /// Called when blocked actors were tried again.
  void served(List<ActorId> actors, List<ActorId> stillBlocked) {
    Set<ActorId> waiting = Set.copyOf(stillBlocked);
    List<ActorId> news = new ArrayList<>();
    synchronized (this) {
      for (ActorId actor : actors) {
        if (!waiting.contains(actor) && blocked.remove(actor) != null && logged.remove(actor)) {
          news.add(actor);
        }
      }
    }
    if (!news.isEmpty() && !isClosing) {
      log.actorsGoOn(news);
    }
  }

  /// Repeats a call until it succeeds. If the system closes meanwhile, throws the last exception.
  <T> T insist(Supplier<T> call) {
    return insist(call, false);
  }

  /// As [#insist(Supplier)], but throws a [BlockedActorsException] at once.
  <T> T insistUnlessBlocked(Supplier<T> call) {
    return insist(call, true);
  }

  private <T> T insist(Supplier<T> call, boolean isForActors) {
    long pause = FIRST_PAUSE;
    boolean failed = false;
    try {
      while (true) {
        try {
          return call.get();
        } catch (StoreException failure) {
          if (isForActors && failure instanceof BlockedActorsException) {
            throw failure;
          }
          if (failed) {
            health.fails(failure);
          } else {
            failed = true;
            onWriterFailure(failure);
          }
          if (isClosing) {
            failed = false; // the outage lasts
            throw failure;
          }
          LockSupport.parkNanos(pause);
          pause = Pauses.next(pause, LONGEST_PAUSE);
        }
      }
    } finally {
      if (failed) {
        onWriterRecovery();
      }
    }
  }

  private synchronized void onWriterFailure(StoreException failure) {
    if (failing++ == 0) {
      count++;
    }
    health.fails(failure);
  }

  private synchronized void onWriterRecovery() {
    if (--failing == 0) {
      health.worksAgain();
    }
  }
}
