package dev.talma.workflow.internal.decide;

import dev.talma.spi.PlainText;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Command;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds the workflows below a restart or a fork that have run again since their failure. It has no
/// effects.
///
/// @param answers how the descendants stand, by their names
record DescendantRerunCheck(Map<String, Command.Standing> answers) {
  /// A workflow that does not answer may have run again.
  boolean isMended(String failed) {
    return Optional.ofNullable(answers.get(failed))
        .map(it -> it.isOpen() || it.is(Phase.DONE))
        .orElse(true);
  }

  /// {@return a failed workflow, and those whose failures it has got, at any depth}
  Set<String> from(String failed) {
    Set<String> all = new LinkedHashSet<>(List.of(failed));
    for (Deque<String> left = new ArrayDeque<>(all); !left.isEmpty(); ) {
      Optional.ofNullable(answers.get(left.remove()))
          .ifPresent(it -> it.failed().stream().filter(all::add).forEach(left::add));
    }
    return all;
  }

  /// {@return why the failure of a workflow hides the effects of another one}
  Optional<String> refusal(String failed) {
    return from(failed).stream()
        .filter(it -> !isMended(failed) && isMended(it))
        .findFirst()
        .map(
            it ->
                "\"%s\" may have run again since \"%s\" has failed. Restart the workflows between first, or name the latter as standing"
                    .formatted(PlainText.of(it), PlainText.of(failed)));
  }
}
