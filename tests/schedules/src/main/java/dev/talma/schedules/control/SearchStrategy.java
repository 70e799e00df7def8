package dev.talma.schedules.control;

import static dev.talma.schedules.control.VirtualClock.MILLISECOND;

import java.util.SplittableRandom;

/// Decides where and how one schedule preempts its threads.
///
/// As in probabilistic concurrency testing (PCT), each thread has a random priority, the highest
/// priority runs, and a few steps change a priority. No single setting finds all kinds of races, so
/// each seed draws its own settings. Nothing is learned from earlier schedules, because a seed alone
/// has to repeat its schedule.
final class SearchStrategy {
  /// All stalls of a schedule together. It is far below the timeouts of the library, so a timeout
  /// still shows a fault.
  private static final long MAX_STALLED = 400 * MILLISECOND;

  /// Where the preemptions gather.
  private enum Focus {
    /// At any step. This favours the code that runs most often.
    STEPS,
    /// At a few points, so a point that runs once has the same chance as one in a loop.
    POINTS,
    /// In a few classes, because both sides of a race are often in one class.
    CLASSES
  }

  private enum Preemption {
    NEW_PRIORITY,
    /// The thread continues when all others wait.
    LOWEST_PRIORITY,
    /// The thread stands still while the clock runs, so timers overtake it, too.
    STALL
  }

  private static final Preemption[] PREEMPTIONS = Preemption.values();

  /// How far each step moves the clock.
  final long nanosPerStep;

  /// How late a timer wakes an idle machine. Timers within this time fire together.
  final long timerSlack;

  /// Whether plain fields and collections are steps, too. That finds missing locks, but dilutes the
  /// other steps.
  final boolean includesPlainPoints;

  private final SplittableRandom random;
  private final Focus focus;
  private final Preemption usual;
  private final boolean mixesPreemptions;
  private final long longestStall;
  private final int oneStepIn;
  private final int onePlaceIn;
  private final int oneFocusedStepIn;
  private final int salt;
  private double lowestPriority;
  private long stalled;

  SearchStrategy(SplittableRandom random) {
    this.random = random;
    nanosPerStep = oneOf(1, 20, 300, 2_000);
    timerSlack = oneOf(0, 100_000);
    includesPlainPoints = random.nextInt(3) == 0;
    longestStall = oneOf(10_000, 200_000, 3_000_000, 30_000_000, 300_000_000);
    usual = PREEMPTIONS[random.nextInt(PREEMPTIONS.length)];
    mixesPreemptions = random.nextInt(4) == 0;
    focus = Focus.values()[oneOf(0, 0, 1, 1, 2)];
    if (focus != Focus.STEPS) {
      oneStepIn = oneOf(8, 200, 100_000);
    } else if (usual == Preemption.NEW_PRIORITY && !mixesPreemptions) {
      oneStepIn = oneOf(1, 3, 10, 40);
    } else {
      oneStepIn = oneOf(15, 60, 250);
    }
    onePlaceIn = focus == Focus.CLASSES ? oneOf(4, 10) : oneOf(10, 30, 100);
    oneFocusedStepIn = focus == Focus.CLASSES ? oneOf(3, 8) : 2;
    salt = random.nextInt() | 1;
  }

  boolean preemptsAt(Point point) {
    return random.nextInt(oneStepIn) == 0
        || (isInFocus(point) && random.nextInt(oneFocusedStepIn) == 0);
  }

  void preempt(ControlledThread thread, long now) {
    Preemption kind = mixesPreemptions ? PREEMPTIONS[random.nextInt(PREEMPTIONS.length)] : usual;
    long stall = (long) (longestStall * Math.exp(-random.nextDouble(5)));
    if (kind == Preemption.STALL && stalled + stall < MAX_STALLED) {
      thread.stalledUntil = now + stall;
      stalled += stall;
    } else if (kind == Preemption.LOWEST_PRIORITY) {
      demote(thread);
    } else {
      prioritise(thread);
    }
  }

  void prioritise(ControlledThread thread) {
    thread.priority = random.nextDouble();
  }

  void demote(ControlledThread thread) {
    thread.priority = --lowestPriority;
  }

  /// Hashes names, because the numbers of the points depend on the order in which classes load.
  private boolean isInFocus(Point point) {
    return switch (focus) {
      case STEPS -> false;
      case POINTS -> isChosen(31 * point.type().hashCode() + point.action().hashCode());
      case CLASSES -> isChosen(point.type().hashCode());
    };
  }

  private boolean isChosen(int hash) {
    return ((hash * salt) >>> 12) % onePlaceIn == 0;
  }

  private int oneOf(int... values) {
    return values[random.nextInt(values.length)];
  }
}
