package dev.talma.internal;

import java.util.concurrent.locks.LockSupport;

/// Ends a killed loop that catches each exception and calls its mailbox again. Such a loop would keep
/// a core busy until the JVM ends.
///
/// An `Error` passes `catch (Exception e)`, and runs the `finally` blocks. A loop that catches the
/// `Error`, too, at least leaves the core to other actors.
final class KilledLoopGuard {
  /// A clean-up may well call the mailbox once for each of its 300 devices, and catch each exception.
  private static final int MAX_EXCEPTIONS = 1_000;

  private static final long PAUSE_NANOS = 1_000_000_000;

  private KilledLoopGuard() {}

  /// {@return the count after one more call} The count stops growing when it has no further effect.
  static short oneMore(short count) {
    return (short) Math.min(count + 1, MAX_EXCEPTIONS + 2);
  }

  /// Throws an `Error` if the actor has called its mailbox too often since its kill.
  ///
  /// @param count the calls since the kill, including the current one
  static void check(ActorCell<?> cell, short count) {
    if (count <= MAX_EXCEPTIONS) {
      return;
    }
    if (count > MAX_EXCEPTIONS + 1) {
      pause();
    }
    throw new Error(
        cell
            + " was killed, and keeps calling its mailbox. Let its catch block call ctx.resume(e),"
            + " which rethrows the ActorStoppingException");
  }

  private static void pause() {
    long end = System.nanoTime() + PAUSE_NANOS;
    for (long left = PAUSE_NANOS; left > 0; left = end - System.nanoTime()) {
      boolean _ = Thread.interrupted(); // otherwise the park would return at once
      LockSupport.parkNanos(left);
    }
  }
}
