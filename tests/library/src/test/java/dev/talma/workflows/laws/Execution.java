package dev.talma.workflows.laws;

import static dev.talma.workflows.laws.Trait.*;

import dev.talma.Backoff;
import dev.talma.RequestFailedException;
import dev.talma.durable.ReusedIdException;
import dev.talma.workflow.Promise;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowCancelledException;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflows.laws.Op.Step;
import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// One execution of a generated function, and what it has seen.
final class Execution {
  /// The seconds of a sleep that no workflow with a deadline finishes.
  static final int LONG_SLEEP = 150;

  static final Duration TIME_LIMIT = Duration.ofSeconds(20);

  private final HistoryProgram shop;
  private final Workflow flow;
  private final Judge.Case own;
  private final boolean isDeployed;
  private final Map<String, Promise<?>> promises = new HashMap<>();
  private final Map<String, Step> steps = new HashMap<>();
  private final Set<String> forgotten = new HashSet<>();
  private final Set<String> cancelled = new HashSet<>();
  private final Map<String, Integer> used = new HashMap<>();
  private final Set<String> freeUndos = new HashSet<>();
  private Optional<Set<String>> beforePivot = Optional.empty();
  private int swallowed;
  private int received;
  private boolean hasReturned;
  private boolean hasLetStepFail;

  Execution(HistoryProgram shop, Workflow flow) {
    this.shop = shop;
    this.flow = flow;
    this.own = shop.judge.of(flow.name());
    this.isDeployed = shop.isDeployed(flow.name());
  }

  String run(List<Op> body) {
    try {
      body.forEach(this::perform);
      hasReturned = true;
      own.last = Optional.of(this);
      return "done";
    } catch (WorkflowFailedException | WorkflowCancelledException end) {
      own.last = Optional.of(this);
      own.owed.addAll(freeUndos);
      hasLetStepFail = end instanceof StepFailedException && !own.catchesFailures;
      if (end instanceof StepFailedException failure && own.catchesFailures) {
        throw new WorkflowFailedException(failure.reason());
      }
      throw end;
    }
  }

  /// {@return the effects whose results the function has got, by their steps}
  Map<String, Integer> used() {
    return used;
  }

  /// Whether the function has caught a cancellation, which stays even if the function returns.
  boolean hasSwallowedCancellation() {
    return swallowed > 0;
  }

  boolean hasReturned() {
    return hasReturned;
  }

  /// {@return the steps before a pivot that have undos, if the failure of a step has left the function}
  Stream<String> protectedSteps() {
    return beforePivot.filter(_ -> hasLetStepFail).stream()
        .flatMap(Set::stream)
        .filter(it -> used.containsKey(it) && steps.get(it).is(UNDO));
  }

  /// {@return the failed steps that rely on the undo of another step}
  Stream<String> uncompensatedSteps() {
    return steps.values().stream()
        .filter(it -> it.is(DECLARED) && !it.is(ASYNC) && !it.hasUndo())
        .filter(it -> used.containsKey(it.base()) && !used.containsKey(it.name()))
        .map(Step::name);
  }

  /// Whether the function has never waited for a parallel step that can fail.
  boolean mayFailAfterReturn() {
    return forgotten.stream().anyMatch(step -> shop.service.hasFailed(flow.name(), step));
  }

  /// Whether the workflow undoes the step although it does not fail: the step has
  /// failed, or the function has cancelled its promise, and so has not used its result.
  boolean hasGivenUp(String step) {
    return !used.containsKey(step)
        && (cancelled.contains(step) || shop.service.mayHaveEndedAsFailed(flow.name(), step));
  }

  private void perform(Op op) {
    switch (op) {
      case Step step -> step(step);
      case Op.Child(String name, _) -> promises.put(name, child(name));
      case Op.Join join -> join(join);
      case Op.Pivot(String name) -> {
        flow.pivot(name);
        beforePivot = Optional.of(Set.copyOf(steps.keySet()));
        own.maybeKept.addAll(steps.keySet());
      }
      case Op.Sleep(int seconds) -> sleep(seconds);
      case Op.Plain.RECEIVE -> use("", listening(true, () -> flow.receive(String.class)));
      case Op.Plain.SEND -> {
        if (!shop.isRepaired()) {
          flow.system().actor(shop.desks, own.name + " stray").send(new Desk.Stray());
        }
      }
      case Op.Plain.ERASE -> {
        if (!shop.isRepaired()) {
          erase();
        }
      }
      case Op.Once(String name) -> once(name);
      case Op.Loop(List<Step> items) -> (isDeployed ? inOrder(items) : items).forEach(this::step);
      case Op.Plain.FAIL -> {
        if (flow.now().isBefore(shop.repair)) {
          throw new WorkflowFailedException("sold out");
        }
      }
      case Op.Catch block -> attempt(block);
      case Op.Deploy(boolean isGuarded, List<Op> before, List<Op> after) ->
          (isDeployed && (!isGuarded || flow.changed("deploy")) ? after : before)
              .forEach(this::perform);
    }
  }

