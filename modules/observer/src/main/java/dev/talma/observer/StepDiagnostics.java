package dev.talma.observer;

import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.observer.Reply.Trouble;
import dev.talma.plumbing.ActorInspection;
import dev.talma.plumbing.SafeToString;
import dev.talma.spi.PlainText;
import dev.talma.workflow.inspect.LiveStep;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes the steps of workflows that take long on this node, or keep failing.
///
/// @param running see [LiveStep#running]
record StepDiagnostics(WorkflowReader reader, List<LiveStep> running) {
  private static final Duration SLOW = Duration.ofSeconds(10);
  private static final int MOST_GROUPS = 20;
  private static final int MOST_NAMED = 5;
  private static final int SHORT = 300;

  static StepDiagnostics of(ActorSystem system) {
    return new StepDiagnostics(new WorkflowReader(system), LiveStep.running(system));
  }

  /// {@return the paths of the actors that run the steps}
  Set<String> runners() {
    return running.stream().map(LiveStep::runner).collect(Collectors.toSet());
  }

  /// {@return the oldest running step of each of some workflows, by their paths}
  Map<String, Reply.Running> stepsOf(List<String> paths) {
    Set<ActorId> wanted =
        paths.stream().flatMap(it -> ActorTree.named(it).stream()).collect(Collectors.toSet());
    return running.stream()
        .filter(it -> wanted.contains(it.workflow()))
        .collect(
            Collectors.toMap(
                it -> reader.path(it.workflow()), reader::running, (first, _) -> first));
  }

  List<Trouble> all() {
    Stream<LiveStep> slow =
        running.stream().filter(it -> reader.running(it).age() >= SLOW.toMillis());
    return Stream.concat(
            groups(LiveStep.failing(reader.system()).stream()).map(this::failing),
            groups(slow).map(this::slow))
        .toList();
  }

  private static Stream<List<LiveStep>> groups(Stream<LiveStep> steps) {
    return steps
        .collect(
            Collectors.groupingBy(StepDiagnostics::words, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .limit(MOST_GROUPS);
  }

  private static String words(LiveStep step) {
    return "The %s \"%s\" of %s"
        .formatted(step.kind(), PlainText.of(step.name()), step.workflow().type());
  }

  private Trouble slow(List<LiveStep> steps) {
    LiveStep first = steps.getFirst();
    String place =
        reader
            .system()
            .find(first.runner())
            .flatMap(ActorInspection::of)
            .map(it -> PageStrings.place(it.stack()))
            .orElse("");
    return trouble(
        "slow_steps",
        steps,
        "has run for " + reader.running(first).age() / 1_000 + " s",
        "The longest is "
            + (first.attempt() > 0 ? "attempt " + first.attempt() : "a retry")
            + place
            + ".",
        "Look at the service that it calls. The attempt is interrupted at the time limit of its Retry.");
  }

  private Trouble failing(List<LiveStep> steps) {
    LiveStep first = steps.getFirst();
    return trouble(
        "failing_steps",
        steps,
        "keeps failing",
        "Attempt "
            + first.attempt()
            + " has failed with "
            + PlainText.of(SafeToString.cut(first.error(), SHORT)),
        "The step is tried again by itself. Repair the cause. The list of workflows finds all with this cause.");
  }

  private Trouble trouble(
      String kind, List<LiveStep> steps, String verb, String detail, String advice) {
    List<ActorId> all = steps.stream().map(LiveStep::workflow).distinct().toList();
    List<String> paths = all.stream().limit(MOST_NAMED).map(reader::path).toList();
    String more =
        all.size() > MOST_NAMED
            ? " and at least " + PageStrings.number(all.size() - MOST_NAMED) + " more"
            : "";
    String step = words(steps.getFirst());
    return new Trouble(
        Trouble.Kind.DEGRADED,
        paths,
        step + " " + verb,
        "In " + String.join(", ", paths) + more + ". " + detail,
        advice,
        Optional.empty(),
        Optional.of(new Reply.Reported(kind, step + " on " + reader.system().name())),
        Optional.empty());
  }
}
