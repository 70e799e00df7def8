package dev.talma.workflows.laws;

import static dev.talma.workflows.laws.Trait.*;

import dev.talma.testkit.Fault;
import dev.talma.testkit.Trial;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflows.laws.Ledger.Place;
import dev.talma.workflows.laws.Op.Step;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/// The code of the generated steps and undos: calls of the [Ledger], over a faulty network.
final class Service {
  private static final Duration HALF = Duration.ofSeconds(3);

  private final HistoryProgram shop;
  private final Trial trial;
  private final Network network;
  private final Set<Place> hung = ConcurrentHashMap.newKeySet();
  private final Set<Place> failed = ConcurrentHashMap.newKeySet();

  /// The latest attempt of each step, until it has succeeded in time.
  private final Map<Place, Object> unsettled = new ConcurrentHashMap<>();

  /// The simulation puts its faults in front of this call.
  public interface Network {
    int send(IntSupplier call) throws IOException;
  }

  /// A step at its place in an execution.
  ///
  /// @param base the effect on which the step rests
  /// @param beforePivot the steps before the last pivot
  /// @param freeUndos the steps for which the function has called `flow.undo` so far
  record Visit(
      Workflow flow,
      Judge.Case own,
      Step step,
      Optional<Integer> base,
      Optional<Set<String>> beforePivot,
      Set<String> freeUndos) {
    Place place() {
      return new Place(own.name, step.name());
    }

    String desk() {
      return own.name + " " + step.name();
    }
  }

  Service(HistoryProgram shop, Trial trial) {
    this.shop = shop;
    this.trial = trial;
    this.network = trial.service(Network.class, IntSupplier::getAsInt);
  }

  /// Whether an attempt has failed, so that the workflow may not know the outcome of the step.
  boolean hasFailed(String workflow, String step) {
    return failed.contains(new Place(workflow, step));
  }

  /// Whether a step may have failed permanently. A fault can lose the success of its last attempt.
  boolean mayHaveEndedAsFailed(String workflow, String step) {
    return hasFailed(workflow, step)
        && (unsettled.containsKey(new Place(workflow, step)) || !trial.faults().isEmpty());
  }

  void mayAsk(Visit visit) {
    if (visit.step.is(UNDO)) {
      visit.own.owed.add(visit.step.name());
    }
  }

  Workflow.Step<Integer> code(Visit visit) {
    return key -> {
      mayAsk(visit);
      visit.own.owed.addAll(visit.freeUndos);
      visit.beforePivot.ifPresent(before -> shop.judge.pivotIsStored(visit.own, before));
      Object attempt = new Object();
      unsettled.put(visit.place(), attempt);
      boolean hangs = visit.step.is(HANGS) && !hung.contains(visit.place());
      try {
        int effect = attempt(visit, key);
        if (!hangs) {
          unsettled.remove(visit.place(), attempt);
        }
        return effect;
      } catch (Exception failure) {
        failed.add(visit.place());
        throw failure;
      }
    };
  }

  private int attempt(Visit visit, String key) throws IOException {
    Step step = visit.step;
    boolean isBroken = !shop.isRepaired();
    int undos = shop.ledger.undos(visit.place());
    if (step.is(NESTS) && isBroken) {
      visit.flow.run("inner", _ -> {});
    }
    if (step.is(REFUSED) && isBroken && !shop.ledger.knows(key)) {
      throw new WorkflowFailedException("declined");
    }
    work(visit, true, step.is(NARROWED) && isBroken);
    if (step.is(HANGS) && hung.add(visit.place())) {
      failed.add(visit.place());
      hang(visit);
    }
    if (step.is(DOWN) && isBroken) {
      throw new IOException("down");
    }
    int effect = network.send(() -> shop.ledger.apply(key, visit.place(), visit.base, undos));
    shop.judge.applied(visit.place());
    if (effect == Ledger.BLOCKED || (step.is(LOSES_ANSWER) && isBroken)) {
      throw new IOException("no answer");
    }
    return effect;
  }

  void undo(Visit visit, Execution execution, String key) throws IOException {
    Step step = visit.step;
    shop.judge.undoBegins(visit.own, execution, step.name());
    work(visit, step.is(UNDO), false);
    if (step.is(UNDO_IS_DOWN) && !shop.isRepaired()) {
      throw new WorkflowFailedException("the undo is down");
    }
    if (step.is(ASK)) {
      visit.flow.ask("give back", shop.desks, visit.desk(), new Desk.GiveBack());
    } else {
      network.send(() -> {
        shop.ledger.undo(key, visit.place());
        return 0;
      });
    }
  }

  /// Takes time, and counts the calls at its middle. An interrupted call has ended by then.
  private void work(Visit visit, boolean hasOptions, boolean isNarrowed) {
    Step step = visit.step;
    Thread thread = Thread.currentThread();
    BooleanSupplier isCutOff = () -> thread.isInterrupted() || visit.flow.system().isTerminated();
    List<Judge.Call> calls = new ArrayList<>();
    if (hasOptions && (step.is(LIMITED) || step.is(NARROWED)) && !shop.changesLimitOf(step)) {
      calls.add(new Judge.Call("the bank", thread, visit.place(), isCutOff));
    }
    if (isNarrowed) {
      calls.add(new Judge.Call("the bound at a step", thread, visit.place(), isCutOff));
    }
    if (shop.hasOrderLimit(visit.own.name)) {
      calls.add(new Judge.Call("the limit of the orders", visit.own.name, visit.place(), isCutOff));
    }
    Duration half = step.is(SLOW) ? HALF : Duration.ofMillis(calls.isEmpty() ? 0 : 100);
    calls.forEach(shop.judge::begin);
    try {
      if (half.isPositive()) {
        trial.sleep(half);
        calls.forEach(it -> shop.judge.count(it.limit(), shop.boundOf(it.limit()), hasMoved()));
        trial.sleep(half);
      }
    } finally {
      calls.forEach(shop.judge::end);
    }
  }

  private boolean hasMoved() {
    return trial.faults().contains(Fault.MOVE);
  }

  private void hang(Visit visit) {
    Instant end = trial.clock().instant().plus(Execution.TIME_LIMIT).plusSeconds(10);
    while (trial.clock().instant().isBefore(end)) {
      try {
        trial.sleep(HALF);
      } catch (CancellationException interrupt) {
        if (!Thread.interrupted() || shop.isOver) {
          throw interrupt;
        }
      }
    }
    shop.judge.require(
        visit.flow.system().isTerminated()
            || !trial.faults().isEmpty()
            || visit.flow.system().problems().now().stream()
                .anyMatch(it -> it.detail().contains("\"" + visit.step.name() + "\"")),
        5,
        "%s outlasts its time limit, and nothing reports that",
        visit.place());
  }
}
