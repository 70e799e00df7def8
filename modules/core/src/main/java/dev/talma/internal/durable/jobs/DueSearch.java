package dev.talma.internal.durable.jobs;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Translator;
import dev.talma.internal.durable.delivery.Outboxes;
import dev.talma.internal.durable.io.DurableLog;
import dev.talma.internal.durable.io.StoreWriter;
import dev.talma.internal.durable.io.SystemHost;
import dev.talma.internal.durable.io.WakeUpTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;

/// Starts the actors of one type whose wake-up time has come, as fast as they do their work.
///
/// An actor that has done its work gets a new wake-up time, and so leaves the front of the store's
/// list. This class reads that front again and again, and starts the actors that are new in it. An
/// actor that stays there is *stuck*; the front grows by these actors. That needs no answer from
/// the actors, which may run on other nodes.
///
/// *Threading*: one background thread at a time, because a start calls code of the program.
final class DueSearch {
  /// How many actors are started before their time.
  private static final int MOST_EARLY = 1_000;

  /// How many overdue actors work at the same time.
  private static final int FRONT = 2_000;

  /// A running workflow also has a second actor, a thread, and its journal in memory.
  private static final int FRONT_WITH_JOURNAL = 500;

  // These are real times, as the times of the store's calls are.
  private static final long STUCK = Duration.ofSeconds(2).toNanos();
  private static final long PAUSE = Duration.ofMillis(5).toNanos();
  private static final long LONGEST_WAIT = Duration.ofSeconds(10).toNanos();

  private final ActorType<?> type;
  private final StoreWriter writer;
  private final SystemHost host;
  private final DurableLog log;
  private final Outboxes outboxes;
  private final int width;

  /// The overdue actors that were started, with the time of their first start.
  private Map<ActorId, Long> started = Map.of();

  private boolean isFirst = true;
  private int knownCrashes;

  DueSearch(
      ActorType<?> type, StoreWriter writer, SystemHost host, DurableLog log, Outboxes outboxes) {
    this.type = type;
    this.writer = writer;
    this.host = host;
    this.log = log;
    this.outboxes = outboxes;
    this.width = type.hasJournal() ? FRONT_WITH_JOURNAL : FRONT;
  }

  /// {@return whether more actors have to run soon than were started}
  ///
  /// @param crashes grows whenever another process may have crashed
  /// @throws CompletionException if the store fails
  boolean run(int crashes) {
    boolean hasNewActors = isFirst || crashes != knownCrashes;
    knownCrashes = crashes;
    if (isFirst) {
      isFirst = false;
      reportRefusal();
    }
    // after the end of a process, also find the actors that had unconfirmed messages there
    boolean hasMore = startDue(hasNewActors ? WakeUpTimes.AFTER_CRASH : WakeUpTimes.PERIOD);
    host.searchWithCompanion(type, hasNewActors);
    return hasMore;
  }

  private boolean startDue(Duration ahead) {
    List<ActorId> soon = due(ahead, MOST_EARLY);
    if (soon.size() < MOST_EARLY) {
      started = Map.of();
      soon.forEach(host::wake);
      return false;
    }
    startOverdue();
    int limit = started.size() + MOST_EARLY;
    soon = due(ahead, limit);
    soon.stream().filter(actor -> !started.containsKey(actor)).forEach(host::wake);
    return soon.size() == limit;
  }

  /// Lets a deploy learn of a refused change of classes before the first message does.
  private void reportRefusal() {
    try {
      Translator _ = writer.translator(type).join();
    } catch (CompletionException refused) {
      if (!host.isClosing()) {
        log.typeRefused(type, refused.getCause());
      }
    }
  }

  private void startOverdue() {
    Map<ActorId, Long> earlier = started;
    started = Map.of();
    int stuck = earlier.size();
    int otherActors = busyActors();
    while (!host.isClosing()) {
      long weight = outboxes.weight();
      int limit = stuck + width;
      List<ActorId> front = due(Duration.ZERO, limit);
      int fresh = start(front, earlier);
      if (front.size() < limit) {
        return;
      }
      if (!writer.isBehind()) {
        long now = System.nanoTime();
        stuck = (int) started.values().stream().filter(time -> now - time > STUCK).count();
      }
      if (fresh < width / 4) {
        LockSupport.parkNanos(PAUSE * limit / width);
      }
      if (!awaitRoom(weight + width, otherActors + width)) {
        otherActors = busyActors();
      }
    }
  }

  /// {@return how many actors of the front were not started yet}
  ///
  /// @param earlier the actors that the last search has left; they are started once more
  private int start(List<ActorId> front, Map<ActorId, Long> earlier) {
    Map<ActorId, Long> next = HashMap.newHashMap(front.size());
    int fresh = 0;
    for (ActorId actor : front) {
      Long time = started.get(actor);
      if (time == null) {
        time = earlier.getOrDefault(actor, System.nanoTime());
        host.wake(actor);
        fresh++;
      }
      next.put(actor, time);
    }
    started = next;
    return fresh;
  }

  /// Waits while the started actors have filled the memory with their messages, or still wait for
  /// commits or threads. A workflow leaves the front with its first commit, before its steps.
  ///
  /// @return false if that takes too long, because the load may be that of other actors
  private boolean awaitRoom(long weight, int actors) {
    long begin = System.nanoTime();
    while ((outboxes.areFull() && outboxes.weight() > weight) || busyActors() > actors) {
      if (System.nanoTime() - begin > LONGEST_WAIT || host.isClosing()) {
        return false;
      }
      LockSupport.parkNanos(PAUSE);
    }
    return true;
  }

  private int busyActors() {
    return writer.unsettled() + host.readyActors();
  }

  private List<ActorId> due(Duration ahead, int limit) {
    Instant until = host.time().now().plus(ahead);
    return writer.insist(null, store -> store.due(type.name(), until, limit)).join();
  }
}
