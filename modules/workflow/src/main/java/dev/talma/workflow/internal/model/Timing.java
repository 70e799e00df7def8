package dev.talma.workflow.internal.model;

import dev.talma.codec.KnownAs;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// When an entry of the journal has happened.
///
/// @param begin the first attempt, or the begin of the wait, in milliseconds since 1970
/// @param millis the time until the result, with the pauses between attempts
/// @param attempts 0 for an entry that is no step, but see [Entry#pivot]. Also 0 for an undo whose
///   attempts are not [known][Pending#knownAttempts()]
@KnownAs("dev.talma.workflow.Timing")
public record Timing(long begin, long millis, int attempts) {
  static final char SEPARATOR = 0x1f;
  private static final Pattern SUFFIX =
      Pattern.compile(SEPARATOR + "(-?\\d{1,18}) (\\d{1,18}) (\\d{1,9})\\z");

  public static Timing of(Instant begin, Instant end, int attempts) {
    return new Timing(
        begin.toEpochMilli(), Math.max(0, end.toEpochMilli() - begin.toEpochMilli()), attempts);
  }

  /// {@return the times at the end of a tag; empty for an entry of format 2}
  static Optional<Timing> in(String tag) {
    Matcher times = SUFFIX.matcher(tag);
    return times.find()
        ? Optional.of(
            new Timing(
                Long.parseLong(times.group(1)),
                Long.parseLong(times.group(2)),
                Integer.parseInt(times.group(3))))
        : Optional.empty();
  }

  String suffix() {
    return SEPARATOR + (begin + " " + millis + " " + attempts);
  }
}
