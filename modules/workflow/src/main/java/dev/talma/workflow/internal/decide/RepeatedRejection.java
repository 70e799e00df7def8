package dev.talma.workflow.internal.decide;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.talma.RequestFailedException;
import dev.talma.durable.ReusedIdException;
import dev.talma.plumbing.RetriedCaller;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Pending;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Decides that a step fails permanently if the same actor rejects the same id in two attempts in a row,
/// and that id contains the step's key.
///
/// For example, a step calls `wallet.askOnce(key, new Pay(500))`, and the wallet has no funds. The wallet
/// has stored that answer under the key, so no further attempt can get another one. The second attempt
/// shows that the step does not choose another wallet, or another id.
public final class RepeatedRejection {
  private RepeatedRejection() {}

  /// {@return a hash of the actor and the id, if an attempt has failed with such a rejection}
  ///
  /// @param attempt the caller of that attempt's `askOnce`
  public static Optional<String> in(
      Throwable thrown, Pending step, @Nullable RetriedCaller attempt) {
    if (step.toCall().kind() != Call.Kind.STEP
        || attempt == null
        || !(thrown instanceof RequestFailedException failed && isAnswerOfProgram(failed))) {
      return Optional.empty();
    }
    return attempt
        .requestOf(failed)
        .filter(request -> request.contains(step.key()))
        .map(request -> UUID.nameUUIDFromBytes(request.getBytes(UTF_8)).toString());
  }

  /// A failure of Talma may pass, such as a reply that this node cannot read yet. From another node, such
  /// a cause has only the name of its class.
  private static boolean isAnswerOfProgram(RequestFailedException failed) {
    return FailureClassification.isRejection(failed)
        && !(failed.getCause() instanceof ReusedIdException)
        && !String.valueOf(failed.getCause()).startsWith("dev.talma.cluster.");
  }

  /// Whether the attempt before has failed with the same rejection.
  public static boolean isFinal(Pending step, Optional<String> rejection) {
    return rejection.filter(step.refusals()::containsKey).isPresent();
  }

  /// {@return the call with the rejection of its latest attempt, and without an earlier one}
  public static Pending remember(Pending call, Optional<String> rejection) {
    return call.toCall().kind() == Call.Kind.STEP
        ? call.withRefusals(rejection.map(it -> Map.of(it, 1)).orElse(Map.of()))
        : call;
  }
}
