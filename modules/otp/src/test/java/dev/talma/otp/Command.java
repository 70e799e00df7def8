package dev.talma.otp;

import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Request;

/// The messages of the children of a [SupervisorFixture].
sealed interface Command {

  /// Ends the child with the exit reason of this message.
  record End(ExitReason reason) implements Command {}

  /// Runs the code of this message in the child.
  record Run(Code code) implements Command {}

  /// Asks for the id of the child.
  record GetId() implements Command, Request<Command, String> {}

  @FunctionalInterface
  interface Code {
    void in(Context<Command> ctx) throws Exception;
  }

  static Command crash() {
    return new End(ExitReason.crashed(new Boom("on purpose")));
  }

  /// Ends the actor with an exit reason.
  static void end(Context<Command> ctx, ExitReason reason) {
    switch (reason) {
      case ExitReason.Crashed(Throwable cause) -> throw (Boom) cause;
      case ExitReason.Killed _ -> ctx.self().kill();
      default -> ctx.stopNow(reason);
    }
  }

  /// The exception with which a test makes a child crash.
  final class Boom extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Boom(String message) {
      super(message, null, false, false);
    }
  }
}
