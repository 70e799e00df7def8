package dev.talma.workflow.inspect;

import dev.talma.ActorSystem;
import dev.talma.admin.Operable;
import dev.talma.durable.ActorId;
import dev.talma.workflow.internal.model.Call;
import dev.talma.workflow.internal.model.Failure;
import dev.talma.workflow.internal.model.StepInProgress;
import dev.talma.workflow.internal.type.WorkflowTypeAdminQueries;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A step that runs now, or keeps failing.
///
/// @param attempt the number of the running attempt, or of the last failed one; from 1. It is 0 if
///   the number is not known
/// @param since when the running attempt began, or the last one failed
/// @param error the exception of the last failed attempt; may be the empty text
/// @param runner the path of the actor that runs it; the empty text if that is not known
/// @param key see [Step#key()]; empty if it is not known
public record LiveStep(
    ActorId workflow,
    String kind,
    String name,
    int attempt,
    Instant since,
    String error,
    String runner,
    Optional<String> key) {
  /// {@return the attempts whose code runs on this node, the oldest first} Does not wait.
  public static List<LiveStep> running(ActorSystem system) {
    return types(system)
        .flatMap(it -> it.running(system).stream())
        .map(it -> of(it, it.step().knownNextAttempt()))
        .sorted(Comparator.comparing(LiveStep::since))
        .toList();
  }

  /// {@return the steps that have failed three times on this node, and are tried again} Those with
  /// the most attempts come first. A node remembers 1,000 for each type. Does not wait.
  public static List<LiveStep> failing(ActorSystem system) {
    return types(system)
        .flatMap(it -> it.failing(system).stream())
        .map(it -> of(it, it.step().attempts()))
        .sorted(Comparator.comparingInt(LiveStep::attempt).reversed())
        .toList();
  }

  private static Stream<WorkflowTypeAdminQueries> types(ActorSystem system) {
    return Operable.in(system).values().stream()
        .filter(WorkflowTypeAdminQueries.class::isInstance)
        .map(WorkflowTypeAdminQueries.class::cast);
  }

  static LiveStep of(StepInProgress live, int attempt) {
    Call call = live.step().toCall();
    return new LiveStep(
        live.workflow(),
        Step.words(call),
        call.name(),
        attempt,
        live.since(),
        live.step().failure().map(Failure::toString).orElse(""),
        live.runner(),
        Step.keyOf(live.step()));
  }
}
