package dev.talma.internal;

import dev.talma.internal.stored.SystemStorage;
import dev.talma.internal.support.BackgroundWorkClock;
import dev.talma.internal.support.OnDemandPeriodicTask;
import dev.talma.internal.support.TimeoutCauseFinder;
import dev.talma.observation.DeadLetter;
import dev.talma.plumbing.Poll;
import dev.talma.remote.AskFailure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Sheds load, so that an overloaded actor serves the askers that can still get their replies in
/// time. Rejects each other request when the actor reaches it, as the [LoadSheddingPolicy] decides.
/// Also removes *abandoned* requests, whose askers have stopped waiting, from the mailboxes of
/// blocked actors.
///
/// *Threading*: any thread.
final class LoadShedder {
  private static final int MAX_SCANNED = 1_000;

  /// How long abandoned requests remain in a mailbox before they are removed, in real time. The
  /// clock of a test also drives the ticker, which must not race with an actor that the test
  /// releases just after a timeout.
  private static final long SWEEP_NANOS = 900_000_000;

  /// A handled request that times out is a sign of overload if it has waited this long in the
  /// mailbox.
  private static final long LONG_WAIT_NANOS = 1_000_000_000;

  private final LocalSystem system;
  private final Map<Key, Meter> meters = new ConcurrentHashMap<>();

  /// The actors in whose mailboxes a request was abandoned since the last tick.
  private final Set<ActorCell<?>> withAbandonedRequests = ConcurrentHashMap.newKeySet();

  /// The actors that have handled a request too late since the last tick.
  private final Set<ActorCell<?>> tooLate = ConcurrentHashMap.newKeySet();

  /// For each actor, the real time at which the first request that is not removed yet was
  /// abandoned.
  private final Map<ActorCell<?>, Long> unswept = new ConcurrentHashMap<>();

  private final OnDemandPeriodicTask ticker;

  /// Identifies the measurements for one class of requests at one actor.
  ///
  /// @param actor the name, which outlives a crash; or the type, for the first request of a named
  ///   actor, which has waited for the start; or the number of any other actor
  private record Key(Object actor, Class<?> request) {}

  /// Holds the current [LoadSheddingPolicy] of a key. Updates use no lock and no compare-and-set,
  /// because a lost update only loses one measurement.
  private static final class Meter {
    volatile LoadSheddingPolicy sheddingPolicy = LoadSheddingPolicy.UNKNOWN;
    volatile long lastLate;
  }

  /// Measures the time from the moment at which the actor reaches a request to its outcome.
  final class Sample {
    private final ActorCell<?> cell;
    private final Meter meter;
    private final long left;

    private Sample(ActorCell<?> cell, Meter meter, long left) {
      this.cell = cell;
      this.meter = meter;
      this.left = left;
    }

    /// Records how long the request has taken, and whether it has missed its deadline.
    void end(PendingAsk ask, Object outcome) {
      long rest = ask.nanosLeft();
      boolean isMissed = ask.isLate && (rest == 0 || outcome instanceof AskFailure.TimedOut);
      LoadSheddingPolicy before = meter.sheddingPolicy;
      meter.sheddingPolicy = before.after(left - rest, isMissed, ask.system.time().nanoTime());
      // This can be the only sign: if the timeout ends the actor, no request stays in its mailbox.
      if (isMissed
          && ask.timeoutNanos - left >= LONG_WAIT_NANOS
          && !(ask.request instanceof Poll)) {
        tooLate.add(cell);
        ticker.start();
      }
    }
  }

  LoadShedder(LocalSystem system) {
    this.system = system;
    this.ticker =
        new OnDemandPeriodicTask(
            Duration.ofSeconds(1), new BackgroundWorkClock(system.time()), this::onTick);
  }

  /// Decides whether an actor may handle a request that it has reached in its mailbox.
  /// {@return false if the request has expired, or is shed}
  ///
  /// @param isNext false if a selective receive may still skip the request
  boolean admits(ActorRuntime<?> cell, AskEnvelope request, boolean isNext) {
    PendingAsk ask = request.pending;
    boolean wasReached = ask.isReached;
    ask.isReached = true; // before the clock is read, see PendingAsk.isReached
    long left = ask.nanosGranted();
    boolean isLate = isNext && LoadSheddingPolicy.isLate(ask.timeoutNanos, left);
    boolean admits = left > 0;
    if (isLate || (isNext && !meters.isEmpty())) {
      java.lang.invoke.VarHandle.fullFence();
      ask.isLate |= isLate;
      admits = applyPolicy(cell, request, left, isLate) && !ask.isGivenUp();
    }
    ask.isReached = admits || wasReached;
    return admits;
  }

