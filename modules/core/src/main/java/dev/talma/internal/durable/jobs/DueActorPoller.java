package dev.talma.internal.durable.jobs;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Translator;
import dev.talma.internal.durable.admission.BacklogDurationReporter;
import dev.talma.internal.durable.admission.TypeAdmission;
import dev.talma.internal.durable.io.DurabilityLogging;
import dev.talma.internal.durable.io.StoreWriter;
import dev.talma.internal.durable.io.SystemHost;
import dev.talma.internal.durable.io.WakeUpIntervals;
import dev.talma.jdbc.Instances;
import dev.talma.plumbing.Pauses;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;

/// Starts the actors of one type whose wake-up time has come, as far as their `ActorStartWindow`
/// has room. Each node starts its own actors.
///
/// An actor that has done its work gets a new wake-up time, and so leaves the front of the store's
/// list. This class reads that front again and again, and starts the actors that are new in it. The
/// front grows with the actors that stay there, so that about half of each page is new.
///
/// *Threading*: one background thread at a time, because a start calls code of the program.
final class DueActorPoller {
  /// The size of the first page. At most so many actors are started before their time.
  private static final int PAGE = 1_000;

  /// The longest page has one name for so many bytes of the heap.
  private static final int HEAP_FOR_NAME = 4_000;

  private static final long PAUSE = Duration.ofMillis(2).toNanos();

  private final ActorType<?> type;
  private final StoreWriter writer;
  private final SystemHost host;
  private final DurabilityLogging log;
  private final TypeAdmission gate;
  private final BacklogDurationReporter backlogDuration;

  private boolean isFirst = true;
  private int knownCrashes;

  /// The actors of the last page that another instance holds.
  private Set<ActorId> held = Set.of();

  DueActorPoller(
      ActorType<?> type,
      StoreWriter writer,
      SystemHost host,
      DurabilityLogging log,
      TypeAdmission gate) {
    this.type = type;
    this.writer = writer;
    this.host = host;
    this.log = log;
    this.gate = gate;
    this.backlogDuration = new BacklogDurationReporter(host, type.name());
  }

  /// {@return whether more actors have to run soon than were started}
  ///
  /// @param crashes grows whenever another process may have crashed
  /// @throws CompletionException if the store fails
  boolean run(int crashes) {
    boolean hasNewActors = isFirst || crashes != knownCrashes;
    knownCrashes = crashes;
    backlogDuration.reset(); // the last search has started all overdue actors
    if (isFirst) {
      isFirst = false;
      reportRefusal();
    }
    // after the end of a process, also find the actors that had unconfirmed messages there
    return startDue(hasNewActors ? WakeUpIntervals.AFTER_CRASH : WakeUpIntervals.PERIOD);
  }

  private boolean startDue(Duration ahead) {
    List<ActorId> soon = due(ahead, PAGE);
    if (soon.size() <= gate.due.room()) {
      soon.forEach(this::start);
      return false;
    }
    Set<ActorId> overdue = startOverdue();
    List<ActorId> early =
        due(ahead, overdue.size() + PAGE).stream()
            .filter(actor -> !overdue.contains(actor))
            .limit(PAGE)
            .toList();
    for (ActorId actor : early) {
      if (!gate.isRoomy()) {
        return true;
      }
      start(actor);
    }
    return early.size() == PAGE;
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

  /// {@return the last front, whose actors are all started}
  private Set<ActorId> startOverdue() {
    long longest = Runtime.getRuntime().maxMemory() / HEAP_FOR_NAME;
    Set<ActorId> started = Set.of();
    for (int limit = PAGE; limit <= longest && !host.isClosing(); ) {
      List<ActorId> front = due(Duration.ZERO, limit);
      int staying = 0;
      for (ActorId actor : front) {
        if (started.contains(actor)) {
          staying++;
        } else {
          start(actor);
        }
      }
      started = new HashSet<>(front);
      if (front.size() < limit) {
        break;
      }
      limit = 2 * staying + PAGE;
    }
    return started;
  }

  private void start(ActorId actor) {
    if (!host.isLocal(actor) || held.contains(actor)) {
      return;
    }
    if (!host.isRunning(actor)) {
      for (long pause = PAUSE;
          gate.due.room() == 0 && !host.isClosing();
          pause = Pauses.next(pause, 10 * PAUSE)) {
        backlogDuration.sample(
            !gate.isAtMaxRunning(), () -> "due work waits in the store, next that of " + actor);
        gate.admission.clock.park(pause);
      }
      boolean _ = gate.due.open(actor.name(), true);
    }
    if (!host.wake(actor)) {
      gate.due.close(actor.name());
    }
  }

  private List<ActorId> due(Duration ahead, int limit) {
    Instant until = host.time().now().plus(ahead);
    return writer
        .insist(
            null,
            store -> {
              List<ActorId> page = store.due(type.name(), until, limit);
              held = Instances.heldElsewhere(store, page);
              return page;
            })
        .join();
  }
}
