package dev.talma.internal;

import dev.talma.Context;

/// Tells the follower of a stream what its mailbox has dropped, and what still waits there. The
/// mailbox drops its oldest events, so a gap always lies directly before an event that is handled.
///
/// *Threading*: only the follower, while it handles an event.
public final class StreamGapTracker {
  private StreamGapTracker() {}

  /// {@return how many events were dropped between the previous event and the current one}
  public static long gap(Context<?> ctx) {
    return ActorRuntime.of(ctx).inbox.bounded().gapBeforeCurrent();
  }

  /// {@return how many events waited when the current event was taken, including that event}
  public static int backlog(Context<?> ctx) {
    return ActorRuntime.of(ctx).inbox.bounded().backlogAtCurrent();
  }
}
