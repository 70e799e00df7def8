package dev.talma.internal;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.internal.observe.RuntimeLog;
import dev.talma.internal.support.GuardedBy;
import dev.talma.internal.support.Nanos;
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
  /// The longest drain of a killed system, in which no step can deliver its outcome any more.
  private static final Duration AFTER_KILL = Duration.ofSeconds(2);

  private final LocalSystem system;
  private final Map<String, Companion> byType = new ConcurrentHashMap<>();

  /// Completes when no work runs; null before the shutdown.
  @GuardedBy("this")
  private @Nullable CompletableFuture<Void> drain;

  DurableTypeServices(LocalSystem system) {
    this.system = system;
  }

  /// {@return the companion of a type that the system knows, made at the first call}
  public Optional<Companion> of(ActorType<?> type) {
    return type.companion()
        .map(factory ->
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
    Duration timeout = system.settings().shutdownTimeout();
    if (system.shutdown.deadline.isSet && timeout.compareTo(companion.stopTimeout()) < 0) {
      RuntimeLog.logStopTimeoutCut(type, companion.stopTimeout(), timeout);
    }
    return companion;
  }

  private Duration timeoutOf(Companion companion) {
    long nanos = system.shutdown.deadline.forSteps(Nanos.of(companion.stopTimeout()));
    return Duration.ofNanos(
        system.root().isKilled() ? Math.min(nanos, Nanos.of(AFTER_KILL)) : nanos);
  }

  /// Waits until the companions have finished their work, or the thread is interrupted.
  ///
  /// @param beforeWait runs if the work has not finished at once
  void drain(Runnable beforeWait) {
    if (byType.isEmpty() || Thread.currentThread().isInterrupted()) {
      return;
    }
    try {
      CompletableFuture<Void> begun = begin();
      if (!begun.isDone()) {
        beforeWait.run();
      }
      begun.get();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException _) {
      // the stop of the actors ends the work of a companion that has failed
    }
  }

  private synchronized CompletableFuture<Void> begin() {
    drain =
        CompletableFuture.allOf(
            byType.values().stream()
                .map(each -> each.drain(timeoutOf(each)))
                .toArray(CompletableFuture<?>[]::new));
    return drain;
  }
}
