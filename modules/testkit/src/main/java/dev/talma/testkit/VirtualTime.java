package dev.talma.testkit;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Cancellable;
import dev.talma.plumbing.SafeToString;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// A clock that stands still until the test moves it. All waits of an actor system use this clock:
/// timers, timeouts of asks and receives, the back-off before a restart, and stop timeouts.
///
/// {@snippet :
/// var time = new VirtualTime();
/// var system = ActorSystem.create("shop", s -> s.withTimeSource(time));
/// }
///
/// Moving the clock runs the timers that become due, on the thread that moves the clock. Timers run
/// in the order of their due times. Timers with the same due time run in the order in which they
/// were set. While a timer runs, the clock shows the due time of that timer. If a timer is set
/// while the clock moves, and is due before the end of the move, the timer runs during this move.
///
/// A timer usually only puts a message into a mailbox. The actor handles the message later, on its
/// own thread, and this clock does not wait for the actor. [TestSystem#advance] moves the clock
/// *and* waits for the actors, at each instant at which a timer is due. Use `advance` if your
/// actors set new timers when a timer fires, and [TestSystem#advanceThrough] if they have reminders.
///
/// The timeout of an ask runs on this clock, too. A test that waits in `ask` cannot move the clock.
/// If no reply comes, the test's ask therefore fails with an
/// [AskTimeoutException][dev.talma.AskTimeoutException] after 3 s of real time, or after the
/// patience of its [TestSystem]. An ask fails in this way only if the clock stands still and all
/// actors are idle. To test a timeout, use `askAsync` and `advance`.
///
/// *Threading*: any thread may call every method. Only one thread at a time moves the clock. A
/// timer must not move the clock.
///
/// *Failure*: if a timer throws, the method that moves the clock throws the same exception. After
/// such a failure, the clock stands at the due time of the failed timer. This timer does not run
/// again, and later timers are still pending.
public final class VirtualTime implements TimeSource {
  /// The first value of [#nanoTime()]. This value is large, so that code which confuses a point in
  /// time with a duration fails in a test.
  private static final long ORIGIN = TimeUnit.DAYS.toNanos(1);

  private static final Instant FIRST_DAY = Instant.parse("2026-01-01T00:00:00Z");

  private static final long END = Long.MAX_VALUE / 2;
  private static final int MAX_TIMERS_AT_ONE_INSTANT = 1_000_000;
  private static final int MAX_WOKEN = 1_000;

  private final Instant start;
  private final ReentrantLock moving = new ReentrantLock();

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition added = lock.newCondition();

  /// The pending timers, sorted by due time. `lock` guards this field and `sequence`.
  private final TreeSet<Timer> timers =
      new TreeSet<>(Comparator.<Timer>comparingLong(t -> t.due).thenComparingLong(t -> t.sequence));

  private long sequence;

  /// The tasks of [#whenAdvanced], which are not pending timers.
  private final Queue<Timer> followers = new ConcurrentLinkedQueue<>();

  /// How far the clock has moved, in nanoseconds. Only a thread that holds both `moving` and `lock`
  /// changes this value.
  private volatile long elapsed;

  /// The threads that a timer has woken, and that possibly do not run yet. Guarded by `lock`.
  private final Set<Thread> woken = new HashSet<>();

  private final ReplyWaits replyWaits = new ReplyWaits(this);

  private static final class Timer {
    private final long sequence;
    private final Runnable task;
    private final Thread setBy = Thread.currentThread();

    /// The period of a [poll][#schedulePoll] in nanoseconds; zero for another timer.
    private final long period;

    /// Whether this timer begins a [search of the store][#scheduleSearch].
    private final boolean isSearch;

    /// Changes only while the timer is not in `timers`.
    private long due;

    Timer(long due, long sequence, Runnable task, long period, boolean isSearch) {
      this.isSearch = isSearch;
      this.due = due;
      this.sequence = sequence;
      this.task = task;
      this.period = period;
    }
  }

