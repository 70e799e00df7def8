package dev.talma.internal.dispatch;

import org.jspecify.annotations.Nullable;

/// Finds *busy senders*: handlers that wake another handler, and then continue to work. The
/// receiver would wait for them in [CpuSlot#runNext], although a core may be idle. So the receivers
/// of such a sender go to a queue that all workers read.
///
/// Each actor has a [score][SchedulableActor#busySenderScore()]. Above 0, it is the number of
/// further messages for which the actor counts as a busy sender. Below 0, it counts the wake-ups
/// until the next timed one.
///
/// *Threading*: only the thread of one worker.
class BusySenderDetector {
  /// A sender is busy if its message continues for longer than this after a wake-up. That is about
  /// the time in which a worker wakes on another core.
  static final long LONG_NANOS = 30_000;

  static final int REMEMBERED_MESSAGES = 8;

  /// Reading the clock costs as much as a short message, so most wake-ups are not timed.
  static final int UNTIMED_WAKE_UPS = 30;

  /// The running actor, if its message is being timed.
  private @Nullable SchedulableActor timed;

  private long wokeAt;

  static boolean isBusySender(SchedulableActor sender) {
    return sender.busySenderScore() > 0;
  }

  /// Called when the running actor wakes another one.
  final void onWakeUp(SchedulableActor sender) {
    int score = sender.busySenderScore();
    if (score < 0) {
      sender.busySenderScore(score + 1);
    } else if (timed == null) {
      wokeAt = now();
      timed = sender;
    }
  }

  /// Called at the end of a message, and when the running actor gives its CPU slot away.
  final void endTiming() {
    SchedulableActor sender = timed;
    if (sender != null) {
      timed = null;
      int score = sender.busySenderScore();
      if (now() - wokeAt > LONG_NANOS) {
        sender.busySenderScore(REMEMBERED_MESSAGES);
      } else {
        sender.busySenderScore(score > 0 ? score - 1 : -UNTIMED_WAKE_UPS);
      }
    }
  }

  long now() {
    return System.nanoTime();
  }
}
