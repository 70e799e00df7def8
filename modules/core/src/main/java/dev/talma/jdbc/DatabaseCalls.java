package dev.talma.jdbc;

import dev.talma.ActorSystem;
import dev.talma.internal.stored.SystemStorage;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// The running calls to a database for which a shutdown has to wait, because the program closes its
/// pool or deletes its files afterwards.
///
/// A database that does not answer must not hold the shutdown up. For example, a background task
/// waits for a connection from an exhausted pool. [#close()] interrupts that task after half a
/// second, and gives up after a second.
///
/// *Threading*: any thread.
public final class DatabaseCalls {
  private static final Duration PATIENCE = Duration.ofMillis(500);

  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  // The lock of this object guards these fields.
  private final Set<Thread> background = new HashSet<>();
  private int running;
  private boolean isClosed;

  /// Creates an empty set of calls.
  public DatabaseCalls() {}

  /// {@return the calls for which a system waits before it closes its store}
  ///
  /// @param system a system with a store
  public static DatabaseCalls of(ActorSystem system) {
    return SystemStorage.otherCallsOf(system);
  }

  /// Runs a background task, also after [#close()].
  ///
  /// @param threads gives a thread of Talma, which may be interrupted
  /// @param task must begin no statement once its owner is closed
  public void start(Executor threads, Runnable task) {
    begin();
    try {
      threads.execute(() -> run(task));
    } catch (RuntimeException | Error notStarted) {
      end();
      throw notStarted;
    }
  }

  private void run(Runnable task) {
    try {
      synchronized (this) {
        background.add(Thread.currentThread());
      }
      task.run();
    } finally {
      synchronized (this) {
        background.remove(Thread.currentThread());
        end();
      }
    }
  }

  /// Counts a call of the current thread until [#end()]. That thread is never interrupted.
  public synchronized void begin() {
    running++;
  }

  /// Ends a call that [#begin()] has counted.
  public synchronized void end() {
    if (--running == 0 && isClosed) {
      ended.complete(true);
    }
  }

  /// {@return whether [#close()] was called}
  public synchronized boolean isClosed() {
    return isClosed;
  }

  /// Waits until no call runs, for at most a second. An interrupt does not shorten the wait.
  public void close() {
    synchronized (this) {
      isClosed = true;
      if (running == 0) {
        return;
      }
    }
    if (!endsInTime()) {
      synchronized (this) {
        background.forEach(Thread::interrupt);
      }
      boolean _ = endsInTime();
    }
  }

  private boolean endsInTime() {
    return ended.copy().completeOnTimeout(false, PATIENCE.toNanos(), TimeUnit.NANOSECONDS).join();
  }
}
