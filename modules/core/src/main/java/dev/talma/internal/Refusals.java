package dev.talma.internal;

import dev.talma.spi.PlainText;

/// Fails a message whose handler makes a call that would do harm, such as an ask after a save.
///
/// The message fails even if the handler catches the exception, because a fallback for timeouts must
/// not confirm half of a message. The actor keeps its last saved state and its timers with a key,
/// whatever its supervision says: see [CrashHandler]. A behaviour continues with its next message, and
/// any other actor begins again as after a move.
///
/// *Threading*: only the actor.
public final class Refusals {
  private Refusals() {}

  /// {@return the exception that the caller throws} Initialization code without a moved state and a
  /// clean-up just get that exception, so that the callers of a broken actor learn the reason.
  public static IllegalStateException refuse(ActorRuntime<?> cell, String why) {
    var refusal = new IllegalStateException(PlainText.of(why));
    if (hasSomethingToKeep(cell) && CrashResumption.pendingFailure(cell) == null) {
      cell.resources().pendingFailure = refusal;
      cell.resources().isRefused = true;
    }
    return refusal;
  }

  private static boolean hasSomethingToKeep(ActorRuntime<?> cell) {
    if (ActorSavedState.isStored(cell)) {
      return DurableAskCheck.isInHandler(cell);
    }
    return cell.moveStage != HandoffUnmovableChecks.UNWATCHED
        && !isCleaningUp(cell)
        && (cell.latest() != null || cell.resources().saved != null);
  }

  /// The clean-up of a loop is its code after the last message.
  private static boolean isCleaningUp(ActorRuntime<?> cell) {
    return cell.resources().cleanUpReason != null
        || (cell.latest() == null && cell.runEndReason != null);
  }

  /// Whether a refusal has failed the current message, or has ended the last run.
  static boolean hasRefused(ActorRuntime<?> cell) {
    ActorResources has = cell.resourcesIfAny();
    return has != null && has.isRefused && cell.escalation == null;
  }

  /// Called when the actor continues its run after a failed message. A refused request fails even if its
  /// handler has deferred the reply, which `ctx.fail` does, too.
  static void forget(ActorRuntime<?> cell) {
    ActorResources has = cell.resourcesIfAny();
    if (has != null) {
      if (has.isRefused
          && cell.latest() instanceof AskEnvelope ask
          && ask.duty == AskEnvelope.Duty.DEFERRED) {
        ask.duty = AskEnvelope.Duty.OPEN;
      }
      has.pendingFailure = null;
      has.isRefused = false;
    }
  }
}
