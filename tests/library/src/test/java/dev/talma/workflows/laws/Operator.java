package dev.talma.workflows.laws;

import dev.talma.ActorSystem;
import dev.talma.durable.ParkedWork;
import dev.talma.testkit.Trial;
import dev.talma.workflow.Limit;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.laws.History.Action;
import dev.talma.workflows.laws.Ledger.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Carries out the actions of a history. Then it does what each stuck workflow advises, until all
/// have ended.
final class Operator {
  static final String MESSAGE = "go";

  private static final Pattern UNDO =
      Pattern.compile("the undo \"([^\"]+)\" (?:keeps failing|waits for help)");
  private static final Duration LOOK = Duration.ofSeconds(15);

  /// No history needs so long, even with all outages that a simulation can bring.
  private static final Duration PATIENCE = Duration.ofMinutes(90);

  private final HistoryProgram shop;
  private final Trial trial;
  private final Judge judge;
  private final Deployer deployer;

  /// The present name of each forked workflow.
  private final Map<String, String> forks = new HashMap<>();

  private int messages;

  Operator(HistoryProgram shop, Deployer deployer) {
    this.deployer = deployer;
    this.shop = shop;
    this.trial = shop.trial;
    this.judge = shop.judge;
  }

  private WorkflowHandle<String, String> handle(ActorSystem system, String workflow) {
    return shop.typeOf(workflow).on(system, forks.getOrDefault(workflow, workflow));
  }

  /// {@return false if the workflow has refused}
  private boolean ask(String workflow, Consumer<WorkflowHandle<String, String>> request) {
    return ask(system -> request.accept(handle(system, workflow)));
  }

  private boolean ask(Consumer<ActorSystem> request) {
    try {
      trial.submit(request);
      return true;
    } catch (IllegalStateException _) {
      return false;
    }
  }

  void act(Action action) {
    trial.sleep(Duration.ofSeconds(action.delay()));
    judge.check();
    String workflow = action.child().isEmpty() ? "1" : nameOf(action.child());
    Judge.Case own = judge.of(workflow);
    switch (action.verb()) {
      case CANCEL -> {
        own.isCancelled = true;
        ask(workflow, WorkflowHandle::cancel);
      }
      case RETRY -> ask(workflow, WorkflowHandle::retry);
      case FORK -> {
        own.isForked = true;
        String name = forks.getOrDefault(workflow, workflow) + "+";
        ask(workflow, it -> it.withOverride().fork(name, action.step()));
        if (trial.request(it -> shop.typeOf(name).on(it, name).status()).phase()
            != Phase.NOT_STARTED) {
          forks.put(workflow, name);
        }
      }
      case SKIP -> skip(workflow, detailOf(workflow));
      case DELIVER -> deliver(workflow);
      case PAUSE -> pause(true);
      case RESUME -> pause(false);
      case DEPLOY -> deployer.deploy();
      case REPAIR -> repair();
    }
  }

  private String nameOf(String child) {
    String name = "1";
    for (Op op : Op.all(shop.history.body()).toList()) {
      if (op instanceof Op.Child it && isInside(child, List.of(it))) {
        name += "." + it.name();
      }
    }
    return name;
  }

  private static boolean isInside(String child, List<Op> body) {
    return Op.all(body).anyMatch(op -> op instanceof Op.Child it && it.name().equals(child));
  }

  private String detailOf(String workflow) {
    return trial.request(system -> handle(system, workflow).status()).detail();
  }

  private void deliver(String workflow) {
    String id = "message " + ++messages;
    if (ask(workflow, it -> it.deliver(id, MESSAGE))) {
      judge.of(workflow).confirmed.incrementAndGet();
    }
  }

  private void pause(boolean isPaused) {
    for (Limit limit : shop.limits()) {
      int bound = limit.equals(HistoryProgram.ORDERS) ? shop.orderBound.get() : 2;
      trial.submit(limit.withMaxRunning(isPaused ? 0 : bound)::applyTo);
    }
  }

  private void repair() {
    if (!shop.isRepaired()) {
      shop.repair = trial.clock().instant().plusMillis(1);
    }
  }

  /// Skips the undo at which a workflow is stuck. Only the steps that its status names are excused.
  private void skip(String workflow, String detail) {
    Matcher undo = UNDO.matcher(detail);
    if (!undo.find()) {
      return;
    }
    Judge.Case own = judge.of(workflow);
    own.ignoresChildren |= detail.contains("part:");
    own.waived.add(undo.group(1));
    for (String step : own.owed) {
      if (detail.matches("(?s).*\"(free )?" + step + "\".*") || detail.contains("may have begun")) {
        own.waived.add(step);
        if (trial.random().nextBoolean() && !own.maybeKept.contains(step)) {
          shop.ledger.undo(UUID.randomUUID().toString(), new Place(workflow, step)); // by hand
        }
      }
    }
    ask(workflow, it -> it.skipUndo(undo.group(1)));
  }

