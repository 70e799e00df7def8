package dev.talma.jdbc;

import dev.talma.ActorSystem;
import dev.talma.SystemSettings;
import dev.talma.durable.Store;
import java.time.Duration;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.LoggerFactory;

/// Runs Talma's own code on a temporary system in memory, so that the first real request need not load
/// its classes. That system gets none of the program's settings. See [SystemSettings#withWarmUp].
public final class WarmUp {
  /// How long a start waits at most.
  public static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final AtomicBoolean HAS_BEGUN = new AtomicBoolean();

  /// The service through which a module offers work for a warm-up.
  public interface Work {
    /// Returns when the work is done.
    ///
    /// @param temporary a system with an empty store
    void runIn(ActorSystem temporary);
  }

  private WarmUp() {}

  /// Warms this JVM up if a system with workflows in a database needs that.
  ///
  /// @param settings the settings of that system, with all its types
  /// @param byDefault decides if the settings do not
  public static void before(SystemSettings settings, BooleanSupplier byDefault) {
    if (!HAS_BEGUN.get() && settings.types().stream().anyMatch(it -> it.companion().isPresent())) {
      settings
          .store()
          .flatMap(it -> StoreFeatures.of(it, StoreDatabase.class))
          .filter(_ -> settings.warmUp().orElseGet(byDefault::getAsBoolean))
          .ifPresent(WarmUp::await);
    }
  }

  /// A new thread has neither the caller's transaction nor its trace.
  private static void await(StoreDatabase database) {
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .name("talma-warm-up")
            .inheritInheritableThreadLocals(false)
            .unstarted(() -> run(database.temporaryStore()));
    if (!HAS_BEGUN.getAndSet(true)) {
      thread.start();
      try {
        boolean _ = thread.join(TIMEOUT);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static void run(Store store) {
    try (var system =
        ActorSystem.create("warm-up", s -> s.withStore(store).withAskTimeout(TIMEOUT))) {
      ServiceLoader.load(Work.class, Work.class.getClassLoader()).forEach(it -> it.runIn(system));
    } catch (RuntimeException failure) { // the first request is only slower then
      LoggerFactory.getLogger("dev.talma").debug("The warm-up has failed", failure);
    }
  }
}
