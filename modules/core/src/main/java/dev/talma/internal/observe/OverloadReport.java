package dev.talma.internal.observe;

import dev.talma.admin.Bound;
import dev.talma.internal.ActorCell;
import dev.talma.internal.LocalSystem;
import dev.talma.internal.stored.SystemStorage;
import dev.talma.internal.support.BackgroundWorkClock;
import dev.talma.internal.support.Nanos;
import dev.talma.internal.support.OnDemandPeriodicTask;
import dev.talma.observation.Gauge;
import dev.talma.observation.Problem;
import dev.talma.plumbing.SafeToString;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Reports the problem [Problem.Kind#OVERLOAD]: which type is behind, and for how long.
///
/// *Threading*: any thread.
public final class OverloadReport {

  /// A shorter burst is no problem.
  private static final long PATIENCE_NANOS = 4_000_000_000L;

  /// Askers with the default timeout fail at least this often while an actor is behind.
  private static final long QUIET_NANOS = 7_000_000_000L;

  private static final long SECOND_NANOS = 1_000_000_000L;

  private final LocalSystem system;
  private final Map<String, Period> periods = new ConcurrentHashMap<>();
  private final OnDemandPeriodicTask ticker;

  /// For each type, the back-off that ends last.
  private final Map<String, Delay> backoffs = new ConcurrentHashMap<>();

  /// The actors that keep the carriers. Only the dispatcher's monitor uses this field.
  private List<String> computing = List.of();

  private record Period(long first, long last) {}

  private record Delay(String actor, Duration length, long end) {}

  public OverloadReport(LocalSystem system) {
    this.system = system;
    this.ticker =
        new OnDemandPeriodicTask(
            Duration.ofSeconds(1), new BackgroundWorkClock(system.time()), this::clear);
  }

  /// Called for each request or message of a type that was late.
  public void behind(String type, Supplier<String> sign) {
    behind(type, 0, sign);
  }

  /// Called while work of a type waits. Short queues do not add up to a problem.
  ///
  /// @param nanos how long the queue has not been empty
  public void queued(String type, long nanos, Supplier<String> sign) {
    if (nanos >= PATIENCE_NANOS) {
      behind(type, nanos, sign);
    }
  }

  private void behind(String type, long nanos, Supplier<String> sign) {
    long now = system.time().nanoTime();
    Period known = periods.get(type);
    if (known != null && now - known.last < SECOND_NANOS) {
      return;
    }
    long lasted = known == null || now - known.last > QUIET_NANOS ? 0 : now - known.first;
    var period = new Period(now - Math.max(lasted, nanos), now);
    periods.put(type, period);
    if (now - period.first >= PATIENCE_NANOS) {
      long seconds = (now - period.first) / SECOND_NANOS;
      system
          .problems()
          .report(
              Problem.Kind.OVERLOAD,
              type,
              "The type %s has been behind for %d s: %s%s%s"
                  .formatted(type, seconds, sign.get(), backoff(type, now), bounds(type)));
    }
    ticker.start();
  }

  /// Called when an actor begins to wait for its restart. That alone is no problem, but can explain one.
  public void backsOff(String type, String actor, Duration length) {
    var delay = new Delay(actor, length, system.time().nanoTime() + Nanos.of(length));
    backoffs.merge(type, delay, (old, next) -> old.end - next.end > 0 ? old : next);
  }

  /// {@return a current or recent back-off of a type, as a part of a sentence}
  private String backoff(String type, long now) {
    Delay last = backoffs.get(type);
    return last == null || now - last.end > QUIET_NANOS
        ? ""
        : "; %s has crashed, and its messages have had to wait for a restart back-off of %s"
            .formatted(last.actor, SafeToString.of(last.length));
  }

  /// {@return the bounds for which work of a type waits, as the end of a sentence} If no work is
  /// known to wait, the type's bound is named anyway: the work may wait in the store.
  private String bounds(String type) {
    SystemStorage storage = system.storageIfAny();
    if (storage == null) {
      return "";
    }
    List<Bound> all = storage.bounds(type);
    String advice = storage.laneAdvice(type).map(". "::concat).orElse("");
    boolean hasWaiting = all.stream().anyMatch(it -> it.waiting() > 0);
    return all.stream()
        .filter(it -> hasWaiting ? it.waiting() > 0 : it.running() > 0)
        .map(it -> "; " + it.describe())
        .collect(Collectors.joining("", "", advice));
  }

  /// Also sets the gauges, because a new time series calls code of the program.
  private boolean clear() {
    long now = system.time().nanoTime();
    periods.forEach((type, period) -> {
      boolean isOver = now - period.last > QUIET_NANOS && periods.remove(type, period);
      system
          .problems()
          .publish(Gauge.BEHIND, type, isOver ? 0 : (period.last - period.first) / 1e9);
      SystemStorage storage = system.storageIfAny();
      if (storage != null) {
        storage.publishBounds(type);
      }
      if (isOver) {
        system.problems().clear(Problem.Kind.OVERLOAD, type);
      }
    });
    return !periods.isEmpty() && !system.isClosing();
  }

  /// Called on a platform thread, because no virtual thread would run.
  ///
  /// @param seconds how long no carrier thread has been free; 0 if one is free again
  public void carriersBusy(int seconds) {
    if (seconds == 0) {
      computing = List.of();
      system.problems().clear(Problem.Kind.OVERLOAD, "");
      return;
    }
    computing = computing.isEmpty() ? onCarriers() : computing;
    system
        .problems()
        .report(
            Problem.Kind.OVERLOAD,
            "",
            "No virtual thread has got a carrier for %d s, so all actors wait. The carriers run %s. Give long computations and native calls to platform threads"
                .formatted(seconds, String.join(", ", computing)));
  }

  private List<String> onCarriers() {
    List<String> found = new ArrayList<>();
    var left = new ArrayDeque<ActorCell<?>>();
    for (ActorCell<?> cell = system.root(); cell != null && found.size() < 5; cell = left.poll()) {
      Thread thread = cell.runningThread();
      // only its text shows that a virtual thread is mounted
      if (thread != null && thread.toString().contains("@ForkJoinPool")) {
        found.add(cell.toString());
      }
      left.addAll(cell.childList());
    }
    return found.isEmpty() ? List.of("code outside of this system") : found;
  }
}
