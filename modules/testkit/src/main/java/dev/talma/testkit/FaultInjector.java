package dev.talma.testkit;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.Done;
import dev.talma.SystemSettings;
import dev.talma.durable.ActorId;
import dev.talma.durable.References;
import dev.talma.durable.Storage;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.durable.Translator;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The systems of a trial, and the faults that hit them at their commits. One such fault is in
/// progress at a time.
///
/// *Threading*: any thread.
final class FaultInjector {
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Duration LONGEST_SHUTDOWN = Duration.ofMinutes(1);

  private final FaultPlan plan;
  private final TrialClock clock;
  private final Map<ActorType<?>, Translator> translators = new ConcurrentHashMap<>();
  private final AtomicInteger turn = new AtomicInteger();
  private final AtomicInteger answersToLose = new AtomicInteger();

  /// Grows before and after each commit.
  private final AtomicLong changes = new AtomicLong();

  /// The threads of the runtime that pause, in real time, after a refused call of the store.
  private final Set<Thread> refused = ConcurrentHashMap.newKeySet();

  private final Map<ActorSystem, IdleDetector> detectors = new ConcurrentHashMap<>();
  private volatile Trial.@Nullable Nodes nodes;
  private volatile CompletableFuture<?> inProgress = CompletableFuture.completedFuture(Done.DONE);
  private volatile boolean isDown;
  private volatile boolean isLeaving;
  private volatile Instant endOfShutdown = Instant.MIN;

  FaultInjector(FaultPlan plan, TrialClock clock) {
    this.plan = plan;
    this.clock = clock;
  }

  // --- the systems

  void start(Supplier<Trial.Nodes> factory) {
    if (nodes != null) {
      throw new IllegalStateException(
          "The trial has started already. Name all types in one call of start");
    }
    nodes = factory.get();
    if (nodes().all().isEmpty()) {
      nodes().add();
    }
    nodes().all().forEach(FaultyStore::of);
  }

  /// {@return the settings of a system, with the clock and the faults of the trial}
  SystemSettings connect(SystemSettings settings, boolean closesStore) {
    return settings
        .withTimeSource(clock)
        .withStore(new FaultyStore(settings, closesStore, this, clock).proxy());
  }

  private Trial.Nodes nodes() {
    Trial.Nodes started = nodes;
    if (started == null) {
      throw new IllegalStateException("The trial has no system. Call trial.start first");
    }
    return started;
  }

  Optional<ActorSystem> first() {
    return nodes == null
        ? Optional.empty()
        : nodes().all().stream().map(ActorSystem.class::cast).findFirst();
  }

  /// {@return the systems by turns} Waits while there is none.
  ActorSystem any() {
    clock.requireOpen();
    while (true) {
      List<? extends ActorSystem> all = nodes().all();
      if (!all.isEmpty()) {
        return all.get(Math.floorMod(turn.getAndIncrement(), all.size()));
      }
      clock.sleep(PAUSE);
    }
  }

  private PendingStoreWork pendingWork(ActorSystem system) {
    Store real = FaultyStore.of(system).real;
    References references = Storage.of(system).references();
    return new PendingStoreWork(
        real,
        system.settings().types(),
        type -> translators.computeIfAbsent(type, _ -> real.translator(type, references)),
        clock.now());
  }

  /// {@return the stored work; empty while a fault keeps the trial from reading it}
  Optional<PendingStoreWork> pendingStoreWork() {
    try {
      return first().map(this::pendingWork);
    } catch (StoreException _) {
      return Optional.empty();
    }
  }

  /// {@return the stored work and the actors, for an error}
  String describe() {
    return pendingStoreWork().map(PendingStoreWork::toString).orElse("")
        + first().map(system -> "\n" + ActorTree.of(system)).orElse("");
  }

  /// {@return whether only the clock or the load can give the actors work} A graceful shutdown
  /// needs the clock only while it has actors, and only for near timers.
  boolean actorsWait() {
    if (isLeaving) {
      Instant next = clock.now().plus(clock.virtual.untilNext().orElse(Duration.ZERO));
      return (clock.waitingActors() > 0 || next.isBefore(endOfShutdown))
          && first().filter(system -> isIdle(system) && system.counters().live() > 0).isPresent();
    }
    return first().map(system -> !clock.isSearching() && isIdle(system)).orElse(true);
  }

  private boolean isIdle(ActorSystem system) {
    return detectors
        .computeIfAbsent(
            system, _ -> new IdleDetector(system, Optional.of(clock.virtual), clock::waitingActors))
        .allIdle();
  }

  long changes() {
    return changes.get();
  }

  /// Pauses the faults if a system is idle, and has not begun a commit since a call of [#changes].
  synchronized boolean pauseIfAtRest(ActorSystem system, long changesBefore) {
    boolean isAtRest =
        isCalm()
            && nodes().all().contains(system)
            && (!clock.isVirtual() || (isIdle(system) && clock.waitingActors() == 0))
            && changesBefore == changes();
    if (isAtRest) {
      plan.pause(true);
    }
    return isAtRest;
  }

