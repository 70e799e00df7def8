package dev.talma.testkit;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// A point in an actor's code at which a test can hold the actor. With a gate, a test can create
/// situations that are otherwise rare: a message that arrives while the actor handles another
/// message, a kill in the middle of work, or a full mailbox.
///
/// {@snippet :
/// Gate gate = system.gate("working");
/// ActorRef<String> worker = system.spawn("worker", (mailbox, ctx) -> {
///   for (var job : mailbox) {
///     gate.pass();
///     done.send(job);
///   }
/// });
/// worker.send("one");
/// gate.awaitArrival(); // the worker is in the middle of the job now
/// worker.stop(); // and is asked to stop
/// gate.open();
/// }
///
/// An actor that calls [#pass()] waits until the test opens the gate. A new gate is closed. The
/// waiting actors pass in the order of their arrival.
///
/// *Threading*: any thread may call every method. After [#awaitArrival()], the test sees all
/// changes that the waiting caller made before [#pass()]. After [#pass()], the caller sees all
/// changes that the test made before it let the caller pass.
///
/// *Defaults*: when the test waits for callers, as in [#awaitArrival()], it waits at most 3 s. For
/// a gate of [TestSystem#gate(String)], this limit is the [patience][TestSettings#withPatience] of
/// the system. A caller of [#pass()] waits at most ten times this limit, and then gets an
/// [IllegalStateException]. An actor that does not catch this exception crashes. A gate of
/// [TestSystem#gate(String)] opens by itself when the system closes. Actors that wait at such a
/// gate count as idle for [TestSystem#settle].
public final class Gate {
  private static final int PATIENCE_FACTOR = 10;

  private final String name;
  private final Duration patience;
  private final Function<String, ExpectationError> failure;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /// The callers that wait in [#pass()], in the order of their arrival. `lock` guards this field
  /// and the fields below.
  private final Deque<WaitingCaller> callers = new ArrayDeque<>();

  private boolean open;
  private int permits;
  private long passed;

  private static final class WaitingCaller {
    private boolean released;
  }

  /// @param failure makes the error from its text
  Gate(String name, Duration patience, Function<String, ExpectationError> failure) {
    this.name = name;
    this.patience = WaitDeadline.check(patience);
    this.failure = failure;
  }

  /// {@return a closed gate}
  ///
  /// @param name appears in error messages
  public static Gate closed(String name) {
    return closed(name, WaitDeadline.DEFAULT);
  }

  /// {@return a closed gate}
  ///
  /// @param name appears in error messages
  /// @param patience how long the test waits at most; callers of [#pass()] wait ten times as long
  public static Gate closed(String name, Duration patience) {
    return new Gate(name, patience, ExpectationError::new);
  }

  // --- for the actor

  /// Waits until the test lets the caller pass.
  ///
  /// @throws InterruptedException if the caller is interrupted while it waits, for example because
  ///   the test kills the actor
  /// @throws IllegalStateException if the caller has waited ten times as long as the patience of
  ///   this gate
  public void pass() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      if (!open && permits == 0) {
        queueUp();
      } else if (!open) {
        permits--;
      }
      passed++;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  private void queueUp() throws InterruptedException {
    WaitingCaller caller = new WaitingCaller();
    callers.add(caller);
    changed.signalAll();
    WaitDeadline deadline = WaitDeadline.atMost(patience.multipliedBy(PATIENCE_FACTOR));
    try {
      while (!caller.released) {
        if (deadline.isOver()) {
          callers.remove(caller);
          throw new IllegalStateException(
              "The gate \""
                  + name
                  + "\" was not opened for "
                  + deadline.limit()
                  + WaitDeadline.ADVICE);
        }
        changed.awaitNanos(deadline.nanosLeft());
      }
    } catch (InterruptedException e) {
      if (caller.released) {
        letPass(1); // the next caller gets the permit of this caller
      } else {
        callers.remove(caller);
      }
      throw e;
    }
  }

  // --- for the test

  /// Waits until an actor or another thread waits at the gate.
  ///
  /// @throws ExpectationError if no caller arrives in time, or the test's thread is interrupted
  public void awaitArrival() {
    awaitArrivals(1);
  }

  /// Waits until at least the given number of callers wait at the gate at the same time.
  ///
  /// @param count the number of callers
  /// @throws ExpectationError if fewer callers arrive in time, or the test's thread is interrupted
  public void awaitArrivals(int count) {
    await(() -> callers.size() >= count, callers(count) + " to wait at");
  }

  /// Waits until at least the given number of callers have passed since the creation of the gate.
  ///
  /// @param count the number of callers
  /// @throws ExpectationError if fewer callers pass in time, or the test's thread is interrupted
  public void awaitPassed(long count) {
    await(() -> passed >= count, callers(count) + " to pass");
  }

  /// Opens the gate: lets all current and later callers pass.
  public void open() {
    lock.lock();
    try {
      open = true;
      permits = 0;
      letPass(callers.size());
    } finally {
      lock.unlock();
    }
  }

  /// Closes the gate again for later callers. If [#letPass(int)] has allowed more callers to pass
  /// than have arrived, the unused permits are lost.
  public void shut() {
    lock.lock();
    try {
      open = false;
      permits = 0;
    } finally {
      lock.unlock();
    }
  }

  /// Lets one caller pass: the caller that has waited longest or, if no caller waits, the next
  /// caller that arrives.
  public void letOnePass() {
    letPass(1);
  }

  /// Lets several callers pass: first the callers that have waited longest, and then the next
  /// callers that arrive.
  ///
  /// @param count the number of callers
  public void letPass(int count) {
    lock.lock();
    try {
      for (int i = 0; i < count; i++) {
        WaitingCaller first = callers.poll();
        if (first != null) {
          first.released = true;
        } else if (!open) {
          permits++;
        }
      }
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /// {@return the number of callers that wait at the gate}
  public int waiting() {
    lock.lock();
    try {
      return callers.size();
    } finally {
      lock.unlock();
    }
  }

  /// {@return the number of callers that have passed}
  public long passed() {
    lock.lock();
    try {
      return passed;
    } finally {
      lock.unlock();
    }
  }

  /// {@return the name, and the numbers of waiting and passed callers}
  @Override
  public String toString() {
    lock.lock();
    try {
      return "gate \"%s\" (%s, %d waiting, %d passed)"
          .formatted(name, open ? "open" : "closed", callers.size(), passed);
    } finally {
      lock.unlock();
    }
  }

  private static String callers(long count) {
    return count == 1 ? "a caller" : count + " callers";
  }

  private void await(BooleanSupplier condition, String forWhat) {
    WaitDeadline deadline = WaitDeadline.atMost(patience);
    lock.lock();
    try {
      while (!condition.getAsBoolean()) {
        if (deadline.isOver()) {
          throw failure.apply(
              "Timed out after %s waiting for %s the %s".formatted(deadline.soFar(), forWhat, this)
                  + WaitDeadline.ADVICE);
        }
        changed.awaitNanos(deadline.nanosLeft());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ExpectationError(
          "Interrupted while waiting for %s the %s".formatted(forWhat, this), e);
    } finally {
      lock.unlock();
    }
  }
}
