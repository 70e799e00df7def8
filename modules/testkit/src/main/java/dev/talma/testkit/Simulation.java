package dev.talma.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Runs a test many times on virtual time, each time with other [faults][Fault]. The test names its
/// types, sends a load, and asserts an invariant:
///
/// {@snippet :
/// void customerPaysOnce() {
///   Simulation.defaults().check(this::checkOut);
/// }
///
/// void checkOut(Trial trial) {
///   var bank = new FakeBank();
///   var checkout = checkout(trial.service(Bank.class, bank));
///   trial.start(new MemoryStore(), checkout.actors());
///
///   trial.request(system -> checkout.on(system, "4711").start(80));
///
///   Phase phase = checkout.on(trial.settle(), "4711").status().phase();
///   assertTrue(phase.isEnded(), phase::name);
///   assertEquals(phase == Phase.DONE ? 80 : 0, bank.total());
/// }
/// }
///
/// *Seeds*: the seed decides at which commits, requests and calls a fault hits. It does not decide
/// the schedule of threads. So a failure that needs a race may need several runs of its seed.
///
/// *Failure*: the simulation repeats a failed trial with fewer faults, for up to 20 s. Its error
/// names the seed, and the shortest list of faults with which the trial has failed.
///
/// *Defaults*: the seeds 1 to 100, all kinds of faults, and at most 5 faults in a trial.
///
/// A simulation is immutable.
public final class Simulation {
  private static final Duration SHRINKING = Duration.ofSeconds(20);

  private final long firstSeed;
  private final int seeds;
  private final Set<Fault> kinds;
  private final int most;
  private final int spacing;
  private final Duration patience;

  /// The code of a test. It runs once for each trial, on a thread of its own. Create the store and
  /// the fakes inside of it, so that no trial sees the data of another trial.
  @FunctionalInterface
  public interface Scenario {
    /// Runs one trial.
    ///
    /// @param trial starts the system, and sends the load
    /// @throws Exception fails the trial, as a failed assertion does
    void run(Trial trial) throws Exception;
  }

  private record Failure(List<FaultPlan.Hit> hits, Throwable cause, TrialLog log) {}

  private Simulation(
      long firstSeed, int seeds, Set<Fault> kinds, int most, int spacing, Duration patience) {
    this.firstSeed = firstSeed;
    this.seeds = seeds;
    this.kinds = kinds;
    this.most = most;
    this.spacing = spacing;
    this.patience = patience;
  }

  /// {@return a simulation with the default settings}
  public static Simulation defaults() {
    return new Simulation(1, 100, EnumSet.allOf(Fault.class), 5, 0, Duration.ofSeconds(30));
  }

  /// {@return a copy that runs only one seed} By default, the seeds 1 to 100 run. This call
  /// replaces the seeds of earlier calls.
  ///
  /// @param seed the seed, for example from the message of a failure
  public Simulation withSeed(long seed) {
    return new Simulation(seed, 1, kinds, most, spacing, patience);
  }

  /// {@return a copy that runs a number of seeds} They begin at 1, or at the seed of an earlier
  /// call of [#withSeed]. The default is 100. A second call replaces the first.
  ///
  /// @param count positive
  public Simulation withSeeds(int count) {
    return new Simulation(
        firstSeed, positive(count, "number of seeds"), kinds, most, spacing, patience);
  }

  /// {@return a copy without some kinds of faults} By default, all kinds occur. A second call
  /// leaves out further kinds.
  ///
  /// @param faults the kinds to leave out
  public Simulation without(Fault... faults) {
    Set<Fault> left = EnumSet.copyOf(kinds);
    List.of(faults).forEach(left::remove);
    return new Simulation(firstSeed, seeds, left, most, spacing, patience);
  }

  /// {@return a copy that sets how many faults a trial has at most, and how often they hit} Use it
  /// for a long load. By default, a trial has at most 5 faults. A second call replaces the first.
  ///
  /// @param atMost the greatest number of faults in a trial; positive
  /// @param oneIn on average, a fault hits one of so many commits, requests and calls; positive. By
  ///   default, the seed chooses a number from 3 to 512
  public Simulation withFaults(int atMost, int oneIn) {
    return new Simulation(
        firstSeed,
        seeds,
        kinds,
        positive(atMost, "number of faults"),
        positive(oneIn, "distance between faults"),
        patience);
  }

