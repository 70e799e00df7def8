package dev.talma.cluster.internal.raft;

import io.microraft.executor.RaftNodeExecutor;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/// The clock and the executor of one Raft node. Tasks run only in [#run], on the caller's thread.
///
/// MicroRaft takes its intervals in whole seconds. So this clock runs faster than the clock of the
/// node: each lease lasts [#LEASE_SECONDS] on it.
final class RaftScheduler extends Clock implements RaftNodeExecutor {
  static final int LEASE_SECONDS = 30;
  static final int ELECTION_MILLIS = 5_000;

  /// A new Raft node believes that it has heard a leader at the time 0. That must be long ago.
  private static final long FIRST_MILLIS = 1_000_000;

  private static final double MOST_GROWTH = 3;

  private final double speed;
  private final RandomGenerator random;
  private final long begin;
  private final PriorityQueue<Task> tasks =
      new PriorityQueue<>(Comparator.comparingLong(Task::due).thenComparingLong(Task::order));

  private long elapsed;
  private long orders;
  private long lastElection;
  private double growth = 1;

  private record Task(long due, long order, Runnable code) {}

  RaftScheduler(Duration lease, RandomGenerator random, long now) {
    this.speed = (double) TimeUnit.SECONDS.toNanos(LEASE_SECONDS) / lease.toNanos();
    this.random = random;
    this.begin = now;
  }

  /// Runs all tasks that are due.
  void run(long now) {
    elapsed = now - begin;
    while (!tasks.isEmpty() && tasks.element().due <= elapsed) {
      tasks.remove().code.run();
    }
  }

  @Override
  public void execute(Runnable task) {
    submit(task);
  }

  @Override
  public void submit(Runnable task) {
    tasks.add(new Task(elapsed, orders++, task));
  }

  @Override
  public void schedule(Runnable task, long delay, TimeUnit unit) {
    long millis = unit.toMillis(delay);
    double factor = millis >= ELECTION_MILLIS && millis < 2 * ELECTION_MILLIS ? nextElection() : 1;
    tasks.add(new Task(elapsed + (long) (unit.toNanos(delay) * factor / speed), orders++, task));
  }

  /// Gives the next election the longest timeout. At a handover, only slow links can delay its
  /// votes.
  void expectNoRival() {
    growth = MOST_GROWTH;
    lastElection = millis();
  }

  /// {@return the factor for the timeout of an election} MicroRaft varies it by only 2 %. That is
  /// less than a tick, so two candidates could split the votes again and again. The timeout also
  /// grows while elections fail, because messages may be slow.
  private double nextElection() {
    boolean isRepeated = millis() - lastElection < TimeUnit.SECONDS.toMillis(LEASE_SECONDS);
    growth = isRepeated ? Math.min(1.2 * growth, MOST_GROWTH) : 1;
    lastElection = millis();
    return growth * random.nextDouble(0.6, 1.4);
  }

  @Override
  public long millis() {
    return FIRST_MILLIS + (long) (elapsed * speed / 1_000_000);
  }

  @Override
  public Instant instant() {
    return Instant.ofEpochMilli(millis());
  }

  @Override
  public ZoneId getZone() {
    return ZoneOffset.UTC;
  }

  @Override
  public Clock withZone(ZoneId zone) {
    throw new UnsupportedOperationException("The clock of Raft has no zones");
  }
}
