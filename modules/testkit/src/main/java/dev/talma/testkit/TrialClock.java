package dev.talma.testkit;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Cancellable;
import dev.talma.Done;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The clock of a trial, and the threads that wait for it. The *load* is the scenario, its clients,
/// and the thread that carries out a fault.
///
/// *Threading*: any thread.
final class TrialClock implements TimeSource {
  final VirtualTime virtual = new VirtualTime();

  private volatile Optional<TimeSource> running = Optional.empty();
  private final Set<Thread> load = ConcurrentHashMap.newKeySet();

  /// The threads in an ask or a sleep, and whether each one runs an actor.
  private final Map<Thread, Boolean> waiting = new ConcurrentHashMap<>();

  private final AtomicLong changes = new AtomicLong();
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
  private final Set<String> searchedTypes = ConcurrentHashMap.newKeySet();
  private final Set<String> awaitedSearches = ConcurrentHashMap.newKeySet();
  private volatile boolean isOver;

  /// The system sets the timer of its next search in the background. Without that timer, the clock
  /// would jump to the end of a sleep, past all reminders.
  private volatile boolean lacksSearchTimer;

  interface Task {
    void run() throws Exception;
  }

  /// Uses a clock that runs by itself.
  void follow(TimeSource time) {
    if (time instanceof VirtualTime) {
      throw new IllegalArgumentException(
          "Nodes need a clock that runs by itself. For virtual time, call start");
    }
    running = Optional.of(time);
  }

  boolean isVirtual() {
    return running.isEmpty();
  }

  @Override
  public long nanoTime() {
    return running.orElse(virtual).nanoTime();
  }

  @Override
  public Instant now() {
    return running.orElse(virtual).now();
  }

  @Override
  public Cancellable schedule(Duration delay, Runnable task) {
    return running.orElse(virtual).schedule(delay, task);
  }

  @Override
  public Cancellable schedulePoll(Duration period, Runnable task) {
    return running.orElse(virtual).schedulePoll(period, task);
  }

  @Override
  public Cancellable scheduleSearch(Duration period, Runnable task) {
    Cancellable timer =
        schedulePoll(
            period,
            () -> {
              lacksSearchTimer = true;
              awaitedSearches.addAll(searchedTypes);
              task.run();
            });
    lacksSearchTimer = false;
    return timer;
  }

  /// Called when the system has asked the store for the due actors of a type.
  void searched(String type) {
    searchedTypes.add(type);
    awaitedSearches.remove(type);
  }

  /// Called between two systems whose types may differ.
  void forgetSearchedTypes() {
    searchedTypes.clear();
    awaitedSearches.clear();
    lacksSearchTimer = false;
  }

  /// A search runs outside of actors, so no snapshot shows it.
  boolean isSearching() {
    return lacksSearchTimer || !awaitedSearches.isEmpty();
  }

  @Override
  public Cancellable awaitsReply(
      ActorSystem system, Optional<ActorRef<?>> asker, Consumer<String> endWait) {
    return beginWait(asker.isPresent());
  }

  /// Counts the calling thread as waiting whenever it is parked, until the result is cancelled.
  Cancellable beginWait(boolean isActor) {
    Thread thread = Thread.currentThread();
    waiting.put(thread, isActor);
    return () -> {
      waiting.remove(thread);
      changes.incrementAndGet();
    };
  }

  void sleep(Duration time) {
    var over = new CompletableFuture<Done>();
    Cancellable timer = schedule(time, () -> over.complete(Done.DONE));
    try {
      await(over);
    } finally {
      timer.cancel();
    }
  }

  void await(CompletableFuture<?> future) {
    requireOpen();
    Cancellable wait = beginWait(!isLoad());
    try {
      future.get();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CancellationException("The wait was interrupted");
    } catch (ExecutionException failed) {
      throw new IllegalStateException(failed);
    } finally {
      wait.cancel();
    }
  }

  void requireOpen() {
    if (isOver) {
      throw new CancellationException("The trial has ended");
    }
  }

  /// Starts a thread of the load. Its exception fails the trial.
  CompletableFuture<?> fork(String name, Task task) {
    var end = new CompletableFuture<Done>();
    Thread thread =
        Thread.ofVirtual()
            .name(name)
            .unstarted(() -> {
              try {
                task.run();
              } catch (Throwable thrown) {
                fail(thrown);
              }
              end.complete(Done.DONE);
              changes.incrementAndGet();
              load.remove(Thread.currentThread());
            });
    load.add(thread);
    thread.start();
    return end;
  }

  boolean isLoad() {
    return load.contains(Thread.currentThread());
  }

  /// {@return a number that grows whenever a wait ends}
  long changes() {
    return changes.get();
  }

  /// {@return whether each thread of the load is in an ask or a sleep}
  boolean loadWaits() {
    return load.stream().allMatch(thread -> waiting.containsKey(thread) && isParked(thread));
  }

  /// {@return whether each thread of the load waits in any way, for example for the store}
  boolean loadBlocks() {
    return load.stream().allMatch(TrialClock::isParked);
  }

  /// {@return how many actors are in an ask or a sleep}
  int waitingActors() {
    return (int)
        waiting.entrySet().stream()
            .filter(each -> each.getValue() && isParked(each.getKey()))
            .count();
  }

  /// A thread that waits for a lock may not have set its timer yet.
  private static boolean isParked(Thread thread) {
    return !(LockSupport.getBlocker(thread) instanceof AbstractQueuedSynchronizer)
        && switch (thread.getState()) {
          case WAITING, TIMED_WAITING -> true;
          case NEW, RUNNABLE, BLOCKED, TERMINATED -> false;
        };
  }

  /// Fails the trial, unless it has failed before.
  void fail(Throwable cause) {
    failure.compareAndSet(null, cause);
  }

  Optional<Throwable> failure() {
    return Optional.ofNullable(failure.get());
  }

  /// Shows in an error where the threads of the load are.
  void addStacks(Throwable error) {
    for (Thread thread : load) {
      var place = new ExpectationError("The stack of " + thread.getName());
      place.setStackTrace(thread.getStackTrace());
      error.addSuppressed(place);
    }
  }

  void endLoad() {
    isOver = true;
    load.forEach(Thread::interrupt);
  }
}
