package dev.talma.testkit;

import dev.talma.plumbing.Causes;
import java.io.Serial;

/// An exception that a test throws on purpose, to make an actor crash. The test need not expect
/// this crash: [TestSystem] ignores crashes that have a `ScriptedCrash` in their chain of causes.
/// The exception has no stack trace.
///
/// {@snippet :
/// case Counter.Break _ -> throw new ScriptedCrash("told to");
/// }
///
/// @see CrashScript
public final class ScriptedCrash extends RuntimeException {
  @Serial private static final long serialVersionUID = 1L;

  /// Creates the exception.
  ///
  /// @param message appears in logs, exit reasons, and failures of asks
  public ScriptedCrash(String message) {
    super(message, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
  }

  /// {@return whether an exception is a `ScriptedCrash`, or has a `ScriptedCrash` in its chain of
  /// causes}
  ///
  /// @param crash the exception
  public static boolean isBehind(Throwable crash) {
    return Causes.of(crash).anyMatch(ScriptedCrash.class::isInstance);
  }
}
