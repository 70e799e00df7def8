package dev.talma.internal.dispatch;

import java.util.stream.Stream;

/// Shows a test whether actors are ready to run.
public final class DispatcherActivity {
  private DispatcherActivity() {}

  /// The result is false while an actor waits behind a blocked worker, although no thread runs then.
  public static boolean isIdle() {
    return !Dispatcher.SHARED.hasQueuedWork()
        && Stream.of(Dispatcher.SHARED.slots).allMatch(slot -> slot.owner.get() == null);
  }
}
