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

  /// {@return a change with these answers}
  Intervention addTo(Intervention change) {
    try {
      return undone.isEmpty() && standing.isEmpty() ? change : change.withSteps(undone, standing);
    } catch (IllegalStateException _) {
      throw CommandFailure.wrongUse("--undone and --standing are only for restart and fork");
    }
  }
}
