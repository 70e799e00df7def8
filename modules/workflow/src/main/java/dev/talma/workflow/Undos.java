package dev.talma.workflow;

import dev.talma.RequestFailedException;
import dev.talma.spi.PlainText;
import dev.talma.workflow.Call.Kind;
import dev.talma.workflow.Lineage.Undone;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// The undos of one execution of the function.
///
/// *Threading*: the runner.
final class Undos {
  /// The undo at which a workflow is stuck if a child has refused its cancellation.
  static final Call OF_CHILDREN = new Call(Kind.UNDO, "children");

  private static final StepOptions<Encoded> OPTIONS = StepOptions.retry(Retry.standard());

  private final Flow flow;
  private final Calls calls;
  private final Deque<Registered> undos = new ArrayDeque<>();
  private final List<Step> steps = new ArrayList<>();
  private final Set<String> pivots = new HashSet<>();

  /// The names of the calls that the present attempt of an undo has made.
  private final Set<String> nested = new HashSet<>();

  /// @param place how many calls the function had made at the registration; 0 for Talma's own
  /// @param isNeeded asked when all parallel steps have ended
  private record Registered(
      String name,
      int place,
      Optional<Limit> limit,
      BooleanSupplier isNeeded,
      Workflow.Action code) {}

  /// @param undoneBy see [StepOptions#withUndoneBy]
  private record Step(Call call, int occurrence, int place, Optional<Set<String>> undoneBy) {}

  Undos(Flow flow, Calls calls) {
    this.flow = flow;
    this.calls = calls;
  }

  /// Registers the undo of the last call.
  void add(String name, Optional<Limit> limit, BooleanSupplier isNeeded, Workflow.Action code) {
    undos.push(new Registered(name, calls.replay.made(), limit, isNeeded, code));
  }

  /// Called for each step, when it is the last call.
  void made(Call call, StepOptions<?> options) {
    steps.add(
        new Step(call, calls.replay.occurrences(call), calls.replay.made(), options.undoneBy));
  }

  /// Passes a point of no return. It is a note in the journal, and no call. So a program can add it
  /// to code that open workflows have passed.
  void pivot(String name) {
    boolean isFirst = pivots.add(name) && !calls.replay.hasPivot(name);
    if (isFirst && calls.replay.hasEnding()) {
      pivots.remove(name);
      return; // code without this point has begun the undos
    }
    boolean dropsMore =
        !undos.isEmpty()
            && calls.replay.isAtEnd()
            && calls.replay.lastPivot(pivots) < calls.replay.made();
    if (isFirst || dropsMore) {
      calls.link.add(Entry.pivot(name, calls.replay.made(), calls.time.now()));
    }
    undos.clear();
    steps.clear();
    calls.isPastPivot = true;
  }

  /// Stores why the workflow ends, and runs the undos.
  End run(Phase phase, Failure why) {
    calls.isEnding = true;
    List<String> unreached = calls.replay.unreached();
    Encoded stored = calls.stored(calls.call(Kind.THROW, phase.name()), () -> calls.failed(why));
    var detail =
        new StringBuilder(calls.link.converted(() -> calls.codecs.failure(stored)).message());
    flow.parallel.cancelAll();
    Set<String> declared = undos.stream().map(Registered::name).collect(Collectors.toSet());
    int pivot = calls.replay.lastPivot(pivots); // new code may have lost or moved it
    undos.removeIf(undo -> undo.place <= pivot || !undo.isNeeded.getAsBoolean());
    reportUnreached(unreached);
    reportRefusals(phase, detail);
    Map<String, Undone> byName = new HashMap<>();
    Map<Integer, Undone> byPlace = new HashMap<>();
    for (Registered undo : undos) {
      Call call = calls.call(Kind.UNDO, undo.name);
      Undone undone = Undone.of(calls.resultOf(call, () -> attempts(call, undo).make()));
      byName.merge(undo.name, undone, Undone::and);
      byPlace.put(undo.place, undone);
      if (undone == Undone.SKIPPED) {
        detail.append("; the ").append(call).append(" was skipped");
      }
    }
    calls.link.undone = undone(declared, byName, byPlace);
    return End.without(phase, detail.toString());
  }

  private Attempts<Encoded> attempts(Call call, Registered undo) {
    Workflow.Step<Encoded> attempt =
        key -> {
          nested.clear();
          undo.code.run(key);
          return Encoded.NOTHING;
        };
    StepOptions<Encoded> options =
        undo.limit.filter(it -> !calls.link.holds(it)).map(OPTIONS::withLimit).orElse(OPTIONS);
    return new Attempts<>(flow, call, options, attempt, it -> it);
  }

  /// {@return see [Lineage#undone()]}
  ///
  /// @param declared the names of the undos since the last pivot
  private Map<String, Undone> undone(
      Set<String> declared, Map<String, Undone> byName, Map<Integer, Undone> byPlace) {
    Map<String, Undone> exceptions = new HashMap<>();
    for (Step step : steps) {
      Undone undone =
          Optional.ofNullable(byPlace.get(step.place))
              .or(
                  () ->
                      step.undoneBy // a mistyped name says nothing
                          .filter(
                              names ->
                                  names.isEmpty() || names.stream().anyMatch(declared::contains))
                          .map(
                              names ->
                                  names.stream()
                                      .map(name -> byName.getOrDefault(name, Undone.NO))
                                      .reduce(Undone.NO, Undone::and)))
              .orElse(Undone.UNDECLARED);
      if (undone != byName.getOrDefault(step.call.name(), Undone.UNDECLARED)) {
        exceptions.put(calls.link.lineage.key(calls.id, step.call, step.occurrence), undone);
      }
    }
    return exceptions;
  }

  /// Only a run that reaches a step has its undo. So the steps of a replaced run need an operator.
  /// A workflow that it has started may have passed a pivot, so no undo runs before that is known.
  private void reportUnreached(List<String> steps) {
    if (!steps.isEmpty()) {
      Registered report =
          forOperator(
              "earlier run",
              "Before its restart or fork, it has made %s, which this run has not reached. Take back by hand what needs it, and skip this undo"
                  .formatted(String.join(", ", steps)));
      boolean comesFirst =
          steps.stream().anyMatch(Kind.START::begins)
              && (calls.replay.isAtEnd()
                  || calls.replay.isNext(new Call(Kind.UNDO, report.name))
                  || calls.replay.isNext(OF_CHILDREN));
      if (comesFirst) {
        undos.addFirst(report);
      } else {
        undos.addLast(report);
      }
    }
  }

  /// A failed workflow without undos leaves nothing to decide.
  private void reportRefusals(Phase phase, StringBuilder detail) {
    List<String> children = calls.link.refusingChildren();
    if (children.isEmpty()) {
      return;
    }
    String fact =
        "its child %s has passed a point of no return, and was not cancelled"
            .formatted(
                children.stream()
                    .limit(10)
                    .map(it -> "\"" + PlainText.of(it) + "\"")
                    .collect(Collectors.joining(", ")));
    detail.append("; ").append(fact);
    if (phase == Phase.CANCELLED || !undos.isEmpty()) {
      undos.addFirst(
          forOperator(
              OF_CHILDREN.name(),
              "Nothing is undone, because %s. To let the workflow go on, restart or fork it. To run its undos nevertheless, skip this undo"
                  .formatted(fact)));
    }
  }

  private static Registered forOperator(String name, String advice) {
    return new Registered(
        name,
        0,
        Optional.empty(),
        () -> true,
        _ -> {
          throw new WorkflowFailedException(advice);
        });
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
