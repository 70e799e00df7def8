package dev.talma;

import dev.talma.spi.PlainText;
import java.util.Objects;
import java.util.Optional;

/// Why an actor has ended. Monitors, links and events all show the same reason for one end. The
/// names of the reasons come from Erlang/OTP.
public sealed interface ExitReason {

  /// The actor's function has returned, or the actor has stopped itself with this reason. This
  /// reason does not end linked actors.
  record Normal() implements ExitReason {}

  /// The actor was asked to stop: by its owner, by [ActorRef#stop()], or because the system closed.
  /// This is no error.
  ///
  /// @param detail any value from the caller of `stop`
  record Shutdown(Optional<Object> detail) implements ExitReason {
    /// {@return the reason on one line, so that it is safe in a log}
    @Override
    public String toString() {
      return "Shutdown[detail=" + PlainText.of(String.valueOf(detail)) + "]";
    }
  }

  /// The actor was killed. The clean-up of a killed actor does not run.
  record Killed() implements ExitReason {}

  /// The actor has crashed: its code has thrown an exception.
  ///
  /// @param cause the exception
  record Crashed(Throwable cause) implements ExitReason {
    /// Rejects a missing cause.
    public Crashed {
      Objects.requireNonNull(cause, "cause");
    }

    /// {@return the reason on one line, so that it is safe in a log}
    @Override
    public String toString() {
      return "Crashed[cause=" + PlainText.of(cause.toString()) + "]";
    }
  }

  /// The actor had ended before the monitor or the link was made, or there never was such an actor.
  record NoProcess() implements ExitReason {}

  /// The node of the actor was lost. The actor may still run on the lost node.
  record NoConnection() implements ExitReason {}

  /// {@return the reason of an actor whose function has returned}
  static ExitReason normal() {
    return SimpleExitReasons.NORMAL;
  }

  /// {@return the reason of an actor that was asked to stop, without a detail}
  static ExitReason shutdown() {
    return SimpleExitReasons.SHUTDOWN;
  }

  /// {@return the reason of an actor that was asked to stop}
  ///
  /// @param detail any value; monitors, links and events show it
  static ExitReason shutdown(Object detail) {
    return new Shutdown(Optional.of(detail));
  }

  /// {@return the reason of a killed actor}
  static ExitReason killed() {
    return SimpleExitReasons.KILLED;
  }

  /// {@return the reason of an actor that has crashed}
  ///
  /// @param cause the exception
  static ExitReason crashed(Throwable cause) {
    return new Crashed(cause);
  }

  /// {@return the reason that a monitor or a link gives for an actor that had ended before the
  /// monitor or the link was made}
  static ExitReason noProcess() {
    return SimpleExitReasons.NO_PROCESS;
  }

  /// {@return the reason that a monitor or a link gives for an actor on a lost node}
  static ExitReason noConnection() {
    return SimpleExitReasons.NO_CONNECTION;
  }

  /// {@return whether the reason is `Normal` or `Shutdown`}
  default boolean isOrderly() {
    return this instanceof Normal || this instanceof Shutdown;
  }

  /// {@return the exception of an actor that has crashed; empty for other reasons}
  default Optional<Throwable> failure() {
    return this instanceof Crashed(Throwable cause) ? Optional.of(cause) : Optional.empty();
  }
}
