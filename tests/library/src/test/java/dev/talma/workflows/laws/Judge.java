package dev.talma.workflows.laws;

import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.laws.Ledger.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/// Compares the [Ledger] with the laws. It knows only what the program and the operator have seen.
///
/// *Threading*: any thread.
final class Judge {
  private final Ledger ledger;
  private final Map<String, Case> cases = new ConcurrentHashMap<>();
  private final List<String> breaches = new CopyOnWriteArrayList<>();
  private final List<Call> calls = new ArrayList<>();

  /// What is known of one workflow, through all its runs and forks.
  static final class Case {
    final String name;

    /// The last execution of the function that has returned or thrown.
    volatile Optional<Execution> last = Optional.empty();

    /// The steps whose undo is due if the workflow fails.
    final Set<String> owed = ConcurrentHashMap.newKeySet();

    /// The steps before a pivot that some execution has passed.
    final Set<String> maybeKept = ConcurrentHashMap.newKeySet();

    /// The steps before a pivot that is stored: a later attempt has begun.
    final Set<String> kept = ConcurrentHashMap.newKeySet();

    /// The steps whose undo the operator has given up.
    final Set<String> waived = ConcurrentHashMap.newKeySet();

    /// How many messages the workflow has confirmed, and how many its function has received.
    final AtomicInteger confirmed = new AtomicInteger();

    final AtomicInteger received = new AtomicInteger();

    /// The first reply to each `askOnce` of the function.
    final Map<String, Integer> replies = new ConcurrentHashMap<>();

    volatile boolean isPastPivot;
    volatile boolean hasUndone;

    /// Whether the operator has let the undos run in spite of a child.
    volatile boolean ignoresChildren;

    volatile boolean isCancelled;
    volatile boolean isForked;

    /// Whether a deploy lets the function turn the failure of a step into its own.
    volatile boolean catchesFailures;

    Case(String name) {
      this.name = name;
    }

    boolean isChildOf(Case parent) {
      return name.matches(parent.name + "\\.\\w+");
    }
  }

  /// A call that counts for a limit.
  ///
  /// @param holder what needs the permit: this call, or its workflow
  /// @param isCutOff whether its thread is interrupted, and only waits for a processor to end
  record Call(String limit, Object holder, Place place, BooleanSupplier isCutOff) {}

  Judge(Ledger ledger) {
    this.ledger = ledger;
  }

  Case of(String workflow) {
    return cases.computeIfAbsent(workflow, Case::new);
  }

  @SuppressWarnings("AnnotateFormatMethod") // the tests have no annotations of Error Prone
  void require(boolean holds, int law, String what, Object... arguments) {
    if (!holds) {
      breaches.add("Law " + law + ": " + what.formatted(arguments));
    }
  }

  /// @throws AssertionError with the first breach
  void check() {
    if (!breaches.isEmpty()) {
      throw new AssertionError(breaches.getFirst());
    }
  }

  // --- while the workflows run

  void applied(Place place) {
    require(ledger.standingAt(place) <= 1, 3, "%s has two standing effects", place);
  }

  /// Called when an attempt after a pivot begins.
  void pivotIsStored(Case own, Set<String> before) {
    own.kept.addAll(before);
    own.isPastPivot = true;
    for (Case parent : cases.values()) {
      require(
          !own.isChildOf(parent) || !parent.hasUndone || parent.ignoresChildren,
          4,
          "%s goes on past its pivot, after its parent has undone a step",
          own.name);
    }
  }

  void undoBegins(Case own, Execution execution, String step) {
    if (execution.hasGivenUp(step)) {
      return;
    }
    own.hasUndone = true;
    require(!own.kept.contains(step), 4, "%s of %s is undone behind a pivot", step, own.name);
    require(
        !execution.hasReturned()
            || execution.mayFailAfterReturn()
            || execution.hasSwallowedCancellation()
            || isCancelled(own),
        1,
        "%s of %s is undone after the function has returned",
        step,
        own.name);
    for (Case child : cases.values()) {
      require(
          !child.isChildOf(own)
              || !child.isPastPivot
              || child.last.isPresent()
              || own.ignoresChildren,
          4,
          "%s of %s is undone while its child %s is past its pivot",
          step,
          own.name,
          child.name);
    }
  }

  /// A parent may cancel its child at any time.
  private static boolean isCancelled(Case own) {
    return own.isCancelled || own.name.contains(".");
  }

  synchronized void begin(Call call) {
    calls.add(call);
  }

  synchronized void end(Call call) {
    calls.remove(call);
  }

  /// A limit holds on the present owner of a workflow. After a move, the former owner may still
  /// finish an attempt of the same step, which does not count.
  synchronized void count(String limit, int bound, boolean hasMoved) {
    long running =
        calls.stream()
            .filter(it -> it.limit.equals(limit) && !it.isCutOff.getAsBoolean())
            .map(it -> hasMoved && it.holder instanceof Thread ? it.place : it.holder)
            .distinct()
            .count();
    require(
        running <= bound, 5, "%d run at once under %s, with a bound of %d", running, limit, bound);
  }

  /// Called with the reason of a failure.
  void failedAt(String workflow, String reason) {
    require(!reason.contains("\"inner\""), 7, "a nested step counts as a failure in %s", workflow);
  }

  // --- at the end

  /// @param excused the steps that are outside of the laws
  void ended(String workflow, Phase phase, Set<String> excused) {
    Case own = of(workflow);
    if (phase == Phase.FAILED) {
      List<String> kept = own.last.stream().flatMap(Execution::protectedSteps).toList();
      require(
          kept.stream().allMatch(it -> ledger.standingAt(new Place(workflow, it)) == 0),
          2,
          "a step has made %s fail, although a pivot protects %s",
          workflow,
          kept);
    }
    if (phase == Phase.DONE) {
      require(
          !own.last.orElseThrow().hasSwallowedCancellation(),
          1,
          "%s is DONE after its function has caught a cancellation",
          workflow);
      for (String step : own.last.orElseThrow().uncompensatedSteps().toList()) {
        require(
            ledger.standingAt(new Place(workflow, step)) == 0 || own.waived.contains(step),
            1,
            "%s is DONE, and no operator has heard of the effect of the failed %s",
            workflow,
            step);
      }
      own.last
          .orElseThrow()
          .used()
          .forEach((step, effect) ->
              require(
                  ledger.stands(effect),
                  1,
                  "%s is DONE, but the effect of %s does not stand",
                  workflow,
                  step));
    } else if (phase == Phase.FAILED || phase == Phase.CANCELLED) {
      for (String step : own.owed) {
        require(
            ledger.standingAt(new Place(workflow, step)) == 0
                || own.maybeKept.contains(step)
                || own.waived.contains(step)
                || excused.contains(step),
            2,
            "%s is %s, but the effect of %s stands",
            workflow,
            phase,
            step);
      }
    }
  }
}
