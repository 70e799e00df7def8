package dev.talma.workflow;

import dev.talma.RequestFailedException;
import dev.talma.spi.PlainText;
import dev.talma.workflow.Call.Kind;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// The undos of one execution of the function.
///
/// *Threading*: the runner.
final class Undos {
  private static final StepOptions<Encoded> OPTIONS = StepOptions.retry(Retry.standard());

  private final Flow flow;
  private final Calls calls;
  private final Deque<Registered> undos = new ArrayDeque<>();

  /// The names of the calls that the present attempt of an undo has made.
  private final Set<String> nested = new HashSet<>();

  /// @param isNeeded asked when all parallel steps have ended
  private record Registered(String name, BooleanSupplier isNeeded, Workflow.Action code) {}

  Undos(Flow flow, Calls calls) {
    this.flow = flow;
    this.calls = calls;
  }

  void add(String name, BooleanSupplier isNeeded, Workflow.Action code) {
    undos.push(new Registered(name, isNeeded, code));
  }

  /// Passes a point of no return. It is a note in the journal, and no call. So a program can add it
  /// to code that open workflows have passed.
  void pivot(String name) {
    Entry note = Entry.note(Encoded.PIVOT, name);
    if (!calls.replay.has(note)) {
      if (calls.replay.hasEnding()) {
        return; // code without this point has begun the undos
      }
      calls.link.add(note);
    }
    undos.clear();
    calls.isPastPivot = true;
  }

  /// Stores why the workflow ends, and runs the undos.
  End run(Phase phase, Failure why) {
    calls.isEnding = true;
    Encoded stored = calls.stored(calls.call(Kind.THROW, phase.name()), () -> calls.failed(why));
    var detail =
        new StringBuilder(calls.link.converted(() -> calls.codecs.failure(stored)).message());
    flow.parallel.cancelAll();
    undos.removeIf(undo -> !undo.isNeeded.getAsBoolean());
    reportUnreached();
    for (Registered undo : undos) {
      Call call = calls.call(Kind.UNDO, undo.name);
      Workflow.Step<Encoded> attempt =
          key -> {
            nested.clear();
            undo.code.run(key);
            return Encoded.NOTHING;
          };
      Encoded result =
          calls.resultOf(call, () -> new Attempts<>(flow, call, OPTIONS, attempt, it -> it).make());
      if (result.type().equals(Encoded.SKIPPED)) {
        detail.append("; the ").append(call).append(" was skipped");
      }
    }
    return End.without(phase, detail.toString());
  }

  /// Only a run that reaches a step has its undo. So the steps of a replaced run need an operator.
  private void reportUnreached() {
    List<String> steps = calls.replay.unreached();
    if (!steps.isEmpty()) {
      undos.addLast(
          new Registered(
              "earlier run",
              () -> true,
              _ -> {
                throw new WorkflowFailedException(
                    "Before its restart or fork, it has made %s, which this run has not reached. Take back by hand what needs it, and skip this undo"
                        .formatted(String.join(", ", steps)));
              }));
    }
  }

  // --- calls inside an undo

  /// Whether the caller is the code of an undo, and may make a call with these options.
  boolean allowsInside(StepOptions<?> options) {
    return calls.isOwnThread()
        && calls.inside.filter(outer -> outer.toCall().kind() == Kind.UNDO).isPresent()
        && options.tiedUndo().isEmpty()
        && options.limit.isEmpty();
  }

  /// Runs an ask or a transaction as a part of the present attempt of an undo. It needs no entry in
  /// the journal: its key is the same in each attempt, so it takes effect once. Only a refusal,
  /// which the actor would repeat for ever, gives the next attempt a new key.
  <T> T inside(Call call, Workflow.Step<T> code) {
    calls.link.requireLive();
    Pending undo = calls.inside.orElseThrow();
    if (!nested.add(call.name())) { // a count would be wrong if a later attempt left a call out
      throw new WorkflowFailedException(
          "It makes two calls with the name \"%s\". Give each call in an undo its own name, for example with the id of its item"
              .formatted(PlainText.of(call.name())));
    }
    try {
      return code.run(Replay.key(undo.key(), call, undo.refusals().getOrDefault(call.name(), 0)));
    } catch (RequestFailedException refused) {
      if (call.kind() == Kind.ASK) {
        calls.inside = Optional.of(undo.refused(call.name()));
      }
      throw new StepFailedException(call, Attempts.failureOf(refused));
    } catch (RuntimeException failure) {
      throw failure;
    } catch (Exception failure) {
      throw new IllegalStateException("The " + call + " has failed: " + failure, failure);
    }
  }
}
