package dev.talma.jdbc;

import dev.talma.ActorSystem;
import dev.talma.SystemSettings;
import dev.talma.durable.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;

/// Runs Talma's own code on temporary systems, so that the first real request need not load its
/// classes. These systems get none of the program's settings. See [SystemSettings#withWarmUp].
public final class WarmUp {
  /// How long a start waits at most. The field is not final, because a test changes it.
  private static Duration timeout = Duration.ofSeconds(10);

  /// The end of the timeout is reserved for closing the temporary systems.
  private static final Duration CLEAN_UP = Duration.ofSeconds(1);

  /// The [System#nanoTime()] at which the work ends. It is bound only on the thread of a warm-up.
  private static final ScopedValue<Long> DEADLINE = ScopedValue.newInstance();

  private static final Set<Class<?>> BEGUN = ConcurrentHashMap.newKeySet();

  /// The service through which the workflow module offers work for a warm-up.
  public interface Work {
    /// Returns when the work is done.
    ///
    /// @param temporary a system with an empty store
    void runIn(ActorSystem temporary);
  }

  /// The service through which the store module offers temporary stores.
  public interface StoreSource {
    /// {@return a new store in memory}
    Store create();
  }

  /// One part of a warm-up. Each class of parts runs at most once in a JVM.
  public interface Part {
    /// Does the work within [WarmUp#timeLeft()], and closes what it has started.
    ///
    /// @throws Exception if the part fails, which does not affect the start
    void run() throws Exception;
  }

  private WarmUp() {}

  /// Warms this JVM up for a system that is about to start.
  ///
  /// @param settings the settings of that system, with all its types
  /// @param further what the system needs apart from its workflows
  /// @param byDefault decides if the settings do not; it is called only if there is work to do
  public static void before(
      SystemSettings settings, List<Part> further, BooleanSupplier byDefault) {
    List<Part> parts = new ArrayList<>(further);
    if (hasWorkflowsInDatabase(settings)) {
      parts.addFirst(new Workflows());
    }
    parts.removeIf(it -> BEGUN.contains(it.getClass()));
    if (!parts.isEmpty() && settings.warmUp().orElseGet(byDefault::getAsBoolean)) {
      await(parts);
    }
  }

  private static boolean hasWorkflowsInDatabase(SystemSettings settings) {
    return settings.types().stream().anyMatch(it -> it.companion().isPresent())
        && settings.store().flatMap(it -> StoreFeatures.of(it, StoreDatabase.class)).isPresent();
  }

  /// {@return whether this is the thread of a warm-up, which creates the temporary systems}
  public static boolean isCurrent() {
    return DEADLINE.isBound();
  }

  /// {@return the logger for a component of a system that this thread is creating} The components of
  /// a temporary system are silent. Never keep the result in a static field.
  ///
  /// @param name the name of the logger
  public static Logger logger(String name) {
    return isCurrent() ? NOPLogger.NOP_LOGGER : LoggerFactory.getLogger(name);
  }

  /// {@return how long the warm-up on this thread may still wait} A warm-up is never interrupted,
  /// because that could fail the initialization of a class that the real system needs.
  ///
  /// @throws IllegalStateException if the time is over
  public static Duration timeLeft() {
    long nanos = DEADLINE.get() - System.nanoTime();
    if (nanos <= 0) {
      throw new IllegalStateException("The warm-up has run out of time");
    }
    return Duration.ofNanos(nanos);
  }

  /// {@return a new store in memory; empty if the program lacks the artifact `talma-store`} The
  /// program's store cannot supply one, because it may be a wrapper or the program's own class.
  public static Optional<Store> temporaryStore() {
    return ServiceLoader.load(StoreSource.class, StoreSource.class.getClassLoader())
        .findFirst()
        .map(StoreSource::create);
  }

  /// A new thread has neither the caller's transaction nor its trace.
  private static void await(List<Part> parts) {
    long deadline = System.nanoTime() + timeout.minus(CLEAN_UP).toNanos();
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .name("talma-warm-up")
            .inheritInheritableThreadLocals(false)
            .start(
                () -> ScopedValue.where(DEADLINE, deadline).run(() -> parts.forEach(WarmUp::run)));
    try {
      boolean _ = thread.join(timeout);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static void run(Part part) {
    Logger log = LoggerFactory.getLogger("dev.talma");
    try {
      if (BEGUN.add(part.getClass())) {
        part.run();
        log.debug("The warm-up has finished its part {}", part.getClass().getSimpleName());
      }
    } catch (Throwable failure) { // the first request is only slower then
      log.debug("The warm-up has failed", failure);
    }
  }

  private static final class Workflows implements Part {
    @Override
    public void run() {
      Store store = temporaryStore().orElseThrow();
      try (var system =
          ActorSystem.create("warm-up", s -> s.withStore(store).withAskTimeout(timeLeft()))) {
        ServiceLoader.load(Work.class, Work.class.getClassLoader()).forEach(it -> it.runIn(system));
      }
    }
  }
}
