package dev.talma.benchmarks.cluster;

import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// The work of the client thread, which is the same for all frameworks.
final class Load {
  /// The greatest number of messages that are sent but not yet handled. This number is high enough
  /// to keep both processes busy, and too low to fill a mailbox.
  private static final int WINDOW = 20_000;

  private static final int OUTSTANDING = 64;
  private static final long PAUSE_NANOS = 10_000;
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(20);

  private final Client client;
  private long sent;
  private long asked;

  Load(Client client) {
    this.client = client;
  }

  /// Sends messages for the given time, and waits until the actor has handled all messages.
  /// {@return nanoseconds per handled message}
  double messagesFor(long nanos) {
    long begin = System.nanoTime();
    return messagesWhile(() -> System.nanoTime() - begin < nanos);
  }

  /// Sends the given number of messages, and waits until the actor has handled all messages.
  /// {@return nanoseconds per handled message}
  double messages(long count) {
    long last = sent + count;
    return messagesWhile(() -> sent < last);
  }

  private double messagesWhile(BooleanSupplier more) {
    long first = sent;
    long begin = System.nanoTime();
    while (more.getAsBoolean()) {
      for (int i = 0; i < Client.BATCH; i++) {
        client.send(sent++);
      }
      awaitHandled(sent - WINDOW);
    }
    awaitHandled(sent);
    return (double) (System.nanoTime() - begin) / (sent - first);
  }

  private void awaitHandled(long messages) {
    long begin = System.nanoTime();
    while (client.handled() < messages) {
      if (System.nanoTime() - begin > TIMEOUT_NANOS) {
        throw new IllegalStateException(
            "%d messages were sent, but only %d were handled".formatted(sent, client.handled()));
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /// Sends one ask after the other for the given time. {@return the median time until the reply, in
  /// microseconds}
  double asks(long nanos) {
    var times = new long[1_000_000];
    int count = 0;
    long begin = System.nanoTime();
    for (long now = begin; now - begin < nanos && count < times.length; count++) {
      check(client.ask(asked), asked);
      asked++;
      long then = now;
      now = System.nanoTime();
      times[count] = now - then;
    }
    Arrays.sort(times, 0, count);
    return times[count / 2] / 1_000.0;
  }

  /// For the given time, sends asks so that 64 asks are always pending. {@return nanoseconds per
  /// reply}
  double manyAsks(long nanos) throws InterruptedException {
    var room = new Semaphore(OUTSTANDING);
    var failure = new AtomicReference<Throwable>();
    long first = asked;
    long begin = System.nanoTime();
    while (System.nanoTime() - begin < nanos) {
      take(room, 1);
      long number = asked++;
      client
          .askAsync(number)
          .whenComplete((answer, problem) -> {
            if (problem != null) {
              failure.set(problem);
            } else if (answer != number) {
              failure.set(new IllegalStateException("a reply does not match its request"));
            }
            room.release();
          });
    }
    take(room, OUTSTANDING);
    double each = (double) (System.nanoTime() - begin) / (asked - first);
    if (failure.get() != null) {
      throw new IllegalStateException(failure.get());
    }
    return each;
  }

  private static void take(Semaphore room, int permits) throws InterruptedException {
    if (!room.tryAcquire(permits, TIMEOUT_NANOS, TimeUnit.NANOSECONDS)) {
      throw new IllegalStateException("no answers");
    }
  }

  private static void check(long answer, long number) {
    if (answer != number) {
      throw new IllegalStateException("the reply to request " + number + " is " + answer);
    }
  }
}
