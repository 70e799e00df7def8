package dev.talma.workflow.inspect;

import dev.talma.ActorSystem;
import dev.talma.admin.Operable;
import dev.talma.admin.Operation;
import dev.talma.durable.Intervention;
import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Forecast;
import dev.talma.workflow.internal.type.WorkflowTypeAdminQueries;
import java.util.List;

/// What a restart or a fork would do.
///
/// @param isPossible whether it would be carried out as it is asked
/// @param summary otherwise the refusal
/// @param steps a line for each of the first steps that would run again, and advice
/// @param questions all that the operator still has to answer
public record Preview(
    boolean isPossible, String summary, List<String> steps, List<OpenQuestion> questions) {

  /// Something that Talma cannot know.
  ///
  /// @param key what the operator names in [Intervention#withSteps]
  /// @param mayBeUndone false if the only answer is "standing"
  public record OpenQuestion(String key, String text, boolean mayBeUndone) {}

  /// {@return the preview of a restart or a fork} The exceptions are those of [Intervention#attempt].
  public static Preview of(Intervention rerun, ActorSystem system) {
    Operation operation = Operation.of(rerun.asPreview()).orElseThrow();
    if (!(Operable.in(system).get(rerun.type()) instanceof WorkflowTypeAdminQueries type)) {
      throw operation.notFor(rerun.type());
    }
    Command.Answer answer = type.answer(system, operation);
    return answer
        .forecast()
        .map(Preview::of)
        .orElseGet(() -> rejected(answer.refusal().orElse("")));
  }

  private static Preview rejected(String why) {
    return new Preview(false, why, List.of(), List.of());
  }

  private static Preview of(Forecast forecast) {
    return new Preview(
        forecast.isPossible(),
        forecast.summary(),
        forecast.steps(),
        forecast.questions().stream()
            .map(it -> new OpenQuestion(it.key(), it.text(), it.mayBeUndone()))
            .toList());
  }
}