  // --- the end

  /// {@return how each workflow has ended} It reads only the lists of the phases, because a
  /// question would wake a workflow that waits in silence.
  Map<String, Phase> finish() {
    trial.sleep(LOOK.multipliedBy(trial.random().nextInt(5)));
    repair();
    pause(false);
    Instant end = trial.clock().instant().plus(PATIENCE);
    for (int calm = 0; ; trial.sleep(LOOK)) {
      judge.check();
      Map<String, Phase> phases = trial.request(this::phases);
      calm = phases.values().stream().allMatch(Phase::isEnded) ? calm + 1 : 0;
      if (calm == 2) { // the lists of one look are no snapshot
        phases.keySet().stream()
            .filter(name -> phases.get(name) == Phase.FAILED)
            .forEach(name -> judge.failedAt(name, detailOf(name)));
        discardUnreadMessages(phases.keySet());
        return phases;
      }
      phases.forEach((name, phase) -> {
        if (phase == Phase.STUCK) {
          help(name);
        } else if (phase == Phase.WAITING && shop.listeners.contains(name)) {
          deliver(name);
        }
      });
      if (trial.clock().instant().isAfter(end)) {
        phases.values().removeIf(Phase::isEnded);
        List<String> open = phases.keySet().stream().map(it -> it + ": " + detailOf(it)).toList();
        judge.require(false, 6, "%s do not end: %s", phases, open);
      }
    }
  }

  /// Each confirmed message was received, or is parked. An outage can delay the parking.
  private void discardUnreadMessages(Set<String> workflows) {
    Instant end = trial.clock().instant().plus(PATIENCE);
    for (String workflow : workflows) {
      Judge.Case own = judge.of(workflow);
      int unread = own.confirmed.get() - own.received.get();
      while (parkedFor(workflow).size() < unread && trial.clock().instant().isBefore(end)) {
        trial.sleep(LOOK);
      }
      List<ParkedWork.Item> parked = parkedFor(workflow);
      judge.require(parked.size() >= unread, 6, "%s has lost a confirmed message", workflow);
      parked.forEach(it -> trial.submit(system -> system.parkedWork().discard(it.id())));
    }
  }

  private List<ParkedWork.Item> parkedFor(String workflow) {
    return trial.request(system -> system.parkedWork().list(1_000)).stream()
        .filter(it -> it.receiver().name().replace("+", "").equals(workflow))
        .filter(it -> it.error().contains("has not read"))
        .toList();
  }

  private Map<String, Phase> phases(ActorSystem system) {
    Map<String, Phase> phases = new TreeMap<>();
    for (var type : shop.workflowTypes()) {
      for (Phase phase : Phase.values()) {
        for (String name : type.list(system, phase, "", 100)) {
          String first = name.replace("+", "");
          if (forks.getOrDefault(first, first).equals(name)) {
            phases.put(first, phase);
          }
        }
      }
    }
    return phases;
  }

  /// A function cannot catch the failure of a parallel step that it never awaits.
  private void endAfterPivot(String workflow) {
    Judge.Case own = judge.of(workflow);
    own.catchesFailures = true;
    boolean hasReturned = own.last.orElseThrow().hasReturned();
    ask(workflow, hasReturned ? WorkflowHandle::abandon : WorkflowHandle::retry);
  }

  private void help(String workflow) {
    String detail = detailOf(workflow);
    if (detail.contains("has failed after the point of no return")) {
      endAfterPivot(workflow);
      return;
    }
    if (detail.contains("by hand, and skip")) {
      skip(workflow, detail);
      return;
    }
    if (detail.contains("the limit \"orders\"")) {
      shop.orderBound.incrementAndGet();
      pause(false);
    } else if (detail.contains("the journal has") || detail.contains("Receipt")) {
      judge.require(!shop.isGreen, 6, "%s is stuck after a green rehearsal: %s", workflow, detail);
      judge.require(
          detail.contains("Receipt")
              || Op.all(shop.history.body()).anyMatch(Op.Deploy.class::isInstance),
          6,
          "%s is stuck although its code has the same calls: %s",
          workflow,
          detail);
      shop.versions.put(workflow, !shop.isDeployed(workflow));
    }
    ask(workflow, WorkflowHandle::retry);
  }
}