  /// Makes a clock that stands at zero.
  public VirtualTime() {
    this(FIRST_DAY);
  }

  /// Makes a clock that stands at zero, and shows a chosen instant.
  ///
  /// @param start the first value of [#now()]
  public VirtualTime(Instant start) {
    this.start = Objects.requireNonNull(start, "start");
  }

  @Override
  public long nanoTime() {
    return ORIGIN + elapsed;
  }

  /// {@return the current instant} By default, the clock begins at midnight, 1 January 2026, UTC.
  @Override
  public Instant now() {
    return start.plusNanos(elapsed);
  }

  @Override
  public Cancellable schedule(Duration delay, Runnable task) {
    return add(delay, task, 0);
  }

  @Override
  public Cancellable scheduleAt(long due, Runnable task) {
    lock.lock(); // so the clock stands still
    try {
      return add(Duration.ofNanos(due - nanoTime()), task, 0);
    } finally {
      lock.unlock();
    }
  }

  /// Sets a timer that [TestSystem#advance] postpones while no actor does anything. The methods of
  /// this class run it like any other timer.
  @Override
  public Cancellable schedulePoll(Duration period, Runnable task) {
    return add(period, task, after(0, period));
  }

  /// Sets a timer that [TestSystem#advanceThrough] postpones until a stored reminder is due. All
  /// other methods run it like any other timer.
  @Override
  public Cancellable scheduleSearch(Duration period, Runnable task) {
    return add(period, task, 0, true);
  }

  /// Runs a task at the end of the move that completes a delay. The task is not a timer:
  /// [#pending()], [#untilNext()] and [#advanceToNext()] ignore it.
  @Override
  public Cancellable whenAdvanced(Duration delay, Runnable task) {
    var follower =
        new Timer(after(elapsed, delay), 0, Objects.requireNonNull(task, "task"), 0, false);
    followers.add(follower);
    return () -> followers.remove(follower);
  }

  private void runFollowers() {
    for (Timer follower : List.copyOf(followers)) {
      if (follower.due <= elapsed && followers.remove(follower)) {
        follower.task.run();
      }
    }
  }

  private Cancellable add(Duration delay, Runnable task, long period) {
    return add(delay, task, period, false);
  }

