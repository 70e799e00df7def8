package dev.talma.workflow.internal.rerun;

import dev.talma.workflow.internal.model.Command;
import dev.talma.workflow.internal.model.Forecast;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Puts into words what a restart or a fork would do.
public final class Previews {
  private Previews() {}

  /// The text is the result of `Intervention.attempt`.
  public static Command.Answer of(
      String workflow,
      Optional<String> refusal,
      List<String> steps,
      List<Forecast.Question> questions) {
    String first =
        refusal.orElse(
            steps.isEmpty()
                ? "No step that %s has made would run again".formatted(workflow)
                : "These steps of %s would run again".formatted(workflow));
    String text = Stream.concat(Stream.of(first), steps.stream()).collect(Collectors.joining("\n"));
    List<String> decided = steps.stream().filter(it -> !it.startsWith(Forecast.OPEN)).toList();
    return new Command.Answer(
        Optional.empty(),
        Optional.of(text),
        Optional.of(new Forecast(refusal.isEmpty(), first, decided, questions)),
        false);
  }
}
