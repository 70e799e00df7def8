package dev.talma.cli;

import dev.talma.durable.Intervention;
import java.util.HashSet;
import java.util.Set;
import picocli.CommandLine.Option;

/// What the operator knows of the steps that a restart or a fork runs again.
final class Answers {
  @Option(
      names = "--undone",
      paramLabel = "STEP",
      description =
          "The effect of this step was taken back, so it gets a new key. A name or a key. The id or class of a message drops it.")
  private Set<String> undone = new HashSet<>();

  @Option(
      names = "--standing",
      paramLabel = "STEP",
      description = "The effect of this step stands, so it keeps its key. A name or a key.")
  private Set<String> standing = new HashSet<>();

  @Option(
      names = "--override",
      description =
          "Also restarts or forks a strict workflow. The laws of workflows do not cover that.")
  private boolean isOverride;

  /// {@return a change with these answers}
  Intervention addTo(Intervention change) {
    try {
      Intervention answered =
          undone.isEmpty() && standing.isEmpty() ? change : change.withSteps(undone, standing);
      return isOverride ? answered.withOverride() : answered;
    } catch (IllegalStateException _) {
      throw CommandFailure.wrongUse(
          isOverride
              ? "--override is only for restart and fork"
              : "--undone and --standing are only for restart and fork");
    }
  }
}
