package dev.talma.actors.paths;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.ReplyTo;
import dev.talma.Stash;
import dev.talma.durable.Store;
import dev.talma.plumbing.SneakyThrow;
import dev.talma.workflow.WorkflowHandle;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// One case on one path: its actors, and the progress of its client.
final class PathCell {
  static final String FIRST = "first";
  static final String TWIN = "twin";

  /// Finds the id of a cell in the name or the path of an actor.
  static final Pattern ID = Pattern.compile("cell-\\d+");

  private static final AtomicInteger NUMBERS = new AtomicInteger();

  /// What a cell has seen.
  ///
  /// @param withoutRefusals the text without the outcomes of the refused steps
  record Result(String text, Set<Integer> refusedSteps, String withoutRefusals) {}

  final String id = "cell-" + NUMBERS.incrementAndGet();
  final PathCase pathCase;
  final ExecutionPath path;

  // What a program would keep in fields.
  final AtomicBoolean hasFailed = new AtomicBoolean();
  final Bag constant;
  final Bag concurrentConstant = new Bag.Mutable(new CopyOnWriteArrayList<>());
  volatile ReplyTo<Bag> asker;
  volatile Stash<Word> stash;
  volatile ActorRef<String> adapter;
  volatile Bag lastRead;
  volatile boolean isSettingMissing;

  private final Set<Integer> skippedSteps;
  private final Observation observation = new Observation();
  private final Map<String, ActorRef<Word>> spawned = new ConcurrentHashMap<>();
  private final Queue<Runnable> atRest = new ConcurrentLinkedQueue<>();
  private volatile @Nullable String failedTrial;
  private PathSystems systems;
  private int step = -1;
  private Result result;

  PathCell(PathCase pathCase, ExecutionPath path, Set<Integer> skippedSteps) {
    this.pathCase = pathCase;
    this.path = path;
    this.skippedSteps = skippedSteps;
    this.constant = path.kind().newState();
  }

  void runOn(PathSystems value) {
    systems = value;
  }

  // --- the client

  boolean hasNextStep() {
    return step + 1 < pathCase.client.steps.size();
  }

  boolean waitsForTime() {
    return pathCase.client.steps.get(step + 1) == ClientScript.WAIT_A_MINUTE;
  }

  void runNextStep() {
    step++;
    try {
      if (!skippedSteps.contains(step)) {
        pathCase.client.steps.get(step).run(this);
      }
    } catch (Exception e) {
      observe(e);
    }
  }

  void observe(Object outcome) {
    observation.add(step, outcome);
  }

  /// Observes a value when the actors have come to rest after this step, before they move.
  void observeAtRest(Supplier<?> outcome) {
    atRest.add(() -> observe(outcome.get()));
  }

  void onRest() {
    while (!atRest.isEmpty()) {
      atRest.remove().run();
    }
  }

  void hear(Word message) {
    observation.hear(message);
  }

  void onFailedTrial(String text) {
    failedTrial = text;
  }

  /// Fixes the result, so that it does not depend on how long other cells run.
  void finish() {
    Set<Integer> refused = observation.refusedSteps();
    result =
        new Result(
            failedTrial != null ? failedTrial : observation.text(Set.of()),
            refused,
            observation.text(refused));
  }

  Result result() {
    return result;
  }

  ActorSystem system() {
    return systems.ofClient();
  }

  PeerTypes peers() {
    return systems.peers;
  }

  ActorType<Word> type() {
    return systems.typeOf(this);
  }

  String nameOf(String actor) {
    return id + "-" + actor;
  }

  ActorRef<Word> actor() {
    return actor(system(), FIRST);
  }

  ActorRef<Word> actor(ActorSystem system, String actor) {
    return path.isNamed()
        ? system.actor(type(), nameOf(actor))
        : spawned.computeIfAbsent(
            actor, _ -> system.spawn(nameOf(actor), path.style().actor(this)));
  }

  ActorRef<Word> peer() {
    return system().actor(peers().inMemory, id);
  }

  CompletableFuture<Bag> ask(String actor, Word.Ask request) {
    return switch (path.caller()) {
      case THREAD -> actor(system(), actor).askAsync(request);
      case WORKFLOW ->
          systems.workflows.ask(system(), nameOf("step-" + step), type(), nameOf(actor), request);
    };
  }

  WorkflowHandle<String, Bag> workflow() {
    return systems.workflowsOfCases.on(system(), id);
  }

  void startAndCloseAnotherSystem(Store store) {
    systems.startAndCloseAnother(store, type());
  }

  /// {@return a value of this path's kind}
  Bag bag(String... items) {
    Bag bag = path.kind().newValue();
    for (String item : items) {
      bag = bag.plus(item);
    }
    return bag;
  }

  // --- the actor

  Invocation start(Context<Word> ctx) {
    return invoke(pathCase.start, ctx, null, path.kind().newState());
  }

  Invocation handle(Context<Word> ctx, Word message, Bag state) {
    String word = message.text();
    return invoke(pathCase.words.getOrDefault(word, actor -> actor.add(word)), ctx, message, state);
  }

  /// @param save gets the state, if the clean-up has replaced it
  void cleanUp(Context<Word> ctx, Bag state, Consumer<Bag> save) {
    Bag last = invoke(pathCase.cleanUp, ctx, null, state).state;
    if (last != state) {
      save.accept(last);
    }
  }

  private Invocation invoke(
      PathCase.Code code, Context<Word> ctx, @Nullable Word message, Bag state) {
    CallRecorder.Calls calls = systems.newCalls.get();
    var invocation = new Invocation(this, ctx, message, state, calls);
    try {
      code.run(invocation);
      calls.onReturned();
      return invocation;
    } catch (Exception e) {
      calls.onThrown();
      throw SneakyThrow.of(e);
    }
  }

  /// {@return the command that runs only this cell}
  String command() {
    return "./talma test PathsTest -D%s=%s:%s".formatted(PathsTest.PROPERTY, pathCase.id(), path);
  }

  @Override
  public String toString() {
    return "\"%s\" on %s".formatted(pathCase.name, path);
  }
}
