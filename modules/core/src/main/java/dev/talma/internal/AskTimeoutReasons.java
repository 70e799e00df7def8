package dev.talma.internal;

import dev.talma.AskException;
import dev.talma.AskTimeoutException;
import dev.talma.plumbing.SafeToString;
import dev.talma.remote.AskFailure;
import dev.talma.remote.Extension;
import java.time.Duration;

/// Makes the exception of an ask that has timed out, with all reasons that this node knows.
///
/// *Threading*: any thread.
final class AskTimeoutReasons {
  private AskTimeoutReasons() {}

  /// @param delayed why the asked actor handles no messages now; may be empty
  static AskException explain(PendingAsk ask, String delayed) {
    String request = ask.request.getClass().getName();
    if (ask.timeoutNanos <= 0) {
      return new AskTimeoutException(
          "%s was not sent to %s, because its timeout is zero: the caller of the asking actor has given up"
              .formatted(request, ask.asked));
    }
    Duration timeout = Duration.ofNanos(ask.timeoutNanos);
    boolean isOverload = AskTimeoutDiagnosis.explains(ask);
    String reasons = ofTarget(ask, isOverload);
    if (ask.asked instanceof RemoteRef<?> remote && remote.id() != null) {
      reasons += ask.system.extension().flatMap(Extension::outage).map(". "::concat).orElse("");
    }
    if (ask.holdsOutputs) {
      reasons +=
          ". The asking handler's earlier messages and replies are held until its end. If the reply depends on one of them, call ctx.stored() before the ask";
    }
    return reasons.isEmpty()
        ? new AskFailure.TimedOut().exception(ask.request, ask.asked + delayed, timeout)
        : new AskTimeoutException(
            "%s%s did not reply to %s within %s%s"
                .formatted(
                    ask.asked,
                    isOverload ? "" : delayed,
                    request,
                    SafeToString.of(timeout),
                    reasons),
            isOverload);
  }

  /// {@return what has delayed the asked actor, as the continuation of a sentence}
  private static String ofTarget(PendingAsk ask, boolean isOverload) {
    CrashHistory crashes =
        AbstractActorRef.here(ask.asked) instanceof ActorRuntime<?> cell ? cell.crashes : null;
    Throwable crash = crashes == null ? null : crashes.lastCause;
    String lastCrash = crash == null ? "" : ". Its last crash: " + SafeToString.of(crash);
    if (crashes != null && crashes.hasWaitedSince(ask.deadline - ask.timeoutNanos)) {
      return ". The request has waited for the restart back-off after a crash"
          + (isOverload ? ", and behind other messages" : "")
          + lastCrash;
    }
    return isOverload
        ? ", because the request has waited behind other messages. Try again later, or spread the work over more actors"
        : lastCrash;
  }
}
