package dev.talma.testkit;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Done;
import dev.talma.NotAnsweredException;
import dev.talma.RequestFailedException;
import dev.talma.SystemClosedException;
import dev.talma.SystemSettings;
import dev.talma.TalmaException;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.plumbing.Causes;
import dev.talma.plumbing.Pauses;
import dev.talma.plumbing.SafeToString;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// One run of a [Simulation], with one seed. The scenario [starts][#start(Store, ActorType...)] a
/// system, sends [requests][#request], lets the system [settle][#settle()], and asserts its
/// invariant.
///
/// A crash replaces the system. So keep no system, reference or workflow handle from one request to
/// the next.
///
/// *Time*: while the scenario and all actors wait in an ask, in [#sleep] or for a message, the
/// clock jumps to the next timer. While code computes or blocks in another way, the clock is at
/// most as fast as real time.
///
/// *Threading*: the scenario and its [clients][#clients]. Any thread may call [#sleep], [#clock]
/// and [#faults].
public final class Trial {
  /// How often a request may fail while no fault is in progress.
  private static final int MOST_ATTEMPTS = 30;

  /// How often stuck and parked work is retried after the last fault.
  private static final int MOST_RETRIES = 3;

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final ScopedValue<Boolean> IN_REQUEST = ScopedValue.newInstance();

  private final FaultPlan plan;
  private final RandomGenerator random;
  private final TrialClock clock = new TrialClock();
  private final FaultInjector injector;
  private final FaultyServices services;

  /// Systems that the test starts and ends itself, such as the nodes of a cluster. One thread at a
  /// time changes them, while other threads call [#all()].
  public interface Nodes extends AutoCloseable {
    /// {@return the running systems}
    List<? extends ActorSystem> all();

    /// Starts a system in place of one that has ended.
    void add();

    /// Ends a system at once. It has already lost its store.
    ///
    /// @param node the system
    void crash(ActorSystem node);

    /// Shuts a system down gracefully.
    ///
    /// @param node the system
    void leave(ActorSystem node);

    /// Lets other nodes take the actors of a living node. Called for a [Fault#MOVE] if there are
    /// several nodes.
    ///
    /// @param node the node
    void move(ActorSystem node);

    /// Ends all systems.
    @Override
    void close();
  }

  Trial(long seed, FaultPlan plan) {
    this.plan = plan;
    this.random = new SplittableRandom(seed).split();
    this.injector = new FaultInjector(plan, clock);
    this.services = new FaultyServices(plan, clock, () -> IN_REQUEST.isBound() || !clock.isLoad());
  }

  /// {@return random numbers for the load, which repeat with the seed} Only one thread may use
  /// them.
  public RandomGenerator random() {
    return random;
  }

  /// {@return the clock of this trial, for fakes and for code that takes a clock}
  public InstantSource clock() {
    return clock::now;
  }

  /// {@return the faults that have hit so far, in their order}
  public List<Fault> faults() {
    return plan.hits().stream().map(FaultPlan.Hit::fault).toList();
  }

  /// Puts an unreliable network in front of a fake of another service. A call that a fault hits
  /// throws an `IOException` if the method declares it, and otherwise an `UncheckedIOException`. An
  /// `AssertionError` of the fake fails the trial.
  ///
  /// @param type the interface of the service
  /// @param fake the fake; it survives crashes, and several threads may call it
  /// @param <S> the type of the service
  /// @return the service for your actors and workflows
  /// @throws IllegalArgumentException if the type is no interface
  public <S> S service(Class<S> type, S fake) {
    return services.wrap(type, fake);
  }

  /// Starts the system.
  ///
  /// @param store a new store, usually a `MemoryStore`; the trial closes it at its end
  /// @param types all durable types; for a workflow or a limit, its `actors()`
  public void start(Store store, ActorType<?>... types) {
    start(store, settings -> settings.withTypes(types));
  }

  /// Starts the system with further settings.
  ///
  /// @param store a new store, usually a `MemoryStore`; the trial closes it at its end
  /// @param configure names all durable types, and sets neither a store nor a clock. It runs again
  ///   for each system that replaces an ended one
  public void start(Store store, UnaryOperator<SystemSettings> configure) {
    Objects.requireNonNull(store, "store");
    injector.start(() -> new SingleNode(store, configure, injector));
  }

  /// Starts nodes of your own, for a test of a real cluster. Sockets need real time, so this trial
  /// does not move the clock.
  ///
  /// @param time a clock that runs by itself, such as [TimeSource#system()]
  /// @param nodes starts the first nodes. Apply its argument last to the settings of each node: it
  ///   sets the clock, and puts the faults in front of the node's store
  public void startNodes(TimeSource time, Function<UnaryOperator<SystemSettings>, Nodes> nodes) {
    clock.follow(time);
    injector.start(() -> nodes.apply(settings -> injector.connect(settings, true)));
  }

  /// Sends a request as a client does: again and again, until it has an answer. The code runs again
  /// after a timeout, the end of an actor or a system, an outage, and a [Fault#REPEATED_REQUEST].
  /// Other exceptions, such as a rejection by an actor, reach the caller.
  ///
  /// @param code what your endpoint does for one request
  /// @param <T> the type of the answer
  /// @return the last answer
  /// @throws ExpectationError if the request fails 30 times while no fault is in progress
  @SuppressWarnings("exports") // a program needs JSpecify only to check for null
  public <T extends @Nullable Object> T request(Function<ActorSystem, T> code) {
    plan.pause(false);
    T answer = insist(code);
    return plan.atRequest(Thread.currentThread().getName()).isPresent() ? insist(code) : answer;
  }

