package dev.talma.workflow.internal.run;

import dev.talma.ActorSystem;
import dev.talma.Cancellable;
import dev.talma.observation.Problem;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;

/// Reports the attempts of one type whose code runs on after its time limit. They count for no
/// limit any more, so the other service can get more calls at once than it allows.
///
/// *Threading*: any thread.
final class HungSteps {
  private static final Problem.Kind KIND =
      new Problem.Kind(
          "hung_steps",
          Problem.Severity.DEGRADED,
          "Steps outlast their time limit",
          "Give their calls a timeout of their own, or let their code end at an interrupt.");

  /// The time for an attempt to notice its interrupt.
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final ActorSystem system;
  private final String type;

  // The lock of this object guards this field.
  private final SequencedMap<Object, String> hung = new LinkedHashMap<>();

  HungSteps(ActorSystem system, String type) {
    this.system = system;
    this.type = type;
  }

  /// Called at the time limit of an attempt.
  ///
  /// @param returned completes when the code of the attempt has returned
  void watch(String attempt, CompletableFuture<?> returned) {
    Cancellable timer =
        system.settings().timeSource().schedule(GRACE, () -> add(attempt, returned));
    var _ =
        returned.thenRun(() -> {
          timer.cancel();
          remove(returned);
        });
  }

  private synchronized void add(String attempt, CompletableFuture<?> returned) {
    if (!returned.isDone()) {
      hung.put(returned, attempt);
      report();
    }
  }

  private synchronized void remove(Object returned) {
    if (hung.remove(returned) != null) {
      report();
    }
  }

  private void report() {
    if (hung.isEmpty()) {
      system.problems().clear(KIND, type);
      return;
    }
    String detail =
        "These attempts have timed out, but ignore their interrupt and are still running. They no longer count towards any Limit (%d): %s"
            .formatted(hung.size(), String.join(", ", hung.values().stream().limit(5).toList()));
    system.problems().report(KIND, type, detail);
  }
}
