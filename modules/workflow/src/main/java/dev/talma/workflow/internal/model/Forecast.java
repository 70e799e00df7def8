package dev.talma.workflow.internal.model;

import dev.talma.spi.PlainText;
import java.util.List;

/// What a restart or a fork would do.
///
/// @param summary the refusal, if it is not possible as it is asked
/// @param steps a line for each of the first steps that would run again, and advice
/// @param questions all that the operator still has to answer
public record Forecast(
    boolean isPossible, String summary, List<String> steps, List<Question> questions) {
  /// The beginning of the line of a question.
  public static final String OPEN = "open question ";

  /// Something that Talma cannot know.
  ///
  /// @param key what the operator names as standing or as undone
  /// @param mayBeUndone false if the only answer is "standing"
  public record Question(String key, String text, boolean mayBeUndone) {
    @Override
    public String toString() {
      return PlainText.of(key) + ": " + text;
    }
  }
}
