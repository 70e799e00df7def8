package dev.talma.cluster.internal.coordination;

import dev.talma.Backoff;
import dev.talma.Cancellable;
import dev.talma.SystemClosedException;
import dev.talma.cluster.LeaderTask;
import dev.talma.cluster.Lease;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.LeaseGrant;
import dev.talma.plumbing.ChangeSignal;
import dev.talma.remote.Gateway;
import dev.talma.spi.PlainText;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The named leases of this node. For each name, the node asks the cluster for one lease at a time.
/// If several threads want the same lease, they get it one after the other, each with its own
/// token.
///
/// When two clusters merge, the planner gives a new token to each lease that the other cluster's
/// highest token has reached, whatever the lease's name. Removing the grant instead could let the
/// next holder begin before the former one has seen the view. Programs read their token once, so a
/// leader takes the new token as the loss of its lease, and starts again.
///
/// The holder of a lock ignores the new token. Nothing interrupts its thread, so ending the lock
/// would let a second thread enter. An external system may reject its writes until it closes the
/// lock.
///
/// *Threading*: every thread may call every method.
public final class NamedLeases {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.cluster");
  private static final int LONGEST_NAME = 255;
  private static final Backoff BACKOFF = Backoff.standard();

  private final NodeId self;
  private final Consumer<Map<String, Long>> wishes;
  private final BooleanSupplier isValid;
  private final Map<String, Deque<Wish>> all = new HashMap<>();
  private final ChangeSignal changed = new ChangeSignal();

  /// The threads that wait to lead, or lead now. A cancelled thread is not in this set.
  private final Set<Thread> candidates = new HashSet<>();

  /// The threads that run the task of a leader now, cancelled or not.
  private final Set<Thread> leaders = new HashSet<>();

  /// Whether this node is about to leave.
  private boolean resigned;

  private long tickets;
  private @Nullable String closed;

  /// @param wishes tells the cluster which leases this node wants; the map contains the ticket for
  ///   each name
  /// @param isValid whether the lease of the node itself is valid
  public NamedLeases(NodeId self, Consumer<Map<String, Long>> wishes, BooleanSupplier isValid) {
    this.self = self;
    this.wishes = wishes;
    this.isValid = isValid;
  }

  /// A lease that a thread wants or has.
  private final class Wish implements Lease {
    final String name;
    final long ticket;

    /// A leader can start again with a higher token. The holder of a lock cannot.
    final boolean isLeader;

    long token;

    /// Whether the lease was given back or lost.
    boolean over;

    boolean lost;

    /// The thread to interrupt if the lease is lost.
    @Nullable Thread worker;

    /// Keeps the actor that has taken the lock from being evicted.
    volatile Cancellable holder = () -> {};

    Wish(String name, long ticket, boolean isLeader) {
      this.name = name;
      this.ticket = ticket;
      this.isLeader = isLeader;
    }

    boolean isGrantedBy(LeaseGrant grant) {
      return grant.holder().equals(self) && grant.ticket() == ticket;
    }

    /// A merge of two clusters raises the token of a grant. That restarts a leader, while a lock
    /// keeps its lease and its token: nothing would tell its thread to leave the guarded code. As at a
    /// leave, the task keeps its lease until it has ended, so that no other leader runs beside it.
    void followToken(LeaseGrant grant) {
      if (isLeader && token > 0 && token != grant.token() && !lost) {
        lost = true;
        if (worker == null) {
          end(this);
        } else {
          worker.interrupt();
        }
      }
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public long token() {
      return token;
    }

    @Override
    public boolean isHeld() {
      synchronized (NamedLeases.this) {
        // A leaving node keeps the lease of a leader, but the task has to notice that it must end.
        boolean mustEnd = lost || (resigned && worker != null);
        return token > 0 && !over && !mustEnd && isValid.getAsBoolean();
      }
    }

    @Override
    public void close() {
      end(this);
    }

    @Override
    public String toString() {
      return "lease " + name + " with the token " + token;
    }
  }

  /// Waits for a lease. {@return the lease; empty if this node has not got it in time}
  public Optional<Lease> lock(String name, Duration timeout) throws InterruptedException {
    Wish wish = await(checked(name), TimeUnit.NANOSECONDS.convert(timeout), null);
    if (wish != null) {
      wish.holder = Gateway.holdsLock(wish::close);
    }
    return Optional.ofNullable(wish);
  }

  private static String checked(String name) {
    if (name.isEmpty() || name.length() > LONGEST_NAME) {
      throw new IllegalArgumentException(
          "The name of a lease has 1 to "
              + LONGEST_NAME
              + " characters; this one has "
              + name.length());
    }
    return name;
  }

  /// @param worker the thread to interrupt if the lease is lost later
  private @Nullable Wish await(String name, long nanos, @Nullable Thread worker)
      throws InterruptedException {
    long end = System.nanoTime() + nanos;
    for (long left = nanos; ; left = end - System.nanoTime()) {
      Wish wish = begin(name, worker != null);
      boolean has = false;
      try {
        if (left <= 0 || !changed.await(() -> isDecided(wish), left)) {
          return null;
        }
        has = tryTake(wish, worker);
        if (has) {
          return wish;
        }
      } finally {
        if (!has) {
          end(wish);
        }
      }
    }
  }

  private synchronized boolean isDecided(Wish wish) {
    requireOpen();
    return wish.over || wish.token > 0;
  }

