package dev.talma.internal.support;

import dev.talma.AskTimeoutException;
import java.util.Optional;
import java.util.function.Predicate;

/// Finds timeouts among the causes of an exception.
public final class TimeoutCauseFinder {
  /// Causes can form a circle.
  private static final int MOST_CAUSES = 16;

  private TimeoutCauseFinder() {}

  private static Optional<Throwable> find(Throwable thrown, Predicate<Throwable> isWanted) {
    try {
      Throwable each = thrown;
      for (int i = 0; each != null && i < MOST_CAUSES; i++, each = each.getCause()) {
        if (isWanted.test(each)) {
          return Optional.of(each);
        }
      }
    } catch (Throwable _) {
      // getCause is code of the program
    }
    return Optional.empty();
  }

  public static Optional<AskTimeoutException> ofAsk(Throwable thrown) {
    return find(thrown, AskTimeoutException.class::isInstance).map(AskTimeoutException.class::cast);
  }

  /// See [AskTimeoutException#isOverload()].
  public static boolean isOverload(Throwable thrown) {
    return ofAsk(thrown).filter(AskTimeoutException::isOverload).isPresent();
  }
}
