package dev.talma.observer;

import dev.talma.ActorSystem;
import dev.talma.admin.Operation;
import dev.talma.durable.ActorId;
import dev.talma.durable.Storage;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoredFailure;
import dev.talma.plumbing.SafeToString;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.inspect.AllowedSignal;
import dev.talma.workflow.inspect.CancelOutcome;
import dev.talma.workflow.inspect.Inspection;
import dev.talma.workflow.inspect.KeyFilter;
import dev.talma.workflow.inspect.LiveStep;
import dev.talma.workflow.inspect.ParkedSignal;
import dev.talma.workflow.inspect.Step;
import dev.talma.workflow.inspect.Timeline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Answers the questions about one workflow, and about the steps that this node runs.
///
/// *Threading*: any thread.
record WorkflowReader(ActorSystem system) {
  // The numbers of values that belong to no step.
  static final int RESULT = -1;
  static final int PROGRESS = -2;

  private static final int EVENTS = 500;
  private static final int MOST_LISTED = 100;
  private static final int SHORT = 300;
  private static final int LONG = 4_000;
  private static final int PART = 250_000;

  /// The page asks every two seconds, so a very long journal is shown without its end.
  private static final Duration FOR_JOURNAL = Duration.ofMillis(700);

  String path(ActorId actor) {
    return Storage.of(system).references().refer(actor).path();
  }

  static Optional<Inspection> read(StoreAdmin store, ActorId actor) {
    long end = System.nanoTime() + FOR_JOURNAL.toNanos();
    return Inspection.read(store, actor, read -> read <= EVENTS || end - System.nanoTime() > 0);
  }

  Reply.Workflow shown(StoreAdmin store, ActorId actor, Inspection workflow) {
    Timeline whole = workflow.timeline();
    int longest = whole.steps().size() <= MOST_LISTED ? LONG : SHORT;
    Timeline shown = whole.shortened(EVENTS, longest);
    Function<Optional<String>, List<String>> sibling =
        name -> paths(name.map(it -> new ActorId(actor.type(), it)).stream().toList());
    List<LiveStep> here =
        LiveStep.running(system).stream().filter(it -> it.workflow().equals(actor)).toList();
    var facts =
        new Reply.Facts(
            workflow.whyNotOpen().isEmpty(),
            workflow.offers(),
            Map.of(
                "parent",
                paths(workflow.parents()),
                "child",
                paths(workflow.children()),
                "origin",
                sibling.apply(whole.origin()),
                "fork",
                sibling.apply(whole.fork())),
            workflow.children().size(),
            (here.isEmpty() ? workflow.running() : here)
                .stream().limit(MOST_LISTED).map(this::running).toList(),
            whole.steps().size() - shown.steps().size(),
            !workflow.hasMoreThan(Integer.MAX_VALUE),
            KeyFilter.keysOf(store, actor),
            workflow.uncompensated(),
            Optional.of(workflow.calls(store, here).shortened(EVENTS, longest)),
            AllowedSignal.of(system, actor.type()),
            Optional.of(parkedSignals(store, actor, workflow)));
    return new Reply.Workflow(
        actor.type(),
        actor.name(),
        shortened(StoredWorkflow.of(workflow, EVENTS)),
        Optional.of(shown),
        Optional.of(system.settings().timeSource().now()),
        Optional.of(facts));
  }

  /// See [Reply.Facts#parkedSignals()]. Only the end of a workflow parks its signals.
  private static Map<String, String> parkedSignals(
      StoreAdmin store, ActorId actor, Inspection workflow) {
    Map<String, Long> entries = new HashMap<>();
    workflow.timeline().steps().stream()
        .filter(it -> it.kind().equals("message"))
        .forEach(it -> entries.put(it.name(), it.number()));
    Map<String, String> parked = new HashMap<>();
    if (!entries.isEmpty() && workflow.whyNotOpen().isPresent()) {
      for (StoredFailure work : store.parkedOf(actor)) {
        ParkedSignal.in(work.message())
            .map(it -> entries.get(it.messageClass() + " " + it.id()))
            .ifPresent(number -> parked.put(number.toString(), work.id()));
      }
    }
    return parked;
  }

  private List<String> paths(List<ActorId> actors) {
    return actors.stream().limit(MOST_LISTED).map(this::path).toList();
  }

  private static StoredWorkflow shortened(StoredWorkflow whole) {
    return new StoredWorkflow(
        whole.status(),
        whole.timeline().stream()
            .map(it ->
                new StoredWorkflow.Event(
                    it.number(),
                    it.kind(),
                    it.name(),
                    it.outcome(),
                    SafeToString.cut(it.value(), SHORT)))
            .toList(),
        whole.hasMore(),
        whole.result().map(result -> SafeToString.cut(result, LONG)));
  }

  Reply.Running running(LiveStep step) {
    long age = Duration.between(step.since(), system.settings().timeSource().now()).toMillis();
    return new Reply.Running(
        step.kind(),
        step.name(),
        step.attempt(),
        Math.max(0, age),
        !step.runner().isEmpty(),
        step.key());
  }

  static Reply cancellation(StoreAdmin store, ActorId actor) {
    Inspection workflow = Inspection.read(store, actor).orElse(null);
    if (workflow == null) {
      return new Reply.Failed(Operation.UNCONFIRMED + "the workflow has ended, and is deleted");
    }
    Cancellation outcome = workflow.cancellation();
    return new Reply.Cancelled(
        outcome == Cancellation.PENDING || !workflow.hasSettled(),
        outcome == Cancellation.CANCELLED,
        CancelOutcome.inWords(workflow));
  }

  static Reply value(StoreAdmin store, Question.Value ask) {
    String text =
        Inspection.read(store, ask.workflow(), _ -> ask.number() > 0)
            .flatMap(it -> value(it, ask.number()))
            .orElse("");
    if (ask.from() < 0 || ask.from() >= text.length()) {
      return new Reply.Failed("The store no longer has this value");
    }
    int end = Math.min(text.length(), ask.from() + PART);
    end -= end < text.length() && Character.isLowSurrogate(text.charAt(end)) ? 1 : 0;
    return new Reply.Value(text.substring(ask.from(), end), end < text.length());
  }

  private static Optional<String> value(Inspection workflow, long number) {
    Timeline timeline = workflow.timeline();
    if (number < 0) {
      return number == RESULT ? workflow.result() : timeline.progress();
    }
    return Stream.concat(timeline.steps().stream(), timeline.open().stream())
        .filter(it -> it.number() == number)
        .map(Step::value)
        .findFirst();
  }
}
