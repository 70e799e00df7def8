package dev.talma.workflow.internal.run;

import dev.talma.RequestFailedException;
import dev.talma.spi.PlainText;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Call.Kind;
import dev.talma.workflow.internal.model.Encoded;
import dev.talma.workflow.internal.model.End;
import dev.talma.workflow.internal.model.Entry;
import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.LimitUse;
import dev.talma.workflow.internal.model.Lineage.Undone;
import dev.talma.workflow.internal.model.Pending;
import dev.talma.workflow.internal.model.StepRules;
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
      Optional<LimitUse> limit,
      BooleanSupplier isNeeded,
      Workflow.Action code) {}

  /// @param undoneBy see [StepOptions#withUndoneBy]
  private record Step(Call call, int occurrence, int place, Optional<Set<String>> undoneBy) {}

  Undos(Flow flow, Calls calls) {
    this.flow = flow;
    this.calls = calls;
  }

  /// Registers the undo of the last call.
  void add(String name, Optional<LimitUse> limit, BooleanSupplier isNeeded, Workflow.Action code) {
    undos.push(new Registered(name, calls.replay.made(), limit, isNeeded, code));
  }

  /// Called for each step, when it is the last call. If new code has lost the undo that the step
  /// has had, an operator stands in for it.
  ///
  /// @param isNeeded says whether the step may have had an effect
  void made(Call call, StepRules<?> options, BooleanSupplier isNeeded) {
    RunContext context = calls.context;
    int place = calls.replay.made();
    steps.add(new Step(call, calls.replay.occurrences(call), place, options.undoneBy()));
    if (options.undo().isPresent() && !context.tied.get(place)) {
      context.tied.set(place);
      context.run.tie(place);
    } else if (options.undo().isEmpty()
        && options.undoneBy().isEmpty()
        && context.tied.get(place)) {
      add(
          call.name(),
          Optional.empty(),
          isNeeded,
          forOperator(call.name(), lost(call) + ", or undo the step by hand, and skip this undo")
              .code);
      if (place > calls.replay.lastPivot(pivots) && isNeeded.getAsBoolean()) {
        context.lostUndos.put(place, call);
      }
    }
  }

  /// {@return the advice for a step whose undo the code has lost}
  static String lost(Call step) {
    return "The %s has had an undo, which the code no longer has. Keep the undo, or give the step StepOptions.neverUndone()"
        .formatted(step);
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
      calls.context.add(Entry.pivot(name, calls.replay.made(), calls.time.now()));
    }
    undos.clear();
    steps.clear();
    calls.context.lostUndos.clear();
    calls.isPastPivot = true;
  }

  /// Stores why the workflow ends, and runs the undos.
  End run(Phase phase, Failure why) {
    calls.isEnding = true;
    List<String> unreached = calls.replay.unreached();
    Encoded stored = calls.stored(calls.call(Kind.THROW, phase.name()), () -> calls.failed(why));
    var detail =
        new StringBuilder(calls.context.converted(() -> calls.codecs.failure(stored)).message());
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
      calls.context.lostUndos.remove(undo.place);
      if (undone == Undone.SKIPPED) {
        detail.append("; the ").append(call).append(" was skipped");
      }
    }
    calls.context.undone = undone(declared, byName, byPlace);
    return End.without(phase, detail.toString());
  }

  private Attempts<Encoded> attempts(Call call, Registered undo) {
    Workflow.Step<Encoded> attempt =
        key -> {
          nested.clear();
          undo.code.run(key);
          return Encoded.NOTHING;
        };
    StepRules<Encoded> options =
        StepRules.standard(undo.limit.filter(it -> !calls.context.holds(it)));
    return new Attempts<>(flow, call, options, attempt, it -> it);
  }

  /// {@return see `Lineage.undone()`}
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
        exceptions.put(calls.context.lineage.key(calls.id, step.call, step.occurrence), undone);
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
                  || calls.replay.isNext(Call.UNDO_OF_CHILDREN));
      if (comesFirst) {
        undos.addFirst(report);
      } else {
        undos.addLast(report);
      }
    }
  }

  /// A failed workflow without undos leaves nothing to decide.
  private void reportRefusals(Phase phase, StringBuilder detail) {
    List<String> children = calls.context.refusingChildren();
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
              Call.UNDO_OF_CHILDREN.name(),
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
  boolean allowsInside(StepRules<?> options) {
    return calls.isOwnThread()
        && calls.inside.filter(outer -> outer.toCall().kind() == Kind.UNDO).isPresent()
        && options.undo().isEmpty()
        && options.limit().isEmpty();
  }

  /// Runs an ask or a transaction as a part of the present attempt of an undo. It needs no entry in
  /// the journal: its key is the same in each attempt, so it takes effect once. Only a refusal,
  /// which the actor would repeat for ever, gives the next attempt a new key.
  <T> T inside(Call call, Workflow.Step<T> code) {
    calls.context.requireLive();
    Pending undo = calls.inside.orElseThrow();
    if (!nested.add(call.name())) { // a count would be wrong if a later attempt left a call out
      throw new WorkflowFailedException(
          "It makes two calls with the name \"%s\". Give each call in an undo its own name, for example with the id of its item"
              .formatted(PlainText.of(call.name())));
    }
    try {
      return code.run(Call.key(undo.key(), call, undo.refusals().getOrDefault(call.name(), 0)));
    } catch (RequestFailedException refused) {
      if (call.kind() == Kind.ASK) {
        calls.inside = Optional.of(undo.refused(call.name()));
      }
      throw ApiAccess.get().failed(call, Attempts.failureOf(refused));
    } catch (RuntimeException failure) {
      throw failure;
    } catch (Exception failure) {
      throw new IllegalStateException("The " + call + " has failed: " + failure, failure);
    }
  }
}
