package dev.talma.internal.support;

import dev.talma.AskTimeoutException;
import dev.talma.plumbing.Causes;
import java.util.Optional;

/// Finds timeouts among the causes of an exception.
public final class TimeoutCauseFinder {
  private static final int MOST_CAUSES = 16;

  private TimeoutCauseFinder() {}

  public static Optional<AskTimeoutException> ofAsk(Throwable thrown) {
    return Causes.find(thrown, AskTimeoutException.class, MOST_CAUSES);
  }

  /// See [AskTimeoutException#isOverload()].
  public static boolean isOverload(Throwable thrown) {
    return ofAsk(thrown).filter(AskTimeoutException::isOverload).isPresent();
  }
}