  private void erase() {
    boolean isErased = flow.system().erase(shop.desks, HistoryProgram.WITNESS);
    shop.judge.require(!isErased, 3, "%s has erased an actor outside of a step", own.name);
  }

  /// Only a fault can lose an outcome before its commit, and so make the function ask again.
  private void once(String name) {
    var note = new Desk.Note(shop.notes.incrementAndGet());
    int reply;
    try {
      reply = flow.system().actor(shop.desks, own.name + " " + name).askOnce(name, note);
    } catch (RequestFailedException repeated) {
      shop.judge.require(
          !shop.trial.faults().isEmpty(), 3, "a replay of %s has sent %s again", own.name, name);
      reply = (Integer) ((ReusedIdException) repeated.getCause()).firstReply().orElseThrow();
    }
    int first = own.replies.merge(name, reply, (earlier, _) -> earlier);
    shop.judge.require(reply == first, 3, "%s of %s has had two replies", name, own.name);
  }

  /// Each execution has the items in another order, as each JVM has those of a `HashMap`.
  private List<Step> inOrder(List<Step> items) {
    List<Step> rotated = new ArrayList<>(items);
    Collections.rotate(rotated, shop.loops.incrementAndGet());
    return flow.inOrder(rotated, it -> it.is(UNDO_BEFORE) ? undoName(it) : it.name());
  }

  private Promise<String> child(String name) {
    String workflow = flow.name() + "." + name;
    return flow.child(shop.parts, workflow, name, StepOptions.undo((_, _) -> {}));
  }

  private <T> T listening(boolean hasMessage, Supplier<T> wait) {
    if (hasMessage) {
      shop.listeners.add(own.name);
    }
    try {
      T result = wait.get();
      shop.listeners.remove(own.name);
      return result;
    } catch (RuntimeException end) {
      shop.listeners.remove(own.name);
      throw end;
    }
  }

  private void attempt(Op.Catch block) {
    try {
      block.body().forEach(this::perform);
    } catch (StepFailedException _) {
      // the function goes on without the result
    } catch (RuntimeException other) {
      if (!block.isGreedy()) {
        throw other;
      }
      swallowed += other instanceof WorkflowCancelledException ? 1 : 0;
    }
  }

  private void sleep(int seconds) {
    flow.sleep("rest", Duration.ofSeconds(seconds));
    if (seconds == LONG_SLEEP && shop.mustMeetDeadline(own)) {
      int cancellations = own.isCancelled ? 2 : 1;
      shop.judge.require(swallowed >= cancellations, 7, "%s sleeps past its deadline", own.name);
    }
  }

  // --- steps

  private void step(Step step) {
    String name = step.name();
    if (steps.isEmpty()) {
      shop.firstSteps.add(name);
    }
    steps.put(name, step);
    if (step.is(UNDO_BEFORE)) {
      freeUndo(step);
    }
    var visit =
        new Service.Visit(
            flow,
            own,
            step,
            Optional.ofNullable(used.get(step.base())),
            beforePivot,
            Set.copyOf(freeUndos));
    StepOptions<Object> options = options(visit);
    try {
      if (step.is(ASK)) {
        shop.service.mayAsk(visit);
        var take = new Desk.Take(step.is(REFUSED));
        use(name, flow.ask(name, shop.desks, visit.desk(), take, options));
      } else if (step.is(ASYNC)) {
        promises.put(name, flow.async(name, Integer.class, shop.service.code(visit), options));
        forgotten.add(name);
      } else if (step.is(NUMBERED)) {
        Class<?> receipt = Deployer.releaseOf(shop).get("RECEIPT", Class.class);
        use(name, numbered(name, receipt, shop.service.code(visit), options));
      } else {
        use(name, flow.step(name, Integer.class, shop.service.code(visit), options));
      }
    } catch (StepFailedException failure) {
      throw checked(failure);
    }
    if (step.is(UNDO_AFTER)) {
      freeUndo(step);
    }
  }

