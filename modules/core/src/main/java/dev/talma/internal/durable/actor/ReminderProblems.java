package dev.talma.internal.durable.actor;

import dev.talma.durable.ActorId;
import dev.talma.internal.durable.io.SystemHost;
import dev.talma.internal.support.GuardedBy;
import dev.talma.observation.Problem.Kind;
import dev.talma.plumbing.SafeToString;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reports the reminders of a system that cannot be read, and those that a wrong clock has moved
/// into the future. It changes no reminder.
///
/// A problem lasts while an actor waits for such a reminder. An actor that ends takes its reminders
/// out of sight, so the problem then stays for [#AFTERWARDS].
///
/// If a due time lies too far ahead, either the clock was ahead then, or it is behind now. Talma
/// cannot tell which. A reminder that resumed by itself could repeat a monthly billing run, for
/// example on a node that boots with an old date.
///
/// Only the reminders of running actors are checked: no index finds the others, and only the
/// program can read a schedule. For the others, Talma watches the system's clock, and so misses a
/// correction between two processes.
///
/// *Threading*: any thread.
public final class ReminderProblems {
  /// The clocks of healthy nodes differ by less.
  private static final Duration TOLERANCE = Duration.ofSeconds(30);

  private static final Duration AFTERWARDS = Duration.ofMinutes(5);

  private final SystemHost host;

  @GuardedBy("this")
  private final Map<Key, Evidence> open = new HashMap<>();

  /// The time of day at the last [#check()].
  @GuardedBy("this")
  private @Nullable Instant checked;

  /// Lets the actors of a healthy system end without the lock.
  private volatile boolean hasProblems;

  private record Key(Kind kind, String subject) {}

  private static final class Evidence {
    final Set<WallClockTimer> clockTimers = new HashSet<>();

    /// The problem lasts at least until this value of `nanoTime()`.
    long until;

    Evidence(long until) {
      this.until = until;
    }
  }

  public ReminderProblems(SystemHost host) {
    this.host = host;
  }

  /// Called when a wall-clock timer begins to wait for its reminder, or finds that it has to wait
  /// longer.
  void look(ActorId actor, WallClockTimer clockTimer) {
    ReminderEntry entry = clockTimer.work.entry;
    Instant now = host.time().now();
    if (entry.message() instanceof UnreadableReminder unreadable) {
      report(
          Kind.UNREADABLE_REMINDERS,
          actor,
          clockTimer,
          String.valueOf(unreadable.cause().getMessage()));
    } else if (entry.skipsTimeAfter(now.plus(TOLERANCE))) {
      report(
          Kind.WRONG_CLOCK,
          actor,
          clockTimer,
          "The repeating reminder \"%s\" of %s pauses until %s, and it is %s now. A clock was ahead when the reminder last came or was set, or this clock is behind"
              .formatted(entry.timer().key(), actor, entry.timer().due(), now));
    }
  }

  private synchronized void report(
      Kind kind, ActorId actor, WallClockTimer clockTimer, String detail) {
    report(new Key(kind, actor.type()), detail).clockTimers.add(clockTimer);
  }

  @GuardedBy("this")
  private Evidence report(Key key, String detail) {
    hasProblems = true;
    host.problems().report(key.kind, key.subject, detail);
    return open.computeIfAbsent(key, _ -> new Evidence(host.time().nanoTime()));
  }

  /// Called with the wall-clock timers of an actor that ends.
  void ended(Collection<WallClockTimer> clockTimers) {
    if (!hasProblems) {
      return;
    }
    synchronized (this) {
      for (Evidence evidence : open.values()) {
        for (WallClockTimer clockTimer : clockTimers) {
          if (evidence.clockTimers.remove(clockTimer)) {
            prolong(evidence);
          }
        }
      }
    }
  }

  private void prolong(Evidence evidence) {
    evidence.until = host.time().nanoTime() + AFTERWARDS.toNanos();
  }

  /// Called regularly. Ends the problems that are over. Also reports a clock that has gone back,
  /// because that delays the reminders of actors that do not run, too.
  public synchronized void check() {
    Instant now = host.time().now();
    if (checked != null && now.plus(TOLERANCE).isBefore(checked)) {
      prolong(
          report(
              new Key(Kind.WRONG_CLOCK, ""),
              "The clock has gone back by %s, from %s. Reminders that came or were set before pause for that long"
                  .formatted(SafeToString.of(Duration.between(now, checked)), checked)));
    }
    checked = now;
    for (var each : Map.copyOf(open).entrySet()) {
      Evidence evidence = each.getValue();
      evidence.clockTimers.removeIf(WallClockTimer::isOver);
      if (evidence.clockTimers.isEmpty() && host.time().nanoTime() - evidence.until >= 0) {
        open.remove(each.getKey());
        host.problems().clear(each.getKey().kind, each.getKey().subject);
      }
    }
    hasProblems = !open.isEmpty();
  }
}