  /// {@return false if the lease was lost before its thread woke up}
  private synchronized boolean tryTake(Wish wish, @Nullable Thread worker) {
    wish.worker = worker;
    return !wish.over;
  }

  private synchronized Wish begin(String name, boolean isLeader) {
    requireOpen();
    Wish wish = new Wish(name, ++tickets, isLeader);
    all.computeIfAbsent(name, _ -> new ArrayDeque<>()).add(wish);
    tell();
    return wish;
  }

  private void requireOpen() {
    if (closed != null) {
      throw new SystemClosedException(closed);
    }
  }

  private synchronized void end(Wish wish) {
    wish.over = true;
    wish.holder.cancel();
    Deque<Wish> others = all.get(wish.name);
    if (others != null && others.remove(wish)) {
      if (others.isEmpty()) {
        all.remove(wish.name);
      }
      tell();
    }
    changed.signalAll();
  }

  /// Tells the cluster the first wish for each name.
  private void tell() {
    Map<String, Long> first = new HashMap<>();
    all.forEach((name, waiting) -> first.put(name, waiting.element().ticket));
    wishes.accept(first);
  }

  // --- leaders

  /// Makes this node a candidate for a lease.
  ///
  /// @param task runs while this node has the lease
  /// @return the candidature; cancelling it also interrupts the task
  public synchronized Cancellable lead(String name, LeaderTask task) {
    String lease = checked(name);
    Objects.requireNonNull(task, "task");
    requireOpen();
    Thread candidate =
        Thread.ofVirtual()
            .name("talma-lead-" + name)
            .unstarted(() -> {
              try {
                leadAgain(lease, task);
              } catch (InterruptedException | SystemClosedException over) {
                // cancelled, or the node is closed
              } finally {
                cancel(Thread.currentThread());
              }
            });
    candidates.add(candidate);
    candidate.start();
    return Cancellable.endingWithRun(() -> cancel(candidate));
  }

  private synchronized void cancel(Thread candidate) {
    candidates.remove(candidate);
    candidate.interrupt();
  }

  /// Waits for a lease, and then runs a task. Does so again if the lease is lost or the task fails.
  private void leadAgain(String name, LeaderTask task) throws InterruptedException {
    Thread thread = Thread.currentThread();
    int failures = 0; // in a row
    while (true) {
      Wish wish = Objects.requireNonNull(await(name, Long.MAX_VALUE, thread));
      long start = System.nanoTime();
      Throwable failure = null;
      try {
        if (beginTask(thread)) {
          task.run(wish);
        }
      } catch (Exception | Error e) {
        failure = e;
      }
      synchronized (this) {
        // the task may notice the end of the lease before `follow` is called
        boolean lost = wish.lost || !isValid.getAsBoolean();
        wish.worker = null;
        leaders.remove(thread);
        end(wish);
        boolean _ = Thread.interrupted(); // the interrupt was for the task
        if (!isCandidate(thread) || (failure == null && !lost)) {
          return;
        }
        failure = lost ? null : failure;
      }
      if (failure != null) { // wait as actors do before a restart
        LOG.error(
            "The task of the leader \"{}\" has failed. It runs again", PlainText.of(name), failure);
        boolean isLong = System.nanoTime() - start >= BACKOFF.forgetAfter().toNanos();
        failures = isLong ? 0 : failures;
        Thread.sleep(BACKOFF.delay(failures++, ThreadLocalRandom.current()));
      }
    }
  }

  private synchronized boolean isCandidate(Thread thread) {
    return !resigned && candidates.contains(thread);
  }

  /// {@return false if the candidature has ended while the thread got its lease}
  private synchronized boolean beginTask(Thread thread) {
    return isCandidate(thread) && leaders.add(thread);
  }

  // --- events

  /// Called when this node follows another view, and when the lease of this node begins or ends.
  ///
  /// @param grants the named leases of all nodes; empty if the lease of this node itself is not
  ///   valid. In that case, this node loses all its named leases
  public synchronized void follow(Map<String, LeaseGrant> grants) {
    for (Deque<Wish> waiting : List.copyOf(all.values())) {
      Wish first = waiting.element();
      LeaseGrant grant = grants.get(first.name);
      if (grant != null && first.isGrantedBy(grant)) {
        if (first.token == 0 && isValid.getAsBoolean()) {
          first.token = grant.token();
          changed.signalAll();
        }
        first.followToken(grant);
      } else if (first.token > 0) {
        first.lost = true;
        end(first);
        if (first.worker != null) {
          first.worker.interrupt();
        }
      }
    }
  }

  /// Called when this node is about to leave. Tells the tasks of leaders to end now, while this
  /// node can still send their last messages. A task keeps its lease until it has ended. If a task
  /// closes its own node, its thread is not interrupted, because that thread has to wait for the
  /// leave.
  public synchronized void resign() {
    resigned = true;
    candidates.remove(Thread.currentThread());
    List.copyOf(candidates).forEach(this::cancel);
  }

  /// Returns whether the task of a leader still runs, on another thread than the calling one.
  public synchronized boolean hasLeaders() {
    return leaders.stream().anyMatch(thread -> thread != Thread.currentThread());
  }

  /// Called when this node is closed.
  public synchronized void close(String why) {
    closed = why;
    follow(Map.of());
    changed.signalAll();
  }
}