  /// {@return the effect of a step whose result is a record of the present release}
  private <T> Object numbered(
      String name, Class<T> type, Workflow.Step<Integer> code, StepOptions<Object> options) {
    Constructor<?> constructor = type.getConstructors()[0];
    Workflow.Step<T> step =
        key -> {
          Object[] fields = {code.run(key), 0L};
          return type.cast(
              constructor.newInstance(Arrays.copyOf(fields, constructor.getParameterCount())));
        };
    T receipt = flow.step(name, type, step, options);
    try {
      return type.getRecordComponents()[0].getAccessor().invoke(receipt);
    } catch (ReflectiveOperationException impossible) {
      throw new LinkageError(name, impossible);
    }
  }

  private void use(String step, Object result) {
    if (result instanceof Integer effect) { // else a child, a message or a timer
      used.put(step, effect);
    } else if (result.equals(Operator.MESSAGE)) {
      own.received.accumulateAndGet(++received, Math::max);
    }
  }

  private StepFailedException checked(StepFailedException failure) {
    shop.judge.failedAt(own.name, failure.reason());
    return failure;
  }

  private void freeUndo(Step step) {
    var visit = new Service.Visit(flow, own, step, Optional.empty(), beforePivot, Set.of());
    flow.undo(undoName(step), key -> shop.service.undo(visit, this, key));
    freeUndos.add(step.name());
  }

  static String undoName(Step step) {
    return step.hasFreeUndo() ? "free " + step.name() : step.name();
  }

  private StepOptions<Object> options(Service.Visit visit) {
    Step step = visit.step();
    var retry =
        new Retry(
            step.is(PATIENT) ? 4 : 2,
            Backoff.between(Duration.ofSeconds(1), Duration.ofSeconds(4)),
            TIME_LIMIT);
    StepOptions<Object> options = StepOptions.retry(retry);
    if (step.is(WAITS_FOR_HELP)) {
      options = retry.thenWaitForHelp();
    } else if (!shop.history.has(History.Option.HELP)) {
      options = retry.thenFail();
    }
    if (step.is(UNDO)) {
      options = options.withUndo((key, _) -> shop.service.undo(visit, this, key));
    } else if (step.is(DECLARED)) {
      Optional<Step> undone =
          step.hasFreeUndo() ? Optional.of(step) : visit.base().map(_ -> steps.get(step.base()));
      options =
          options.withUndoneBy(undone.stream().map(Execution::undoName).toArray(String[]::new));
    }
    if (step.is(NARROWED) && !shop.isRepaired()) {
      options = options.withLimit(shop.bank().withMaxRunning(1));
    } else if (step.is(NARROWED) || step.is(LIMITED)) {
      options = options.withLimit(shop.bank());
    }
    return step.is(INTERRUPTIBLE) ? options.interruptible() : options;
  }

  // --- promises

  private void join(Op.Join join) {
    List<String> names = join.promises().stream().filter(promises::containsKey).toList();
    List<Promise<?>> all = new ArrayList<>(names.stream().map(promises::get).toList());
    if (all.isEmpty()) {
      return;
    }
    try {
      switch (join.way()) {
        case ANY_OR_TIMER -> all.add(flow.timer("too slow", Duration.ofSeconds(3)));
        case ANY_OR_MESSAGE -> all.add(flow.message(String.class));
        case ALL, ANY, CANCEL -> {}
      }
      names.forEach(forgotten::remove);
      switch (join.way()) {
        case CANCEL -> {
          cancelled.addAll(names);
          all.forEach(Promise::cancel);
        }
        case ALL -> {
          flow.all(all);
          names.forEach(name -> use(name, Objects.requireNonNull(promises.get(name)).get()));
        }
        case ANY, ANY_OR_TIMER, ANY_OR_MESSAGE -> {
          boolean hasMessage = join.way() == Op.Way.ANY_OR_MESSAGE;
          int winner = all.indexOf(listening(hasMessage, () -> flow.any(all)));
          use(winner < names.size() ? names.get(winner) : "", all.get(winner).get());
        }
      }
    } catch (StepFailedException failure) {
      throw checked(failure);
    }
  }
}
