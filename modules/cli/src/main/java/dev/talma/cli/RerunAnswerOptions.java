package dev.talma.cli;

import dev.talma.durable.Intervention;
import java.util.HashSet;
import java.util.Set;
import picocli.CommandLine.Option;

/// What the operator knows of the steps that a restart or a fork runs again.
final class RerunAnswerOptions {
  @Option(
      names = "--undone",
      paramLabel = "STEP",
      description =
          "A step, by name or key, whose side effect was reversed. It gets a new key. Or a message, by id or class, to drop.")
  private Set<String> undone = new HashSet<>();

  @Option(
      names = "--standing",
      paramLabel = "STEP",
      description = "A step, by name or key, whose side effect remains. It keeps its key.")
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
