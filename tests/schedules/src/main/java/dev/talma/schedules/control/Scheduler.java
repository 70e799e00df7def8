package dev.talma.schedules.control;

import static dev.talma.schedules.control.VirtualClock.MILLISECOND;
import static dev.talma.schedules.control.VirtualClock.NEVER;
import static dev.talma.schedules.control.VirtualClock.SECOND;

import dev.talma.schedules.jdk.JdkSeam;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Runs real virtual threads on one carrier, one at a time, on a virtual clock.
///
/// Woven code reports each [Point]. If another thread should run instead, the current one calls
/// `Thread.yield()`, which returns to the loop in [#runUntil]. Parks, interrupts and the locks of
/// `java.util.concurrent` are the JDK's own: the JDK submits a thread here when it can continue.
final class Scheduler implements JdkSeam.Control {
  /// After this many steps, the running thread drops to the lowest priority. So a thread that polls
  /// cannot starve the others.
  private static final int STEPS_OF_A_TIME_SLICE = 4_096;

  /// After this many plain points, they count as steps in each strategy. So an endless loop over
  /// plain fields reaches the limit of steps.
  private static final int MAX_SKIPPED_POINTS = 1_000_000;

  private static final int MAX_STEPS = 2_000_000;
  private static final int SPINS_BEFORE_GIVING_WAY = 8;
  private static final int SPINS_BEFORE_TIME_PASSES = 30;

  enum Outcome {
    DONE,
    HANG,
    TOO_MANY_STEPS
  }

  final VirtualClock clock = new VirtualClock();
  final Points points = new Points();
  final Trace trace = new Trace(points);
  final VirtualThreads virtualThreads = new VirtualThreads(this::submit);
  final LockOrder lockOrder = new LockOrder(this::placeOf);
  final List<ControlledThread> threads = new ArrayList<>();
  private final Monitors monitors = new Monitors(lockOrder);

  SplittableRandom random = new SplittableRandom(0);

  /// How long all threads together may wait for nothing but timers, before that is a hang.
  long patience;

  /// Whether the strategy preempts threads.
  boolean explores;

  /// How many class initializers are running. The JVM cannot switch threads in them.
  int classInitializers;

  private SearchStrategy strategy = new SearchStrategy(random);
  private String scheduleName = "";
  private @Nullable ControlledThread running;
  private boolean mustChooseAgain;
  private int skippedPoints;
  private long idleTime;

  void begin(String name, long seed) {
    scheduleName = name;
    random = new SplittableRandom(seed);
    strategy = new SearchStrategy(random);
    clock.advanceToNextSecond();
    trace.clear();
    lockOrder.beginSchedule();
    patience = 2 * SECOND;
    idleTime = 0;
    skippedPoints = 0;
    classInitializers = 0;
  }

  /// {@return the calling thread, or null on the carrier itself and outside of the scheduler}
  @Nullable ControlledThread current() {
    return JdkSeam.isControlled() ? running : null;
  }

  // --- on a controlled thread

  void passPlainPoint(int point) {
    if (strategy.includesPlainPoints || ++skippedPoints > MAX_SKIPPED_POINTS) {
      pass(point);
    }
  }

  void pass(int point) {
    ControlledThread thread = current();
    if (thread == null) {
      return;
    }
    points.reach(point);
    thread.lastPoint = point;
    if (classInitializers > 0) {
      return;
    }
    trace.addStep(thread, point);
    clock.advance(strategy.nanosPerStep);
    if (explores && strategy.preemptsAt(points.get(point))) {
      strategy.preempt(thread, clock.now());
      mustChooseAgain = true;
    }
    if (trace.size() % STEPS_OF_A_TIME_SLICE == 0) {
      strategy.demote(thread);
      mustChooseAgain = true;
    }
    // The last condition notices the end of a stall. It is too slow for each step.
    if (mustChooseAgain
        || clock.nextDue() <= clock.now()
        || (trace.size() % 8 == 0 && choose() != thread)) {
      Thread.yield();
    }
  }

  /// A thread that spins waits for another thread or for the clock, so both must get ahead.
  void spin() {
    ControlledThread thread = current();
    if (thread == null || classInitializers > 0) {
      return;
    }
    int longSpins = ++thread.spins - SPINS_BEFORE_TIME_PASSES;
    if (longSpins > 0) {
      clock.advance(Math.min(1L << Math.min(longSpins, 30), MILLISECOND));
    }
    if (thread.spins > SPINS_BEFORE_GIVING_WAY || random.nextBoolean()) {
      strategy.demote(thread);
      Thread.yield();
    }
  }