  void close() {
    clock.endLoad();
    isDown = false;
    CompletableFuture<?> end =
        clock.fork(
            "the end",
            () -> {
              while (!isCalm()) { // or the fault could start a system after the close
                inProgress.join();
              }
              if (nodes != null) {
                nodes().close();
              }
            });
    while (!end.isDone()) {
      hurry();
      LockSupport.parkNanos(100_000);
    }
  }

  // --- the faults

  synchronized boolean isCalm() {
    return inProgress.isDone() && !isDown;
  }

  boolean isInOutage() {
    return isDown;
  }

  /// {@return the exception for a call that a fault has hit}
  StoreException refuse(String fault) {
    if (clock.isVirtual() && !Thread.currentThread().isVirtual()) {
      refused.add(Thread.currentThread());
    }
    var failure = new StoreException("The simulation has injected " + fault);
    failure.setStackTrace(new StackTraceElement[0]); // keeps the log of a test short
    return failure;
  }

  /// Ends the pauses before the runtime repeats its calls. They would be most of a trial's time.
  void hurry() {
    if (!isDown) {
      refused.removeIf(thread -> !thread.isAlive());
      refused.stream()
          .filter(thread -> thread.getState() == Thread.State.TIMED_WAITING)
          .forEach(LockSupport::unpark);
    }
  }

  /// Makes a commit, unless a fault prevents it.
  @Nullable Object commit(FaultyStore store, List<ActorId> actors, Proxies.Call commit)
      throws Throwable {
    changes.incrementAndGet();
    try {
      if (!beginFault(store, actors).equals(Optional.of(Fault.CRASH_AFTER_COMMIT))) {
        store.requireUp();
      }
      Object outcomes = commit.run();
      store.requireUp();
      if (answersToLose.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
        throw refuse("a lost answer");
      }
      return outcomes;
    } finally {
      changes.incrementAndGet();
    }
  }

  private synchronized Optional<Fault> beginFault(FaultyStore store, List<ActorId> actors) {
    Optional<? extends ActorSystem> node =
        nodes == null
            ? Optional.empty()
            : nodes().all().stream().filter(each -> FaultyStore.of(each).equals(store)).findFirst();
    Optional<Fault> begun = Optional.empty();
    for (ActorId actor : actors) {
      Optional<FaultPlan.Hit> hit =
          plan.atCommit(actor, begun.isEmpty() && node.isPresent() && isCalm());
      if (hit.isPresent()) {
        begun = Optional.of(hit.get().fault());
        begin(hit.get(), node.orElseThrow(), actor);
      }
    }
    return begun;
  }

  private void begin(FaultPlan.Hit hit, ActorSystem node, ActorId actor) {
    switch (hit.fault()) {
      case CRASH_BEFORE_COMMIT, CRASH_AFTER_COMMIT -> {
        FaultyStore.of(node).cut();
        replace(hit, () -> nodes().crash(node));
      }
      case RESTART -> replace(hit, () -> leave(node));
      case LOST_STORE_ANSWER -> answersToLose.set(hit.size());
      case STORE_OUTAGE -> {
        Cancellable _ = clock.schedule(Duration.ofSeconds(5L + hit.size()), this::endOutage);
        isDown = true;
      }
      case MOVE -> {
        if (nodes().all().size() > 1) {
          inProgress = clock.fork("a move", () -> nodes().move(node));
        } else {
          var _ = FaultyStore.of(node).real.load(List.of(actor), clock.now(), 1);
        }
      }
      case REPEATED_REQUEST, LOST_SERVICE_ANSWER, SERVICE_OUTAGE ->
          throw new IllegalArgumentException(hit.toString());
    }
  }

  private synchronized void endOutage() {
    isDown = false;
  }

  private void leave(ActorSystem node) {
    endOfShutdown = clock.now().plus(LONGEST_SHUTDOWN);
    isLeaving = true;
    Cancellable wait = clock.beginWait(false);
    try {
      nodes().leave(node);
    } finally {
      wait.cancel();
      isLeaving = false;
    }
  }

  /// Shuts the only system down, runs some code, and starts the next system. {@return false if a
  /// fault is in progress}
  boolean deploy(Runnable whileDown) {
    CompletableFuture<?> deploy;
    synchronized (this) {
      if (!isCalm()) {
        return false;
      }
      ActorSystem node = first().orElseThrow();
      deploy =
          clock.fork(
              "a deploy",
              () -> {
                leave(node);
                whileDown.run();
                clock.forgetSearchedTypes();
                nodes().add();
              });
      inProgress = deploy;
    }
    clock.await(deploy);
    return true;
  }

  private void replace(FaultPlan.Hit hit, Runnable end) {
    inProgress =
        clock.fork(
            "a restart",
            () -> {
              end.run();
              clock.sleep(Duration.ofSeconds(hit.size()));
              nodes().add();
            });
  }
}
