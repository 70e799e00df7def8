package dev.talma.internal.durable.io;

import dev.talma.plumbing.Causes;
import dev.talma.plumbing.SafeToString;
import java.util.stream.Stream;

/// Writes exceptions as a store keeps them.
public final class StoredExceptionFormat {
  private static final int LONGEST_ERROR = 4_000;
  private static final int MOST_CAUSES = 10;
  private static final int MOST_FRAMES = 25;

  private StoredExceptionFormat() {}

  /// {@return an exception and its causes as text, with a limit} Never throws an exception, even if
  /// the methods of the exception do.
  public static String text(Throwable thrown) {
    StringBuilder text = new StringBuilder();
    try {
      Throwable each = thrown;
      for (int i = 0; each != null && i < MOST_CAUSES; i++, each = Causes.next(each)) {
        text.append(i == 0 ? "" : "; caused by ").append(each);
      }
    } catch (RuntimeException | StackOverflowError unprintable) {
      text.append(thrown.getClass().getName());
    }
    return SafeToString.cut(text.toString(), LONGEST_ERROR);
  }

  /// {@return the [#text] and the first frames of each cause} See `StoredFailure.trace()`.
  public static String withTrace(Throwable thrown) {
    try {
      StringBuilder all = new StringBuilder(text(thrown));
      Throwable each = thrown;
      for (int i = 0; each != null && i < MOST_CAUSES; i++, each = Causes.next(each)) {
        all.append(i == 0 ? "\nStack trace: " : "\nCaused by: ").append(each.getClass().getName());
        Stream.of(each.getStackTrace())
            .limit(MOST_FRAMES)
            .forEach(frame -> all.append("\n\tat ").append(frame));
      }
      return all.toString();
    } catch (RuntimeException | StackOverflowError unprintable) {
      return text(thrown);
    }
  }
}
