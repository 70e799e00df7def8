package dev.talma.admin;

import dev.talma.admin.Operation.Verb;
import dev.talma.durable.Intervention;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The restart or fork of a workflow, with what an operator says of its steps.
///
/// @param fork the name of the fork; the empty text for a restart
/// @param step the first step that runs again in the fork
/// @param isOverride whether the workflow may be strict
public record Rerun(
    String workflow,
    String fork,
    String step,
    Set<String> undone,
    Set<String> standing,
    boolean isPreview,
    boolean isOverride) {

  /// {@return the parts of a change}
  ///
  /// @throws IllegalStateException if the change is no restart and no fork
  public static Rerun of(Intervention wanted) {
    return Operation.of(wanted)
        .filter(
            it -> Set.of(Verb.RESTART, Verb.FORK, Verb.RERUN, Verb.OVERRIDE).contains(it.verb()))
        .map(Rerun::of)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "Only a restart or a fork runs steps again, and this is: " + wanted));
  }

  public static Rerun of(Operation operation) {
    List<String> given =
        Stream.concat(operation.arguments().stream(), Stream.generate(() -> "")).limit(6).toList();
    return new Rerun(
        given.get(0),
        given.get(1),
        given.get(2),
        split(given.get(3)),
        split(given.get(4)),
        Boolean.parseBoolean(given.get(5)),
        operation.verb() == Verb.OVERRIDE);
  }

  public Rerun withSteps(Set<String> undoneSteps, Set<String> standingSteps) {
    return new Rerun(workflow, fork, step, undoneSteps, standingSteps, isPreview, isOverride);
  }

  public boolean isFork() {
    return !(fork + step).isEmpty();
  }

  public Rerun asPreview() {
    return new Rerun(workflow, fork, step, undone, standing, true, isOverride);
  }

  public Rerun withOverride() {
    return new Rerun(workflow, fork, step, undone, standing, isPreview, true);
  }

  /// {@return the change} A plain restart or fork has the verb `RESTART` or `FORK`.
  public Intervention toIntervention(String type, String by) {
    if (undone.isEmpty() && standing.isEmpty() && !isPreview && !isOverride) {
      return isFork()
          ? Verb.FORK.of(type, by, workflow, fork, step)
          : Verb.RESTART.of(type, by, workflow);
    }
    return (isOverride ? Verb.OVERRIDE : Verb.RERUN)
        .of(
            type,
            by,
            workflow,
            fork,
            step,
            joined(undone),
            joined(standing),
            Boolean.toString(isPreview));
  }

  String describe(String type) {
    Intervention plain =
        new Rerun(workflow, fork, step, Set.of(), Set.of(), false, false).toIntervention(type, "");
    return (isPreview ? "show what it would do to " : "")
        + plain
        + (isOverride ? ", with an override" : "")
        + (undone.isEmpty() ? "" : ", with " + undone.stream().sorted().toList() + " as undone")
        + (standing.isEmpty()
            ? ""
            : ", with " + standing.stream().sorted().toList() + " as standing");
  }

  private static String joined(Set<String> names) {
    return names.stream()
        .sorted()
        .map(it -> URLEncoder.encode(it, StandardCharsets.UTF_8) + ",")
        .collect(Collectors.joining());
  }

  private static Set<String> split(String names) {
    List<String> parts = List.of(names.split(",", -1));
    return parts.subList(0, parts.size() - 1).stream()
        .map(it -> URLDecoder.decode(it, StandardCharsets.UTF_8))
        .collect(Collectors.toSet());
  }
}
