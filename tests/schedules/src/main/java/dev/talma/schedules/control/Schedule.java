package dev.talma.schedules.control;

import static dev.talma.schedules.control.VirtualClock.SECOND;
import static java.util.Objects.requireNonNull;

import dev.talma.schedules.control.Scheduler.Outcome;
import dev.talma.schedules.jdk.JdkSeam;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// One run of a scenario with one seed. The static methods are for scenarios, and act on the current
/// schedule.
public final class Schedule {
  static final Scheduler SCHEDULER = new Scheduler();

  /// How long the shared threads of the library may outlive the scenario.
  private static final long PATIENCE_AFTER_THE_END = 200 * SECOND;

  private static Schedule current = new Schedule(0);

  /// Stands in for `ThreadLocalRandom`.
  final Random randomOfLibrary;

  /// The threads that the library is to treat as platform threads.
  final List<Thread> platformThreads = new ArrayList<>();

  /// The library's own platform threads, such as that of the timers.
  final List<Thread> sharedThreads = new ArrayList<>();

  private final List<ControlledThread> stalledByScenario = new ArrayList<>();
  private final List<String> choices = new ArrayList<>();
  private @Nullable Failure failure;

  private Schedule(long seed) {
    randomOfLibrary = new Random(seed);
  }

  static Schedule current() {
    return current;
  }

  /// Makes the calling thread the carrier. Only this thread may call [#run].
  public static void takeControl() {
    JdkSeam.install(SCHEDULER);
    Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> {
      if (JdkSeam.isControlled()) {
        fail("an uncaught exception on " + thread.getName(), thrown);
      }
      thrown.printStackTrace();
    });
  }

  public static Points points() {
    return SCHEDULER.points;
  }

  public static LockOrder lockOrder() {
    return SCHEDULER.lockOrder;
  }

  /// Runs a scenario until all its threads have ended. After a failure, threads and locks may be
  /// left, so the JVM must run no further schedule.
  ///
  /// @param preempts false to switch threads only where they wake or wait for each other
  /// @param whenQuiet runs on the carrier whenever only a timer could let a thread continue
  public static Optional<Failure> run(
      String name, long seed, boolean preempts, Runnable scenario, Runnable whenQuiet) {
    var schedule = new Schedule(seed);
    current = schedule;
    SCHEDULER.begin(name, seed);
    SCHEDULER.explores = preempts;
    Thread main = platformThread("main", scenario);
    main.setContextClassLoader(Thread.currentThread().getContextClassLoader());
    main.start();
    Outcome outcome = SCHEDULER.runUntil(() -> schedule.hasFailed() || !main.isAlive(), whenQuiet);
    if (outcome != Outcome.DONE) {
      fail(outcome == Outcome.HANG ? "a hang: no thread can continue" : "a livelock", null);
    }
    SCHEDULER.explores = false;
    SCHEDULER.patience += PATIENCE_AFTER_THE_END;
    if (SCHEDULER.runUntil(() -> schedule.hasFailed() || SCHEDULER.threads.isEmpty(), whenQuiet)
        != Outcome.DONE) {
      fail("G-6: a thread is left after the last system has closed", null);
    }
    return Optional.ofNullable(schedule.failure);
  }

  /// {@return the number of steps in the current or last schedule}
  public static int steps() {
    return SCHEDULER.trace.size();
  }

  /// {@return a number below the bound, which the seed decides}
  public static int pick(int bound) {
    return SCHEDULER.random.nextInt(bound);
  }

  /// Adds a choice of the scenario to the report of a failure.
  public static void note(String choice) {
    current.choices.add(choice);
  }

  /// {@return an unstarted thread} The seed decides whether the library sees a platform thread.
  public static Thread thread(String name, Runnable task) {
    return pick(2) == 0
        ? platformThread(name, task)
        : SCHEDULER.virtualThreads.unstarted(name, task);
  }

  static Thread platformThread(String name, Runnable task) {
    Thread thread = SCHEDULER.virtualThreads.unstarted(name, task);
    current.platformThreads.add(thread);
    return thread;
  }

  /// Waits until no other thread can take a step before a timer fires.
  public static void awaitQuiet() {
    requireNonNull(SCHEDULER.current()).awaitsQuiet = true;
    Thread.yield();
  }

  /// Keeps a thread from running for a time, as a machine without a free core does.
  public static void stall(Thread thread, Duration time) {
    for (ControlledThread each : SCHEDULER.threads) {
      if (each.thread == thread) {
        each.stalledUntil = SCHEDULER.clock.after(time.toNanos());
        current.stalledByScenario.add(each);
      }
    }
  }

  /// {@return how many threads [#stall] still keeps from running}
  public static int stalledThreads() {
    current.stalledByScenario.removeIf(it -> it.stalledUntil <= SCHEDULER.clock.now());
    return current.stalledByScenario.size();
  }

  /// Sets how long the threads may wait for nothing but timers, in sum, before that is a hang. The
  /// default of 2 s is below the library's timeouts, so waiting for one of those is a hang, too.
  public static void allowIdleTime(Duration time) {
    SCHEDULER.patience = time.toNanos();
  }

  /// Fails the schedule, unless it has already failed. Does not throw, because an actor would treat
  /// an exception as its own crash.
  public static void fail(String violation, @Nullable Throwable where) {
    if (!current.hasFailed()) {
      Trace trace = SCHEDULER.trace;
      List<String> switches = trace.lastSwitches(25);
      List<String> steps = trace.lastSteps(50_000);
      current.failure =
          new Failure(violation, List.copyOf(current.choices), stacks(where), switches, steps);
    }
  }

  private boolean hasFailed() {
    return failure != null;
  }

  private static List<String> stacks(@Nullable Throwable where) {
    List<String> lines = new ArrayList<>();
    if (where != null) {
      var text = new StringWriter();
      where.printStackTrace(new PrintWriter(text));
      lines.addAll(text.toString().lines().toList());
    }
    for (ControlledThread each : List.copyOf(SCHEDULER.threads)) {
      String locks = each.locks.isEmpty() ? "" : " holds " + each.locks;
      lines.add(SCHEDULER.trace.nameOf(each.number) + locks);
      Arrays.stream(each.thread.getStackTrace())
          .filter(frame -> frame.getClassName().matches("dev\\.talma\\.(?!schedules\\.control).*"))
          .limit(14)
          .forEach(frame -> lines.add("\tat " + frame));
    }
    return lines;
  }
}