  private Cancellable add(Duration delay, Runnable task, long period, boolean isSearch) {
    Objects.requireNonNull(task, "task");
    lock.lock();
    try {
      Timer timer = new Timer(after(elapsed, delay), sequence++, task, period, isSearch);
      timers.add(timer);
      added.signalAll();
      return () -> cancel(timer);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Cancellable awaitsReply(
      ActorSystem system, Optional<ActorRef<?>> asker, Consumer<String> endWait) {
    return replyWaits.begin(system, asker, endWait);
  }

  ReplyWaits replyWaits() {
    return replyWaits;
  }

  /// {@return whether a thread moves the clock now}
  boolean isMoving() {
    return moving.isLocked();
  }

  /// {@return how far the clock has moved since its creation}
  public Duration elapsed() {
    return Duration.ofNanos(elapsed);
  }

  /// {@return the number of timers that have neither run nor been cancelled}
  public int pending() {
    lock.lock();
    try {
      return timers.size();
    } finally {
      lock.unlock();
    }
  }

  /// {@return the time until the next timer is due; zero if a timer is due now, empty if no timer
  /// is set}
  public Optional<Duration> untilNext() {
    lock.lock();
    try {
      return timers.isEmpty()
          ? Optional.empty()
          : Optional.of(Duration.ofNanos(timers.first().due - elapsed));
    } finally {
      lock.unlock();
    }
  }

  /// Moves the clock, and runs the timers that become due. A move by zero runs the timers that are
  /// due now.
  ///
  /// @param by how far to move the clock
  /// @throws IllegalArgumentException if `by` is negative
  /// @throws IllegalStateException if a timer calls this method, or if timers set each other for
  ///   the same instant without end
  public void advance(Duration by) {
    if (by.isNegative()) {
      throw new IllegalArgumentException(
          "The clock cannot go back; the duration must not be negative, but is "
              + SafeToString.of(by));
    }
    move(() -> after(elapsed, by));
  }

  /// Moves the clock to the next instant at which a timer is due, and runs all timers of that
  /// instant.
  ///
  /// @return how far the clock has moved; empty if no timer is set
  /// @throws IllegalStateException as for [#advance(Duration)]
  public Optional<Duration> advanceToNext() {
    long before = enter();
    try {
      Optional<Duration> distance = untilNext();
      distance.ifPresent(by -> runUntil(after(before, by)));
      return distance;
    } finally {
      moving.unlock();
    }
  }

  /// Waits, in real time, until at least the given number of timers are pending. Call this method
  /// before you move the clock, if another thread is about to set a timer.
  ///
  /// {@snippet :
  /// var answer = shop.askAsync(new Buy(), Duration.ofSeconds(5));
  /// time.awaitTimers(1);              // the timeout of the ask
  /// time.advance(Duration.ofSeconds(5));
  /// }
  ///
  /// @param atLeast the number of pending timers to wait for
  /// @throws ExpectationError if fewer timers are pending after 3 s
  public void awaitTimers(int atLeast) {
    WaitDeadline deadline = WaitDeadline.atMost(WaitDeadline.DEFAULT);
    lock.lock();
    try {
      while (timers.size() < atLeast) {
        if (deadline.isOver()) {
          throw new ExpectationError(
              "Timed out after %s waiting until %d timers are set: there are %d"
                      .formatted(deadline.soFar(), atLeast, timers.size())
                  + WaitDeadline.ADVICE);
        }
        added.awaitNanos(deadline.nanosLeft());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ExpectationError("Interrupted while waiting until timers are set", e);
    } finally {
      lock.unlock();
    }
  }

  /// {@return the elapsed time and the number of pending timers}
  @Override
  public String toString() {
    return "virtual time +" + SafeToString.of(elapsed()) + ", " + pending() + " timers set";
  }

  /// Moves the clock to an instant, unless the clock is already past this instant. Runs the timers
  /// that are due.
  ///
  /// @return the number of timers that have run
  long advanceTo(Duration instant) {
    return move(() -> Math.max(elapsed, instant.toNanos()));
  }

  /// {@return how many timers have been set so far}
  long timersSet() {
    lock.lock();
    try {
      return sequence;
    } finally {
      lock.unlock();
    }
  }

  /// {@return whether only polls are due at the next instant}
  boolean arePollsNext() {
    lock.lock();
    try {
      return timers.stream().takeWhile(this::isNext).allMatch(timer -> timer.period > 0);
    } finally {
      lock.unlock();
    }
  }

  /// Postpones the polls that would find nothing new: by whole periods, until another timer is due.
  ///
  /// @param quietSince the value of [#timersSet()] after the last work of an actor. An older poll
  ///   has not seen the result of that work yet
  /// @param limit the end of the move; after it, the test may give the actors work
  void skipPolls(long quietSince, Duration limit) {
    lock.lock();
    try {
      long until = after(0, limit);
      List<Timer> skipped = new ArrayList<>();
      for (Timer timer : timers) {
        if (timer.due >= until || timer.period == 0 || timer.sequence < quietSince) {
          until = Math.min(until, timer.due);
          break;
        }
        skipped.add(timer);
      }
      for (Timer poll : skipped) {
        timers.remove(poll);
        poll.due =
            Math.min(END, poll.due + Math.ceilDiv(until - poll.due, poll.period) * poll.period);
        timers.add(poll);
      }
    } finally {
      lock.unlock();
    }
  }

  /// Lets the next searches of the store run at a later instant. They may have been due after it,
  /// because an earlier call has not known a reminder yet.
  void moveSearches(Duration instant) {
    lock.lock();
    try {
      long until = after(0, instant);
      for (Timer search : timers.stream().filter(it -> it.isSearch && until > elapsed).toList()) {
        timers.remove(search);
        search.due = until;
        timers.add(search);
      }
    } finally {
      lock.unlock();
    }
  }

  /// {@return whether a thread is just waking up or falling asleep} The result is true if a timer
  /// has woken a thread that does not run yet, or if the next timer belongs to a thread that does
  /// not sleep yet.
  ///
  /// The timer of a receive with a timeout only wakes the thread that has set it. Until that thread
  /// runs, no counter and no snapshot shows that the actor has work to do. Only the state of the
  /// thread shows this. If the timer wakes a thread that is still falling asleep, the thread looks
  /// asleep for a moment, although it is about to run. So this method trusts the state only if the
  /// thread slept before the timer ran. This method checks only virtual threads, because actors run
  /// on virtual threads.
  boolean hasWakingThreads() {
    lock.lock();
    try {
      woken.removeIf(VirtualTime::isAtRest);
      return !woken.isEmpty()
          || timers.stream().takeWhile(this::isNext).anyMatch(timer -> !isAtRest(timer.setBy));
    } finally {
      lock.unlock();
    }
  }

  private boolean isNext(Timer timer) {
    return timer.due == timers.first().due;
  }

  private void addWoken(Thread thread) {
    if (woken.size() >= MAX_WOKEN) { // no caller of hasWakingThreads() has removed them
      woken.removeIf(VirtualTime::isAtRest);
    }
    woken.add(thread);
  }

  private static boolean isAtRest(Thread thread) {
    if (!thread.isVirtual() || thread.equals(Thread.currentThread())) {
      return true;
    }
    return switch (thread.getState()) {
      case WAITING, TIMED_WAITING, BLOCKED, TERMINATED -> true;
      case NEW, RUNNABLE -> false;
    };
  }

  private long move(LongSupplier target) {
    enter();
    try {
      return runUntil(target.getAsLong());
    } finally {
      moving.unlock();
    }
  }

  private long enter() {
    if (moving.isHeldByCurrentThread()) {
      throw new IllegalStateException("A timer must not move the clock that runs it");
    }
    moving.lock();
    return elapsed;
  }

  private long runUntil(long target) {
    long ran = 0;
    long inThisInstant = 0;
    while (true) {
      long before = elapsed;
      Optional<Timer> due = nextUntil(target);
      if (due.isEmpty()) {
        runFollowers();
        return ran;
      }
      inThisInstant = elapsed == before ? inThisInstant + 1 : 1;
      if (inThisInstant > MAX_TIMERS_AT_ONE_INSTANT) {
        throw new IllegalStateException(
            "More than 1,000,000 timers ran at one instant ("
                + SafeToString.of(elapsed())
                + " after the start). Does a timer set itself again without a delay?");
      }
      due.get().task.run();
      ran++;
    }
  }

  /// Removes the next timer that is due at the target time or earlier, and sets the clock to the
  /// due time of this timer. If there is no such timer, sets the clock to the target time.
  private Optional<Timer> nextUntil(long target) {
    lock.lock();
    try {
      if (timers.isEmpty() || timers.first().due > target) {
        elapsed = target;
        return Optional.empty();
      }
      Timer timer = timers.removeFirst();
      elapsed = timer.due;
      addWoken(timer.setBy);
      return Optional.of(timer);
    } finally {
      lock.unlock();
    }
  }

  private void cancel(Timer timer) {
    lock.lock();
    try {
      timers.remove(timer);
    } finally {
      lock.unlock();
    }
  }

  /// {@return the instant after a delay, at most [#END]}
  private static long after(long instant, Duration delay) {
    if (delay.isNegative()) {
      return instant;
    }
    long nanos = delay.compareTo(Duration.ofNanos(END)) >= 0 ? END : delay.toNanos();
    return Math.min(END, instant + nanos);
  }
}