  /// As [#request], for code without a result.
  ///
  /// @param code what your endpoint does for one request
  public void submit(Consumer<ActorSystem> code) {
    Done _ =
        request(system -> {
          code.accept(system);
          return Done.DONE;
        });
  }

  private <T extends @Nullable Object> T insist(Function<ActorSystem, T> code) {
    int failures = 0;
    for (int attempt = 0; ; attempt++) {
      ActorSystem system = injector.any();
      try {
        return ScopedValue.where(IN_REQUEST, true).call(() -> code.apply(system));
      } catch (RuntimeException failure) {
        if (!FaultyStore.of(system).isCut() && !isTransient(failure)) {
          throw failure;
        }
        if (injector.isCalm() && services.areUp()) {
          if (++failures == MOST_ATTEMPTS) {
            throw new ExpectationError(
                "A request has failed %d times without a fault: %s%s"
                    .formatted(failures, failure, injector.describe()),
                failure);
          }
          if (services.haveFailed()) { // the request may wait for a workflow that waits for help
            injector.pendingStoreWork().ifPresent(work -> work.retry(system));
          }
        }
      }
      clock.sleep(Duration.ofMillis(Pauses.doubled(200, attempt, 6_400)));
    }
  }

  private static boolean isTransient(Throwable failure) {
    List<Throwable> causes = Causes.of(failure).limit(20).toList();
    return causes.stream().anyMatch(FaultyServices::isInjected)
        || causes.stream().anyMatch(SystemClosedException.class::isInstance)
        || causes.stream()
            .filter(TalmaException.class::isInstance)
            .limit(1)
            .anyMatch(cause ->
                switch (cause) {
                  case RequestFailedException _, NotAnsweredException _ -> false;
                  case AskException _, StoreException _ -> true;
                  default -> false;
                });
  }

  /// Runs clients side by side, and waits for their end. An exception of a client fails the trial.
  ///
  /// @param count the number of clients; positive
  /// @param client gets the number of its client, from 0
  public void clients(int count, IntConsumer client) {
    clock.await(
        CompletableFuture.allOf(
            IntStream.range(0, Simulation.positive(count, "number of clients"))
                .mapToObj(i -> clock.fork("client " + i, () -> client.accept(i)))
                .toArray(CompletableFuture<?>[]::new)));
  }

  /// Lets time pass. Reminders come, and faults hit. A fake can call this method to be slow.
  ///
  /// @param time zero or longer
  /// @throws java.util.concurrent.CancellationException if the thread is interrupted
  public void sleep(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException(
          "The time must not be negative, but is " + SafeToString.of(time));
    }
    if (clock.isLoad()) {
      plan.pause(false);
    }
    clock.sleep(time);
  }

  /// Waits on virtual time until no crash, restart or outage of the store is in progress, and
  /// returns a running system. Do not keep the system, because the next fault may end it.
  ///
  /// @return a running system
  public ActorSystem system() {
    while (!injector.isCalm()) {
      clock.sleep(SECOND);
    }
    return injector.any();
  }

  /// Lets time pass, under faults, until the stored work is done: each message is handled, and each
  /// workflow has ended or waits for a message without a deadline. For a later reminder of an
  /// actor, call [#sleep] first. As an operator would, this method retries stuck workflows and
  /// parked work.
  ///
  /// Afterwards no fault hits until the next request or sleep. A trial also settles at its end.
  ///
  /// @return the system, for the assertions
  /// @throws ExpectationError if a workflow stays stuck, or work stays parked
  public ActorSystem settle() {
    int retries = 0;
    while (true) {
      ActorSystem system = system();
      clock.sleep(Duration.ZERO); // until the actors wait
      long changes = injector.changes();
      PendingStoreWork work = injector.pendingStoreWork().orElse(null);
      if (work == null || work.isOpen() || !injector.pauseIfAtRest(system, changes)) {
        clock.sleep(work == null ? SECOND : work.untilNextLook());
      } else if (!work.needsHelp()) {
        return system;
      } else if (retries++ < MOST_RETRIES) {
        work.retry(system);
        clock.sleep(SECOND);
      } else {
        throw new ExpectationError(
            "Work stays stuck or parked, although the faults have ended:" + work);
      }
    }
  }

  /// Replaces the system by one whose settings may differ, as a deploy does.
  void deploy(Runnable whileDown) {
    while (!injector.deploy(whileDown)) {
      clock.sleep(SECOND);
    }
  }

  /// Runs the scenario, while the calling thread moves the clock. {@return its failure}
  Optional<Throwable> run(Simulation.Scenario scenario, Duration patience) {
    CompletableFuture<?> end =
        clock.fork(
            "the scenario",
            () -> {
              scenario.run(this);
              if (!plan.isPaused()) {
                ActorSystem _ = settle();
              }
            });
    try {
      new TrialDriver(clock, injector).runUntil(end, patience);
      return clock.failure();
    } finally {
      plan.pause(true);
      injector.close();
    }
  }
}
