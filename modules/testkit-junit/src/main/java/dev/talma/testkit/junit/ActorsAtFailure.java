package dev.talma.testkit.junit;

import dev.talma.testkit.TestSystem;
import java.io.Serial;

/// An exception whose message shows the state of all actors when a test failed. The extension adds
/// this exception to the failure of the test as a suppressed exception, because every tool shows
/// suppressed exceptions.
final class ActorsAtFailure extends RuntimeException {
  @Serial private static final long serialVersionUID = 1L;

  ActorsAtFailure(TestSystem system) {
    super(text(system), null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
  }

  private static String text(TestSystem system) {
    String crashes = system.crashes().all().isEmpty() ? "" : "\n  " + system.crashes();
    return "when the test failed,\n" + system.tree() + crashes;
  }
}
