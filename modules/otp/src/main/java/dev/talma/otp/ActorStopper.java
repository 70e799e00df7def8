package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.AskInterruptedException;
import dev.talma.ExitReason;
import dev.talma.NoProcessException;
import dev.talma.plumbing.ActorEnds;
import dev.talma.plumbing.SystemMessages;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// Stops an actor and waits for its end.
///
/// A reference may look up its actor at each use, and a supervisor may start a new actor
/// immediately after the stop. So this class calls [ActorRef#onExit()] before the stop, and waits
/// for the end of the old actor.
final class ActorStopper {
  private ActorStopper() {}

  /// Implements [Sys#terminate(ActorRef, ExitReason)].
  static void of(ActorRef<?> server, ExitReason reason) {
    if (refuseInside(server)) {
      ExitReason ended = server.exitReason().orElse(ExitReason.noProcess());
      throw new NoProcessException(server + " had ended before it was to be stopped", ended);
    }
    if (reason instanceof ExitReason.Crashed(Throwable cause)) {
      ServerLog.stoppedAsCrashed(server, cause);
    }
    ExitReason _ = AskWithoutDeadline.elsewhere(server, () -> end(server, reason));
  }

  /// Throws if the caller would wait for its own end, because the caller is the actor to stop or an
  /// actor below it.
  ///
  /// @return whether the actor has ended
  static boolean refuseInside(ActorRef<?> actor) {
    AskWithoutDeadline.refuseItself(() ->
        SystemMessages.ask(actor, ServerMessage.AwaitStart.INSTANCE, AskWithoutDeadline.NO_TIME));
    try {
      return ActorEnds.await(actor, Duration.ZERO);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AskInterruptedException(
          "The thread was interrupted before it stopped " + actor + "; nothing was done");
    }
  }

  private static ExitReason end(ActorRef<?> server, ExitReason reason) throws Exception {
    CompletableFuture<ExitReason> end =
        server.onExit(); // the end of the actor to which the reference leads now
    if (reason instanceof ExitReason.Killed) {
      server.kill();
    } else {
      server.stop(reason);
    }
    return end.get();
  }
}
