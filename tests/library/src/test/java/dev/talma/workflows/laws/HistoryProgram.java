package dev.talma.workflows.laws;

import dev.talma.ActorType;
import dev.talma.testkit.Trial;
import dev.talma.workflow.Limit;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflows.laws.History.Option;
import dev.talma.workflows.laws.History.Verb;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The program of a [History], in one trial. A child has the name of its parent, a dot, and its own.
final class HistoryProgram {
  private static final Limit BANK = Limit.of("bank").withMaxRunning(2);
  private static final Limit NEW_BANK = Limit.of("new-bank").withMaxRunning(2);
  static final Limit ORDERS = Limit.of("orders").withMaxRunning(1);

  /// The desk that a function tries to erase.
  static final String WITNESS = "0 witness";

  final History history;
  final Trial trial;
  final Ledger ledger = new Ledger();
  final Judge judge = new Judge(ledger);
  final Service service;
  final ActorType<Desk> desks = Desk.type(this);
  final WorkflowType<String, String> orders;
  final WorkflowType<String, String> parts;

  /// When the troubles of the steps end.
  volatile Instant repair = Instant.MAX;

  volatile boolean isDeployed;
  volatile boolean renamesField;

  /// Whether a rehearsal has allowed the deploy.
  volatile boolean isGreen;

  /// The steps that were the first one of an execution.
  final Set<String> firstSteps = ConcurrentHashMap.newKeySet();

  /// The workflows whose stuck code the operator has mended with the other version.
  final Map<String, Boolean> versions = new ConcurrentHashMap<>();

  /// The workflows whose function has last stopped in a wait for a message.
  final Set<String> listeners = ConcurrentHashMap.newKeySet();

  final AtomicInteger orderBound = new AtomicInteger(1);
  final AtomicInteger notes = new AtomicInteger();
  final AtomicInteger loops = new AtomicInteger();
  volatile boolean isOver;

  HistoryProgram(History history, Trial trial) {
    this.history = history;
    this.trial = trial;
    this.service = new Service(this, trial);
    WorkflowType<String, String> order = type("order", "1");
    this.orders = history.has(Option.DEADLINE) ? order.withDeadline(Duration.ofSeconds(40)) : order;
    this.parts = type("part", "1.c");
  }

  private WorkflowType<String, String> type(String name, String sample) {
    var type =
        WorkflowType.resilient(
                name,
                String.class,
                String.class,
                (child, flow) -> new Execution(this, flow).run(history.bodyOf(child)))
            .withKeepTrying(Duration.ZERO)
            .withMessages(String.class);
    type = history.has(Option.MAX_RUNNING) ? type.withMaxRunning(1) : type;
    return hasOrderLimit(sample) ? type.withLimit(_ -> ORDERS) : type;
  }

  /// Runs the history to its end.
  ///
  /// @throws AssertionError if a law is broken
  void run(Database database) {
    try {
      trial.start(database.store(), it -> it.withTypes(types().toArray(ActorType<?>[]::new)));
      var operator = new Operator(this, new Deployer(this, database));
      if (Op.all(history.body()).anyMatch(Op.Plain.ERASE::equals)) {
        int _ = trial.request(it -> it.actor(desks, WITNESS).askOnce("1", new Desk.Note(0)));
      }
      for (String name : history.has(Option.CROWD) ? List.of("1", "2", "3") : List.of("1")) {
        trial.submit(system -> orders.on(system, name).start(""));
      }
      history.actions().forEach(operator::act);
      operator.finish().forEach((name, phase) -> judge.ended(name, phase, hiddenSteps()));
      judge.check();
    } finally {
      isOver = true;
    }
  }

  /// Each type costs time at each start of a system, so only those in use are given.
  List<ActorType<?>> types() {
    List<ActorType<?>> types = new ArrayList<>();
    workflowTypes().forEach(it -> types.add(it.actors()));
    limits().forEach(it -> types.add(it.actors()));
    if (uses(Trait.ASK) || Op.all(history.body()).anyMatch(HistoryProgram::needsDesk)) {
      types.add(desks);
    }
    return types;
  }

  private static boolean needsDesk(Op op) {
    return op == Op.Plain.SEND || op == Op.Plain.ERASE || op instanceof Op.Once;
  }

  List<WorkflowType<String, String>> workflowTypes() {
    boolean hasChildren = Op.all(history.body()).anyMatch(Op.Child.class::isInstance);
    return hasChildren ? List.of(orders, parts) : List.of(orders);
  }

  Limit bank() {
    return isDeployed && history.has(Option.RENAMED_LIMIT) ? NEW_BANK : BANK;
  }

  List<Limit> limits() {
    return Stream.concat(
            Stream.of(bank()).filter(_ -> uses(Trait.LIMITED) || uses(Trait.NARROWED)),
            Stream.of(ORDERS).filter(_ -> history.has(Option.ORDER_LIMIT)))
        .toList();
  }

  boolean uses(Trait trait) {
    return Op.all(history.body()).anyMatch(op -> op instanceof Op.Step step && step.is(trait));
  }

  WorkflowType<String, String> typeOf(String workflow) {
    return workflow.contains(".") ? parts : orders;
  }

  boolean isRepaired() {
    return !repair.equals(Instant.MAX);
  }

  boolean isDeployed(String workflow) {
    return versions.getOrDefault(workflow, isDeployed);
  }

  boolean hasOrderLimit(String workflow) {
    return history.has(Option.ORDER_LIMIT)
        && (!workflow.contains(".") || history.has(Option.SHARED_LIMIT));
  }

  int boundOf(String limit) {
    return switch (limit) {
      case "the bank" -> 2;
      case "the limit of the orders" -> orderBound.get();
      default -> 1;
    };
  }

  /// Whether nothing but a `catch` can keep the deadline from a workflow.
  boolean mustMeetDeadline(Judge.Case own) {
    return history.has(Option.DEADLINE)
        && !own.name.contains(".")
        && !own.isForked
        && Op.all(history.body()).noneMatch(Op.Pivot.class::isInstance);
  }

  /// {@return the first steps whose beginning a crash may have hidden before the deploy has moved them}
  private Set<String> hiddenSteps() {
    return trial.faults().isEmpty()
        ? Set.of()
        : unguarded()
            .filter(it -> !namesIn(it.before()).equals(namesIn(it.after())))
            .flatMap(
                it -> Stream.concat(namesIn(it.before()).stream(), namesIn(it.after()).stream()))
            .filter(firstSteps::contains)
            .collect(Collectors.toSet());
  }

  /// Whether the deploy gives a step its limit, or takes it away.
  boolean changesLimitOf(Op.Step step) {
    return unguarded().anyMatch(it -> it.before().contains(step.toggling(Trait.LIMITED)));
  }

  private Stream<Op.Deploy> unguarded() {
    return Op.all(history.body())
        .map(op -> op instanceof Op.Loop loop ? asDeploy(loop) : op)
        .flatMap(op -> op instanceof Op.Deploy it && !it.isGuarded() ? Stream.of(it) : Stream.of())
        .filter(_ -> history.actions().stream().anyMatch(it -> it.verb() == Verb.DEPLOY));
  }

  /// The deploy changes the order of a loop that no journal has yet.
  private static Op asDeploy(Op.Loop loop) {
    return Op.replaced(List.copyOf(loop.steps()), List.copyOf(loop.steps().reversed()));
  }

  private static List<String> namesIn(List<Op> ops) {
    return ops.stream()
        .flatMap(op -> op instanceof Op.Step step ? Stream.of(step.name()) : Stream.of())
        .toList();
  }
}
