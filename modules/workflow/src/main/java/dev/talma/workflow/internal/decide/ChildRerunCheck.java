package dev.talma.workflow.internal.decide;

import dev.talma.spi.PlainText;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Forecast;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Decides whether a new run of an ended child fits the workflows above it. It does if all of them
/// have failed, and can go back to it: an operator restarts them next. It has no effects.
///
/// @param answers how the ancestors stand, by their names
record ChildRerunCheck(Map<String, Command.Standing> answers) {
  /// {@return the open question about a parent}
  Optional<Forecast.Question> question(String child, String parent) {
    return doubt(child, parent, new HashSet<>())
        .map(
            why ->
                new Forecast.Question(
                    parent,
                    why + ". To run the child nevertheless, name its parent as standing",
                    false));
  }

  private Optional<String> doubt(String child, String parent, Set<String> seen) {
    Command.Standing answer = answers.get(parent);
    String why;
    if (answer == null) {
      why = "does not answer";
    } else if (answer.undos().contains(child)) {
      why = "has run its undo for the child, which may have taken back the child's steps";
    } else if (answer.startsAfterPivot().contains(child)) {
      return answer.parents().stream()
          .filter(seen::add)
          .flatMap(it -> doubt(parent, it, seen).stream())
          .findFirst();
    } else {
      why =
          "has gone on after the child's end, or was cancelled, and would not hear of the new run";
    }
    return Optional.of("the workflow " + PlainText.of(parent) + " " + why);
  }

  /// {@return the lines of a preview}
  List<String> advice() {
    return answers.entrySet().stream()
        .filter(it -> it.getValue().is(Phase.FAILED))
        .map(
            it ->
                "The workflow %s has failed, and uses the new run only if you restart it, too"
                    .formatted(PlainText.of(it.getKey())))
        .sorted()
        .toList();
  }
}
