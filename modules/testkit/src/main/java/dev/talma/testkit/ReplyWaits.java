package dev.talma.testkit;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Cancellable;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// Keeps track of the threads that wait for a reply under virtual time.
///
/// While a test waits for a reply, it usually cannot move the virtual clock. If no reply came, the
/// test would wait for ever, because the timeout of its ask runs on this clock. To prevent this,
/// the wait of a test's thread ends after the patience of the test, in real time. The wait ends in
/// this way only if the clock has not moved during the wait and all actors are idle. An actor that
/// itself waits for a reply counts as idle.
final class ReplyWaits {
  private static final String WHY =
      "virtual time stands still, so the timeout of the ask never passes, and all actors wait."
          + " To let time pass during an ask, use askAsync, and then move the clock with advance";

  private final VirtualTime time;
  private final List<TestContext> tests = new CopyOnWriteArrayList<>();
  private final Map<Thread, ActorRef<?>> actors = new ConcurrentHashMap<>();

  ReplyWaits(VirtualTime time) {
    this.time = time;
  }

  /// Registers a test. For an ask to an actor of the test's system, this class then uses the
  /// patience and the gates of the test.
  void add(TestContext test) {
    tests.add(test);
  }

  void remove(TestContext test) {
    tests.remove(test);
  }

  /// Called by a thread that begins to wait for a reply.
  ///
  /// @return an object that the caller must cancel when the wait has ended
  Cancellable begin(ActorSystem system, Optional<ActorRef<?>> asker, Consumer<String> endWait) {
    if (asker.isPresent()) {
      Thread waiting = Thread.currentThread();
      actors.put(waiting, asker.get());
      return () -> actors.remove(waiting);
    }
    TestContext test =
        tests.stream()
            .filter(known -> known.system() == system)
            .findFirst()
            .orElseGet(() -> new TestContext(system, WaitDeadline.DEFAULT));
    Watch watch = new Watch(test, endWait);
    watch.start();
    return watch;
  }

  private boolean allWait(TestContext test) {
    return areAsleep(actors) && test.isIdle(actors.values()) && areAsleep(actors);
  }

  /// {@return whether all these actors still wait for their replies} The thread of an actor that
  /// has got its reply is runnable.
  private static boolean areAsleep(Map<Thread, ActorRef<?>> actors) {
    return actors.keySet().stream()
        .noneMatch(waiting -> waiting.getState() == Thread.State.RUNNABLE);
  }

  /// Watches one thread that waits for a reply and does not belong to an actor.
  private final class Watch implements Cancellable {
    private final TestContext test;
    private final Consumer<String> endWait;
    private volatile boolean over;
    private volatile Cancellable alarm = () -> {};

    Watch(TestContext test, Consumer<String> endWait) {
      this.test = test;
      this.endWait = endWait;
    }

    void start() {
      Duration now = time.elapsed();
      alarm = TimeSource.system().schedule(test.patience(), () -> check(now));
      if (over) {
        alarm.cancel();
      }
    }

    private void check(Duration before) {
      if (over) {
        return;
      }
      if (!time.isMoving() && allWait(test) && time.elapsed().equals(before)) {
        endWait.accept(WHY);
      } else {
        start();
      }
    }

    @Override
    public void cancel() {
      over = true;
      alarm.cancel();
    }
  }
}
