package dev.talma.otp;

import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.Held;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.Optional;

/// A message that a server has taken from its mailbox and handles later. When the mailbox delivers
/// the message a second time, the server recognises it by this object.
///
/// The server also compares deadlines, because two asks may have the same request object, such as
/// an enum constant.
record PostponedMessage(Held<?> held, Deadline deadline) {

  /// Keeps the current message, to handle it later.
  static PostponedMessage take(BehaviourContext<?> ctx) {
    Deadline deadline = Deadline.inHand(ctx);
    return new PostponedMessage(ctx.hold(), deadline);
  }

  /// {@return whether the current message of the server is the kept message}
  boolean isInHand(Object message, BehaviourContext<?> ctx) {
    return held.message() == message && deadline.mayBe(Deadline.inHand(ctx));
  }

  /// The time until which the asker waits. The exact time is unknown, but lies between `earliest`
  /// and `latest`, in nanoseconds of the time source. Both values are 0 if there is no asker.
  private record Deadline(long earliest, long latest) {

    static Deadline inHand(BehaviourContext<?> ctx) {
      TimeSource time = ctx.system().settings().timeSource();
      long before = time.nanoTime();
      Optional<Duration> left = ctx.timeLeft();
      if (left.isEmpty()) {
        return new Deadline(0, 0);
      }
      long nanos = Start.nanos(left.get());
      return new Deadline(before + nanos, time.nanoTime() + nanos);
    }

    boolean mayBe(Deadline other) {
      return earliest - other.latest <= 0 && other.earliest - latest <= 0;
    }
  }
}
