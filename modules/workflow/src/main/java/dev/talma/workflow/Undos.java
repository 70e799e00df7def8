package dev.talma.workflow;

import dev.talma.RequestFailedException;
import dev.talma.workflow.Call.Kind;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/// The undos of one execution of the function.
///
/// *Threading*: the runner.
final class Undos {
  private static final StepOptions<Encoded> OPTIONS = StepOptions.retry(Retry.standard());

  private final Flow flow;
  private final Calls calls;
  private final Deque<Registered> undos = new ArrayDeque<>();

  /// How often the present attempt of an undo has made each call.
  private final Map<Call, Integer> nested = new HashMap<>();

  private record Registered(String name, Workflow.Action code) {}

  Undos(Flow flow, Calls calls) {
    this.flow = flow;
    this.calls = calls;
  }

  void add(String name, Workflow.Action code) {
    undos.push(new Registered(name, code));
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

  // --- calls inside an undo

  /// Whether the caller is the code of an undo, and may make a call with these options.
  boolean allowsInside(StepOptions<?> options) {
    return calls.isOwnThread()
        && calls.inside.filter(outer -> outer.call().kind() == Kind.UNDO).isPresent()
        && options.tiedUndo().isEmpty();
  }

  /// Runs an ask or a transaction as a part of the present attempt of an undo. It needs no entry in
  /// the journal: its key is the same in each attempt, so it takes effect once.
  <T> T inside(Call call, Workflow.Step<T> code) {
    calls.link.requireLive();
    String key =
        Replay.key(calls.inside.orElseThrow().key(), call, nested.merge(call, 1, Integer::sum));
    try {
      return code.run(key);
    } catch (RequestFailedException refused) {
      throw new StepFailedException(call, Attempts.failureOf(refused));
    } catch (RuntimeException failure) {
      throw failure;
    } catch (Exception failure) {
      throw new IllegalStateException("The " + call + " has failed: " + failure, failure);
    }
  }
}
