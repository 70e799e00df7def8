package dev.talma.observer;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Calls code that may throw anything, and may never return: the `toString` of a message, the
/// `getMessage` of an exception, and the store.
///
/// The code runs on a thread of its own, and the caller waits for one second at most. So the agent
/// answers all questions, and its system can close. If a call does not return in time, further
/// calls for the same class fail at once until it returns. So at most one thread for each class is
/// blocked. This class does not interrupt the thread, because an interrupt can break a connection
/// that belongs to the user's program.
final class TimeLimitedCalls {
  private static final Duration LIMIT = Duration.ofSeconds(1);

  /// The classes with a call that has not returned in time.
  private static final Set<Class<?>> BLOCKED = ConcurrentHashMap.newKeySet();

  /// Platform threads, because an endless loop on a virtual thread would slow down the actors.
  private static final Executor THREADS =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          1,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("talma-observer-", 0).factory());

  private TimeLimitedCalls() {}

  /// {@return the result of the code}
  ///
  /// @param owner the object to which the code belongs
  /// @param code the code
  /// @throws ExecutionException if the code throws
  /// @throws TimeoutException if the code does not return in time
  static <T> T call(Object owner, Supplier<T> code) throws ExecutionException, TimeoutException {
    return call(owner, LIMIT, code);
  }

  /// As [#call(Object, Supplier)], with another time limit.
  static <T> T call(Object owner, Duration limit, Supplier<T> code)
      throws ExecutionException, TimeoutException {
    Class<?> type = owner.getClass();
    if (BLOCKED.contains(type)) {
      throw new TimeoutException();
    }
    CompletableFuture<T> result = CompletableFuture.supplyAsync(code, THREADS);
    try {
      return result.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      BLOCKED.add(type);
      var _ = result.whenComplete((_, _) -> BLOCKED.remove(type));
      throw e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TimeoutException();
    }
  }
}
