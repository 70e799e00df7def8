package dev.talma.workflow.internal.run;

import dev.talma.RequestFailedException;
import dev.talma.spi.PlainText;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.internal.decide.FailureClassification;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.StepRules;
import java.util.HashSet;
import java.util.Set;

/// The asks and transactions that the code of an undo makes.
///
/// *Threading*: the runner.
final class CallsInUndo {
  private final CallRecorder calls;

  /// The names of the calls that the current attempt of an undo has made.
  private final Set<String> nested = new HashSet<>();

  CallsInUndo(CallRecorder calls) {
    this.calls = calls;
  }

  /// Called before each attempt of an undo.
  void beginAttempt() {
    nested.clear();
  }

  /// Whether the caller is the code of an undo, and may make a call with these options.
  boolean allows(StepRules<?> options) {
    return calls.isOwnThread()
        && calls.inside().filter(outer -> outer.toCall().kind() == Kind.UNDO).isPresent()
        && options.undo().isEmpty()
        && options.limit().isEmpty();
  }

  /// Runs an ask or a transaction as a part of the current attempt of an undo. It needs no entry in
  /// the journal: its key is the same in each attempt, so it takes effect once. Only a rejection,
  /// which the actor would repeat for ever, gives the next attempt a new key.
  <T> T run(Call call, Workflow.Step<T> code) {
    calls.context.requireLive();
    Pending undo = calls.inside().orElseThrow();
    if (!nested.add(call.name())) { // a count would be wrong if a later attempt left a call out
      throw new WorkflowFailedException(
          "It makes two calls with the name \"%s\". Give each call in an undo its own name, for example with the id of its item"
              .formatted(PlainText.of(call.name())));
    }
    try {
      return code.run(Call.key(undo.key(), call, undo.refusals().getOrDefault(call.name(), 0)));
    } catch (RequestFailedException refused) {
      if (call.kind() == Kind.ASK && FailureClassification.isRejection(refused)) {
        calls.countRejectedAsk(call.name());
      }
      throw ApiAccess.get().failed(call, AttemptExecutor.failureOf(refused));
    } catch (RuntimeException failure) {
      throw failure;
    } catch (Exception failure) {
      throw new IllegalStateException("The " + call + " has failed: " + failure, failure);
    }
  }
}
