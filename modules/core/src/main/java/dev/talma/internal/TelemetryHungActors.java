package dev.talma.internal;

import dev.talma.Cancellable;
import dev.talma.internal.dispatch.CoarseClock.Tick;
import dev.talma.internal.observe.RuntimeLog;
import dev.talma.internal.support.RuntimeTimers;
import dev.talma.internal.support.SharedThread;
import dev.talma.plumbing.LogThrottle;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Logs and counts the actors that have been in one message, or in their initialization code, for 30 s.
/// Only a system with metrics has this object.
///
/// A list of the busy actors would slow each message. So a walk of the tree every 30 s finds the
/// actors that are in a message, and each check until the next walk reads only these. For example, a
/// message begins at second 3. The walk at second 30 finds it, and the check at second 35 reports it.
///
/// The checks follow the machine's clock, so that a test that advances its own clock by a year does
/// not run millions of them.
///
/// *Threading*: any thread. A check has a platform thread, because the hung actors may occupy all
/// carriers of virtual threads.
public final class TelemetryHungActors {
  private static final long HUNG_NANOS = 30_000_000_000L;
  private static final long CHECK_NANOS = 5_000_000_000L;

  private static final Pattern LIBRARY =
      Pattern.compile(
          "(java|javax|jdk|sun)\\.|dev\\.talma\\.([A-Z]|(internal|plumbing|otp|cluster|cron)\\.)");

  private final TimeSource time;
  private final LogThrottle throttle;

  private volatile Map<String, Integer> counts = Map.of();
  private volatile @Nullable Cancellable timer;
  private volatile boolean hasEnded;

  // The lock of this object guards the fields below.
  private List<Suspect> suspects = new ArrayList<>();
  private long lastWalk;

  /// An actor that was in a message at the last walk.
  private static final class Suspect {
    final ActorRuntime<?> actor;

    /// The beginning of that message, by which a later check recognizes it.
    final Tick since;

    boolean isLogged;

    Suspect(ActorRuntime<?> actor, Tick since) {
      this.actor = actor;
      this.since = since;
    }
  }

  TelemetryHungActors(TimeSource time) {
    this.time = time;
    this.throttle = new LogThrottle(time, Duration.ofMinutes(1));
  }

  int countOf(String type) {
    return counts.getOrDefault(type, 0);
  }

  synchronized void begin(LocalSystem system) {
    lastWalk = time.nanoTime();
    schedule(system, HUNG_NANOS);
  }

  void end() {
    hasEnded = true;
    Cancellable pending = timer;
    if (pending != null) {
      pending.cancel();
    }
  }

  private void schedule(LocalSystem system, long nanos) {
    timer = RuntimeTimers.SHARED.schedule(Duration.ofNanos(nanos), () -> startCheck(system));
    if (hasEnded) {
      end();
    }
  }

  private void startCheck(LocalSystem system) {
    try {
      new SharedThread("talma-hung-actors", () -> checkAndSchedule(system)).start();
    } catch (OutOfMemoryError noThread) {
      schedule(system, CHECK_NANOS);
    }
  }

  private void checkAndSchedule(LocalSystem system) {
    long pause = CHECK_NANOS;
    try {
      pause = check(system);
    } catch (OutOfMemoryError _) {
      // The next check may have memory again.
    } finally {
      schedule(system, pause);
    }
  }

  /// Updates the counts, and logs the hung actors. {@return the nanoseconds until the next check}
  public synchronized long check(LocalSystem system) {
    suspects.removeIf(it -> it.actor.timedSince() != it.since || !it.actor.isAlive());
    if (time.nanoTime() - lastWalk >= HUNG_NANOS) {
      lastWalk = time.nanoTime();
      suspects = walk(system);
    }
    Map<String, Integer> found = new HashMap<>();
    List<Suspect> hung =
        suspects.stream().filter(it -> it.since.nanosSinceEnd(time) >= HUNG_NANOS).toList();
    hung.forEach(it -> found.merge(Telemetry.typeOf(it.actor), 1, Integer::sum));
    counts = found;
    hung.forEach(this::logOnce);
    long untilWalk = Math.max(0, lastWalk + HUNG_NANOS - time.nanoTime());
    return suspects.isEmpty() ? untilWalk : Math.min(CHECK_NANOS, untilWalk);
  }

  private List<Suspect> walk(LocalSystem system) {
    Map<ActorRuntime<?>, Suspect> known = new HashMap<>();
    suspects.forEach(it -> known.put(it.actor, it));
    List<Suspect> found = new ArrayList<>();
    ChildCursor.walk(
        system.top(),
        actor -> {
          Tick since = actor.timedSince();
          if (since != null && !ActorInspector.isAtTalmasOwnWork(actor)) {
            Suspect before = known.get(actor);
            found.add(before != null && before.since == since ? before : new Suspect(actor, since));
          }
          return true;
        });
    return found;
  }

  /// An actor whose type has had its line in this minute gets its own at a later check.
  private void logOnce(Suspect hung) {
    String type = Telemetry.typeOf(hung.actor);
    if (hung.isLogged || throttle.admit(type) < 0) {
      return;
    }
    hung.isLogged = true;
    Envelope message = hung.actor.latest();
    Thread thread = hung.actor.runningThread();
    String place = thread == null ? "" : placeIn(thread.getStackTrace());
    if (hung.actor.timedSince() == hung.since) { // otherwise, these may be of the next message
      RuntimeLog.logHungActor(
          hung.actor,
          message != null
              ? TelemetrySlowMessages.nameOf(message.messageClass())
              : hung.actor.isInitializing() ? "its initialization code" : "Timeout",
          Duration.ofNanos(hung.since.nanosSinceEnd(time)),
          place,
          countOf(type) - 1);
    }
  }

  /// The innermost line is often that of a driver, so the text also has the line of the handler.
  private static String placeIn(StackTraceElement[] stack) {
    List<StackTraceElement> lines =
        Stream.of(stack).filter(it -> !LIBRARY.matcher(it.getClassName()).lookingAt()).toList();
    if (lines.isEmpty()) {
      return "";
    }
    StackTraceElement inner = lines.getFirst();
    StackTraceElement outer = lines.getLast(); // may be the compiler's bridge to the same method
    boolean isSame =
        inner.getClassName().equals(outer.getClassName())
            && inner.getMethodName().equals(outer.getMethodName());
    return ", at " + inner + (isSame ? "" : ", below " + outer);
  }
}
