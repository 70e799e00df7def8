package dev.talma.schedules.scenarios;

import dev.talma.schedules.control.Schedule;
import java.time.Duration;

/// What the seed decides in a scenario. The report of a failure lists the choices.
final class Choices {
  /// A timeout that no correct schedule reaches.
  static final Duration LONG = Duration.ofSeconds(5);

  static final Duration MILLISECOND = Duration.ofMillis(1);

  private Choices() {}

  /// {@return one of the options} Repeat an option to give it more weight.
  @SafeVarargs
  static <T> T choose(T... options) {
    T chosen = options[Schedule.pick(options.length)];
    Schedule.note(String.valueOf(chosen));
    return chosen;
  }

  /// {@return true for half of the seeds}
  static boolean maybe(String variant) {
    boolean chosen = Schedule.pick(2) == 0;
    Schedule.note(chosen ? variant : "not " + variant);
    return chosen;
  }

  /// {@return a time between 128 ns and half a millisecond, which ends in the middle of a race}
  static Duration moment() {
    return Duration.ofNanos(1L << (7 + Schedule.pick(13)));
  }

  static Duration momentOrLong() {
    return maybe("short time") ? moment() : LONG;
  }

  /// Sleeps for a moment in half of the calls.
  static void jitter() throws InterruptedException {
    if (Schedule.pick(2) == 0) {
      Thread.sleep(moment());
    }
  }

  /// Lets the race meet either idle actors, or actors that are still starting.
  static void maybeAwaitQuiet() {
    if (maybe("quiet first")) {
      Schedule.awaitQuiet();
    }
  }
}