  /// {@return a copy that sets how long a trial may take before it fails as hanging} A second call
  /// replaces the first.
  ///
  /// @param value the real time that one trial may take; 30 s by default. Pauses of the JVM do not
  ///   count
  public Simulation withPatience(Duration value) {
    return new Simulation(firstSeed, seeds, kinds, most, spacing, WaitDeadline.check(value));
  }

  static int positive(int value, String what) {
    if (value < 1) {
      throw new IllegalArgumentException("The " + what + " must be positive, but is " + value);
    }
    return value;
  }

  /// Runs one trial for each seed, until a trial fails.
  ///
  /// @param scenario the test
  /// @throws ExpectationError if a trial fails; its cause is the failure with the fewest faults
  public void check(Scenario scenario) {
    Objects.requireNonNull(scenario, "scenario");
    for (int i = 0; i < seeds; i++) {
      long seed = firstSeed + i;
      WaitDeadline deadline = WaitDeadline.atMost(SHRINKING);
      Function<FaultPlan, Optional<Failure>> run =
          plan -> {
            try (TrialLog log = TrialLog.hold()) {
              return new Trial(seed, plan)
                  .run(scenario, patience)
                  .map(cause -> new Failure(plan.hits(), cause, log));
            }
          };
      Optional<Failure> failure = run.apply(FaultPlan.seeded(seed, kinds, most, spacing));
      if (failure.isPresent()) {
        Failure shortest = shrink(failure.get(), run, deadline);
        shortest.log().show();
        throw report(seed, failure.get(), shortest, deadline.isOver());
      }
    }
  }

  private static Failure shrink(
      Failure failure, Function<FaultPlan, Optional<Failure>> run, WaitDeadline deadline) {
    for (int round = 0; round < 2; round++) { // a failure may also need a schedule of threads
      for (List<FaultPlan.Hit> fewer : shorter(failure.hits())) {
        Optional<Failure> again =
            deadline.isOver() ? Optional.empty() : run.apply(FaultPlan.exactly(fewer));
        if (again.isPresent()) {
          return shrink(again.get(), run, deadline);
        }
      }
    }
    return failure;
  }

  /// {@return the empty list, each fault alone, and all faults but one}
  private static List<List<FaultPlan.Hit>> shorter(List<FaultPlan.Hit> hits) {
    List<List<FaultPlan.Hit>> lists = new ArrayList<>();
    lists.add(List.of());
    hits.forEach(hit -> lists.add(List.of(hit)));
    hits.forEach(hit -> lists.add(hits.stream().filter(other -> !other.equals(hit)).toList()));
    return lists.stream().filter(list -> list.size() < hits.size()).distinct().toList();
  }

  private static ExpectationError report(
      long seed, Failure first, Failure shortest, boolean isCutShort) {
    String faults =
        shortest.hits().isEmpty()
            ? "It fails without any fault. Check that the scenario creates its own store and fakes, and calls settle() before it asserts. settle() does not wait for the timers of actors, which need trial.sleep.\n"
            : "The shortest list of faults found (%d of %d):\n"
                    .formatted(shortest.hits().size(), first.hits().size())
                + shortest.hits().stream()
                    .map(hit -> "  " + hit + "\n")
                    .collect(Collectors.joining())
                + (isCutShort
                    ? "The search for a shorter list has run out of time, so the failure may need none of them.\n"
                    : "");
    var error =
        new ExpectationError(
            "Seed %d fails: %s\n%sRepeat it with withSeed(%d). Faults repeat with the seed; thread schedules do not."
                .formatted(seed, shortest.cause(), faults, seed),
            shortest.cause());
    if (!first.cause().toString().equals(shortest.cause().toString())) {
      error.addSuppressed(
          new ExpectationError("The failure with all faults: " + first.hits(), first.cause()));
    }
    return error;
  }
}