  /// Applies the policy to a request, and begins a [Sample] if the request is admitted and its key
  /// has a meter. {@return false if the request is shed}
  private boolean applyPolicy(
      ActorRuntime<?> cell, AskEnvelope request, long left, boolean isLate) {
    PendingAsk ask = request.pending;
    if (ask.timeoutNanos >= PendingAsk.LONGEST_NANOS
        || (ask.outcome() != null && ask.nanosLeft() > 0)) {
      return true; // its deadline plays no part
    }
    Object actor =
        !cell.isNamed
            ? cell.id
            : cell.hasServed() || cell.restarts() > 0
                ? Objects.requireNonNull(cell.givenName)
                : Telemetry.typeOf(cell);
    Key key = new Key(actor, request.messageClass());
    Meter meter =
        isLate && left > 0 ? meters.computeIfAbsent(key, _ -> new Meter()) : meters.get(key);
    if (meter == null) {
      return true;
    }
    long now = system.time().nanoTime();
    LoadSheddingPolicy sheddingPolicy = meter.sheddingPolicy;
    if (isLate) {
      meter.lastLate = now;
      ticker.start();
    } else {
      meter.sheddingPolicy = sheddingPolicy.caughtUp();
    }
    boolean isOverloaded = sheddingPolicy.isOverloaded(now);
    if (left <= 0
        || ((isOverloaded || ask.needsMargin)
            && sheddingPolicy.lacksMargin(ask.timeoutNanos, left)
            && (ask.needsMargin || wouldRejectionHelp(cell, ask)))) {
      if (isOverloaded) {
        meter.sheddingPolicy = sheddingPolicy.refused(now);
      }
      reportOverload(cell);
      return false;
    }
    ask.sample = new Sample(cell, meter, left);
    return true;
  }

  /// Whether rejecting a late request helps: a request with clearly more time waits behind it, or
  /// the mailbox is too long to scan. Otherwise, the late request may as well try.
  private static boolean wouldRejectionHelp(ActorRuntime<?> cell, PendingAsk late) {
    Predicate<Envelope> gains =
        each ->
            each instanceof AskEnvelope later
                && later.pending.deadline - late.deadline > late.timeoutNanos / 8;
    int scanned = 0;
    for (Envelope each = cell.front; each != null; each = each.next) {
      if (++scanned > MAX_SCANNED || gains.test(each)) {
        return true;
      }
    }
    return cell.inbox.count(MAX_SCANNED) == MAX_SCANNED || cell.inbox.has(gains);
  }

  private void reportOverload(ActorCell<?> cell) {
    system.overload.behind(
        Telemetry.typeOf(cell), () -> "requests to " + cell + " run out of time in its mailbox");
  }

  /// Schedules the removal of a request whose asker has stopped waiting before the actor reached
  /// it.
  void onAbandoned(ActorCell<?> cell) {
    withAbandonedRequests.add(cell);
    unswept.putIfAbsent(cell, System.nanoTime());
    ticker.start();
  }

  /// An outage of the store is reported as a problem of its own, and not as overload.
  private boolean isStoreDown() {
    SystemStorage storage = system.storageIfAny();
    return storage != null && storage.isFailing();
  }

  /// Runs at each tick: reports overloaded actors, removes abandoned requests, and drops stale
  /// meters. {@return whether a further tick is needed}
  private boolean onTick() {
    for (ActorCell<?> cell : List.copyOf(tooLate)) {
      tooLate.remove(cell);
      if (!isStoreDown() && !system.isClosing()) {
        reportOverload(cell);
      }
    }
    for (ActorCell<?> cell : List.copyOf(withAbandonedRequests)) {
      withAbandonedRequests.remove(cell);
      if (cell.inbox.canRemove() && cell.inbox.has(LoadShedder::isAbandoned) && !isStoreDown()) {
        reportOverload(cell);
      }
    }
    unswept.forEach((cell, since) -> {
      if (System.nanoTime() - since >= SWEEP_NANOS && unswept.remove(cell, since)) {
        removeAbandoned(cell);
      }
    });
    long now = system.time().nanoTime();
    meters.values().removeIf(meter -> now - meter.lastLate > LoadSheddingPolicy.EVIDENCE_NANOS);
    return !(meters.isEmpty() && unswept.isEmpty()) && !system.isClosing();
  }

  private static boolean isAbandoned(Envelope waiting) {
    return waiting instanceof AskEnvelope ask && ask.isCounted() && ask.pending.isAbandoned();
  }

  private static void removeAbandoned(ActorCell<?> cell) {
    Envelope removed = cell.inbox.removeIf(LoadShedder::isAbandoned);
    if (removed != null) {
      for (Envelope each = removed; each != null; each = each.next) {
        NamedActorPassivation.onAskExpired(cell, (AskEnvelope) each);
      }
      MessageRejections.discard(
          cell, removed, DeadLetter.Reason.ABANDONED, new AskFailure.TimedOut());
      NamedActorPassivation.withdrawIfUnused(cell);
    }
  }

  /// Whether a crash only shows that the current request has come too late: an ask of the actor has
  /// timed out after the request's own deadline, as when the actor passes `ctx.timeLeft()` on.
  static boolean isCausedByLateRequest(ActorRuntime<?> cell, Throwable thrown) {
    return cell.latest() instanceof AskEnvelope request
        && request.pending.isLate
        && request.duty != AskEnvelope.Duty.ANSWERED
        && request.pending.nanosGranted() == 0
        && TimeoutCauseFinder.ofAsk(thrown).isPresent();
  }

  /// Fails the current request with a timeout if [its lateness has caused the
  /// crash][#isCausedByLateRequest], before its asker can learn of that crash.
  static void timeOutIfLate(ActorRuntime<?> cell, Throwable thrown) {
    if (isCausedByLateRequest(cell, thrown) && cell.latest() instanceof AskEnvelope request) {
      boolean _ = request.pending.complete(new AskFailure.TimedOut());
    }
  }
}
