package dev.talma.schedules.scenarios;

import dev.talma.ActorRef;
import dev.talma.schedules.control.Schedule;
import dev.talma.schedules.scenarios.Msg.Num;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/// The assertions and waits of scenarios. A failed check does not throw, so it also works in actors.
final class Checks {
  private static final long MAX_PAUSE_MILLIS = 200;
  private static final int MAX_POLLS = 500;

  private Checks() {}

  static void check(boolean holds, String violation, Object... facts) {
    if (!holds) {
      String details = facts.length == 0 ? "" : " " + Arrays.toString(facts);
      Schedule.fail(violation + details, new AssertionError(violation));
    }
  }

  /// Checks that the messages of each sender have come at most once and in order (M-1).
  ///
  /// @param isLossless whether only the last messages of a sender may be missing
  static void checkOrder(Collection<Num> seen, boolean isLossless) {
    Map<Integer, Integer> last = new HashMap<>();
    for (Num each : seen) {
      int before = last.getOrDefault(each.sender(), -1);
      check(each.n() > before, "a message has come out of order, or twice", seen);
      check(!isLossless || each.n() == before + 1, "the messages of a sender have a gap", seen);
      last.put(each.sender(), each.n());
    }
  }

  static void checkNoneAlive(Collection<? extends ActorRef<?>> actors, String violation) {
    check(actors.stream().noneMatch(ActorRef::isAlive), violation, actors);
  }

  /// Polls on the virtual clock. If the condition never holds, the scheduler reports a hang.
  static void await(BooleanSupplier condition) throws InterruptedException {
    Schedule.awaitQuiet();
    for (int polls = 0; !condition.getAsBoolean(); polls++) {
      if (polls == MAX_POLLS) {
        throw new AssertionError("the awaited condition has never held");
      }
      Thread.sleep(Math.min(1L << Math.min(polls, 10), MAX_PAUSE_MILLIS));
      Schedule.awaitQuiet();
    }
  }

  static void awaitEnd(ActorRef<?> actor) throws InterruptedException {
    check(actor.awaitTermination(Duration.ofSeconds(30)), "an actor has not ended", actor);
  }

  /// Lets short timers and back-offs run, before a check that something has not happened.
  static void settle() throws InterruptedException {
    for (int i = 0; i < 4; i++) {
      Thread.sleep(3);
      Schedule.awaitQuiet();
    }
  }

  /// {@return a thread-safe list for what a scenario observes}
  static <T> Queue<T> log() {
    return new ConcurrentLinkedQueue<>();
  }
}