  void awaitNotification(Object monitor, long nanos) {
    ControlledThread thread = current();
    if (thread != null) {
      Future<?> timer = clock.schedule(() -> {}, nanos); // so that an idle clock stops there
      monitors.await(thread, monitor, clock.after(nanos));
      timer.cancel(false);
    }
  }

  @Override
  public void enterMonitor(Object monitor) {
    ControlledThread thread = current();
    if (thread != null) {
      monitors.enter(thread, monitor);
    }
  }

  @Override
  public void exitMonitor(Object monitor) {
    if (current() != null && monitors.exit(monitor)) {
      for (int i = 0; i < threads.size(); i++) {
        mustChooseAgain |= threads.get(i).blockedOn == monitor;
      }
    }
  }

  @Override
  public long nanoTime() {
    return clock.now();
  }

  @Override
  public long epochNanos() {
    return clock.epochNanos();
  }

  @Override
  public Future<?> schedule(Runnable task, long delayNanos) {
    return clock.schedule(task, delayNanos);
  }

  /// The JDK calls this when a thread starts, yields or is unparked.
  private void submit(Runnable continuation) {
    if (!JdkSeam.isControlled()) {
      new IllegalStateException(
              scheduleName + ": an uncontrolled thread has woken a controlled one")
          .printStackTrace();
      Runtime.getRuntime().halt(2);
    }
    ControlledThread thread = findOrAdd(continuation);
    if (thread != running) {
      strategy.prioritise(thread);
      thread.spins = 0;
    }
    thread.isSubmitted = true;
    mustChooseAgain = true;
  }

  private ControlledThread findOrAdd(Runnable continuation) {
    for (int i = 0; i < threads.size(); i++) {
      if (threads.get(i).continuation == continuation) {
        return threads.get(i);
      }
    }
    Thread thread = virtualThreads.threadOf(continuation);
    var added = new ControlledThread(thread, continuation, trace.addThread(thread.getName()));
    threads.add(added);
    return added;
  }

  private String placeOf(ControlledThread thread) {
    return points.get(thread.lastPoint) + " in " + scheduleName;
  }

  // --- on the carrier

  /// Runs the threads until the condition holds.
  ///
  /// @param whenQuiet runs whenever only a timer could let a thread continue
  Outcome runUntil(BooleanSupplier isDone, Runnable whenQuiet) {
    int lastStep = trace.size() + MAX_STEPS;
    while (!isDone.getAsBoolean()) {
      if (trace.size() > lastStep) {
        return Outcome.TOO_MANY_STEPS;
      }
      clock.runDueTimers();
      ControlledThread next = choose();
      if (next != null) {
        run(next);
      } else if (!passTime(whenQuiet)) {
        return Outcome.HANG;
      }
    }
    return Outcome.DONE;
  }

  private void run(ControlledThread thread) {
    thread.isSubmitted = false;
    mustChooseAgain = false;
    running = thread;
    thread.continuation.run();
    running = null;
    if (!thread.isSubmitted && !thread.thread.isAlive()) {
      threads.remove(thread);
    }
  }

  /// Moves the clock to the next time at which a thread can run.
  ///
  /// @return false if that would exceed the patience
  private boolean passTime(Runnable whenQuiet) {
    long untilTimer = clock.nextDue() + strategy.timerSlack - clock.now();
    long untilStallEnds = NEVER;
    for (ControlledThread thread : threads) {
      if (thread.stalledUntil > clock.now()) {
        untilStallEnds = Math.min(untilStallEnds, thread.stalledUntil - clock.now());
      }
    }
    if (untilStallEnds == NEVER) {
      whenQuiet.run();
      if (resumeThreadsThatAwaitQuiet()) {
        return true;
      }
      if (idleTime + untilTimer > patience) {
        return false;
      }
      idleTime += untilTimer;
    }
    clock.advance(Math.min(untilTimer, untilStallEnds));
    return true;
  }

  private boolean resumeThreadsThatAwaitQuiet() {
    boolean resumed = false;
    for (ControlledThread thread : threads) {
      resumed |= thread.awaitsQuiet;
      thread.awaitsQuiet = false;
    }
    return resumed;
  }

  private @Nullable ControlledThread choose() {
    ControlledThread best = null;
    for (int i = 0; i < threads.size(); i++) {
      ControlledThread thread = threads.get(i);
      if (canRun(thread) && (best == null || thread.priority > best.priority)) {
        best = thread;
      }
    }
    return best;
  }

  private boolean canRun(ControlledThread thread) {
    long now = clock.now();
    return (thread.isSubmitted || thread == running)
        && !thread.awaitsQuiet
        && thread.stalledUntil <= now
        && (thread.blockedOn == null || monitors.isFree(thread.blockedOn))
        && (thread.waitsOn == null || thread.waitsUntil <= now || thread.thread.isInterrupted());
  }
}
