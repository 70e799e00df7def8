package dev.talma.workflow.internal.run;

import dev.talma.workflow.internal.model.Pending;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Remembers the attempts whose outcome the store has rejected for good. The workflow's actor ends
/// with that commit, and the next actor would repeat the attempt without knowing of it.
///
/// For example, the second attempt of a step fails with a text that the database cannot encode. The
/// store still says that one attempt has failed. So the next run is about to make the second attempt
/// again, finds it here, and halts the step instead.
///
/// *Threading*: any thread.
public final class RejectedOutcomes {
  private record Rejection(Set<String> attempts, String why) {}

  private final Map<String, Rejection> byWorkflow = new ConcurrentHashMap<>();

  /// {@return a text for the next attempt of a call} It changes when that attempt's failure is stored.
  static String idOf(Pending call) {
    return call.attempts() + "/" + call.key();
  }

  /// Called when a rejected commit has ended the actor of a workflow.
  ///
  /// @param attempts see [UncommittedOutcomes#attempts()]
  public void add(String workflow, Set<String> attempts, Throwable rejection) {
    if (!attempts.isEmpty()) {
      // Each database can store this text.
      String why = String.valueOf(rejection.getMessage()).replaceAll("[^ -~]", "?");
      byWorkflow.put(workflow, new Rejection(attempts, why));
    }
  }

  /// {@return the error of the store, if it has rejected the outcome of a call's next attempt}
  Optional<String> of(String workflow, Pending call) {
    return Optional.ofNullable(byWorkflow.get(workflow))
        .filter(it -> it.attempts.contains(idOf(call)))
        .map(Rejection::why);
  }

  /// Called for the retry of an operator, and when a workflow has ended.
  public void forget(String workflow) {
    byWorkflow.remove(workflow);
  }
}
