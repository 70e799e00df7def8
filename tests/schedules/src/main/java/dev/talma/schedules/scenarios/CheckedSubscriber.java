package dev.talma.schedules.scenarios;

import static dev.talma.schedules.scenarios.Checks.check;
import static dev.talma.schedules.scenarios.Checks.log;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// Records a stream, and checks that its publisher obeys the rules of Reactive Streams (ST-7).
final class CheckedSubscriber implements Flow.Subscriber<Integer> {
  static final String COMPLETE = "complete";

  final Queue<Integer> events = log();

  /// Holds [#COMPLETE], or the exception that has ended the stream.
  final Queue<Object> ends = log();

  private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
  private final AtomicInteger runningSignals = new AtomicInteger();
  private final AtomicLong demand = new AtomicLong();

  void request(long count) {
    demand.addAndGet(count);
    subscription.join().request(count);
  }

  void cancel() {
    subscription.join().cancel();
  }

  @Override
  public void onSubscribe(Flow.Subscription given) {
    signal(() -> subscription.complete(given));
  }

  @Override
  public void onNext(Integer event) {
    check(demand.decrementAndGet() >= 0, "an event has come without demand");
    signal(() -> events.add(event));
  }

  @Override
  public void onError(Throwable cause) {
    signal(() -> ends.add(cause));
  }

  @Override
  public void onComplete() {
    signal(() -> ends.add(COMPLETE));
  }

  private void signal(Runnable action) {
    check(runningSignals.incrementAndGet() == 1, "two signals overlap");
    check(ends.isEmpty(), "a signal has come after the end");
    action.run();
    runningSignals.decrementAndGet();
  }
}
