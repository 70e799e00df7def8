package dev.talma.plumbing;

import dev.talma.ExitReason;
import dev.talma.spi.PlainText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Makes strings for logs and exceptions safely. The `toString` of a user's object may throw or
/// return a long string.
public final class SafeToString {
  /// The longest text of one object. The text of an exception contains the text of its cause. If
  /// many actors ask each other in a chain and the last actor crashes, each exception in the chain
  /// is the cause of the next. Without a limit, the texts would become longer and longer.
  private static final int MAX_LENGTH = 1_000;

  private static final Pattern RUNTIME =
      Pattern.compile("(java|jdk|sun|dev\\.talma\\.internal)\\.");
  private static final long HALF_A_MILLI = 500_000;

  private SafeToString() {}

  /// {@return the text of an object on one line, cut after about 1,000 characters; its class name
  /// if `toString` fails}
  public static String of(Object said) {
    try {
      return PlainText.of(cut(String.valueOf(said), MAX_LENGTH));
    } catch (Throwable itself) { // a log line must not fail because of a `toString`
      return said.getClass().getName() + " (its toString failed)";
    }
  }

  /// {@return the duration as text: `200 ms`, `1.5 s`, `2 h 5 min`} The duration is rounded to
  /// whole milliseconds, but to at least one.
  public static String of(Duration said) {
    long seconds = said.toSeconds();
    if (seconds == Long.MIN_VALUE || seconds == Long.MAX_VALUE) { // the arithmetic would overflow
      return seconds + " s";
    }
    if (said.isNegative()) {
      return "-" + of(said.negated());
    }
    Duration rounded = said.plusNanos(HALF_A_MILLI).truncatedTo(ChronoUnit.MILLIS);
    if (!said.isZero() && rounded.compareTo(Duration.ofSeconds(1)) < 0) {
      return Math.max(1, rounded.toMillis()) + " ms";
    }
    String iso = rounded.toString(); // such as PT2H5M
    return iso.substring(2).replace("H", " h ").replace("M", " min ").replace("S", " s").strip();
  }

  /// {@return a string itself if it has at most `length` characters; otherwise its first `length`
  /// characters and `…`}
  public static String cut(String text, int length) {
    return text.length() <= length ? text : text.substring(0, length) + "…";
  }

  /// {@return the innermost line of users' code in a stack, such as `, at
  /// shop.Cart.pay(Cart.java:42)`; empty if there is none}
  public static String placeIn(StackTraceElement[] stack) {
    return Stream.of(stack)
        .filter(line -> !RUNTIME.matcher(line.getClassName()).lookingAt())
        .findFirst()
        .map(line -> ", at " + line)
        .orElse("");
  }

  /// {@return why an actor ended, in words}
  public static String why(ExitReason reason) {
    return switch (reason) {
      case ExitReason.Normal() -> "its function returned by itself";
      case ExitReason.Shutdown(var detail) ->
          detail.map(said -> "it was asked to stop: " + of(said)).orElse("it was asked to stop");
      case ExitReason.Killed() -> "it was killed";
      case ExitReason.Crashed(Throwable cause) -> of(cause);
      case ExitReason.NoProcess() -> "there was no such actor";
      case ExitReason.NoConnection() -> "its node was lost";
    };
  }
}
