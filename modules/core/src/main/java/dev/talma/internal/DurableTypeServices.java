package dev.talma.internal;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.internal.observe.RuntimeLog;
import dev.talma.internal.support.GuardedBy;
import dev.talma.jdbc.Pinned;
import dev.talma.plumbing.Companion;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/// The [Companion] of each type in one system, and their part of a shutdown.
///
/// *Threading*: any thread.
public final class DurableTypeServices {
  /// The value of [SystemSettings#shutdownTimeout()] until the program sets one. Its identity tells
  /// it from an equal timeout that the program has set.
  public static final Duration DEFAULT_SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

  /// The least time that a drain leaves to the actors. They store where their work has stopped.
  private static final Duration LAST_COMMITS = Duration.ofSeconds(2);

  private final LocalSystem system;
  private final Map<String, Companion> byType = new ConcurrentHashMap<>();

  /// Completes with the time that the drain has taken; null before the shutdown.
  @GuardedBy("this")
  private @Nullable CompletableFuture<Duration> drain;

  DurableTypeServices(LocalSystem system) {
    this.system = system;
  }

  /// {@return the companion of a type that the system knows, made at the first call}
  public Optional<Companion> of(ActorType<?> type) {
    return type.companion()
        .map(
            factory ->
                byType.computeIfAbsent(
                    type.name(), name -> checked(name, factory.apply(system.facade()))));
  }

  /// {@return the pinned actors that this system still needs; empty until it shuts down}
  Optional<Set<ActorId>> finishing() {
    synchronized (this) {
      if (drain == null) {
        return Optional.empty();
      }
    }
    Set<ActorId> all = new HashSet<>();
    for (Map.Entry<String, Companion> each : byType.entrySet()) {
      if (each.getValue() instanceof Pinned.Runs runs) {
        Optional<Set<String>> names = runs.finishing();
        if (names.isEmpty()) {
          return Optional.empty();
        }
        names.get().forEach(name -> all.add(new ActorId(each.getKey(), name)));
      }
    }
    return Optional.of(all);
  }

  private Companion checked(String type, Companion companion) {
    if (timeoutOf(companion).compareTo(companion.stopTimeout()) < 0) {
      RuntimeLog.logStopTimeoutCut(type, companion.stopTimeout(), timeoutOf(companion));
    }
    return companion;
  }

  @SuppressWarnings("ReferenceEquality") // see the constant
  boolean isTimeoutSet() {
    return system.settings().shutdownTimeout() != DEFAULT_SHUTDOWN_TIMEOUT;
  }

  private Duration timeoutOf(Companion companion) {
    Duration own = companion.stopTimeout();
    if (system.root().isKilled()) {
      return shorter(own, LAST_COMMITS); // no step can deliver its outcome any more
    }
    return isTimeoutSet() ? shorter(own, system.settings().shutdownTimeout()) : own;
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) <= 0 ? one : other;
  }

  /// Waits until the companions have finished their work, or the thread is interrupted. A second
  /// call waits for the first one.
  ///
  /// @param beforeWait runs if the work has not finished at once
  /// @return how long the system may then wait for its actors. A shutdown timeout that the program
  ///   has set covers both waits
  Duration drain(Runnable beforeWait) {
    Duration timeout = system.settings().shutdownTimeout();
    if (byType.isEmpty() || Thread.currentThread().isInterrupted()) {
      return timeout;
    }
    try {
      CompletableFuture<Duration> begun = begin();
      if (!begun.isDone()) {
        beforeWait.run();
      }
      Duration rest = timeout.minus(begun.get());
      if (isTimeoutSet()) {
        return rest.compareTo(LAST_COMMITS) > 0 ? rest : shorter(timeout, LAST_COMMITS);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException _) {
      // the stop of the actors ends the work of a companion that has failed
    }
    return timeout;
  }

  private synchronized CompletableFuture<Duration> begin() {
    if (drain == null) {
      long begin = System.nanoTime();
      CompletableFuture<?>[] all =
          byType.values().stream()
              .map(each -> each.drain(timeoutOf(each)))
              .toArray(CompletableFuture<?>[]::new);
      drain =
          CompletableFuture.allOf(all).thenApply(_ -> Duration.ofNanos(System.nanoTime() - begin));
    }
    return drain;
  }
}
