package dev.talma.plumbing;

import dev.talma.spi.PlainText;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads the name of a file as people type it. For example, a properties file keeps an invisible blank
/// after `shop.db`, which must not open a new, empty store.
public final class ConfiguredPath {
  private ConfiguredPath() {}

  /// {@return the path without the blanks and line ends around it} If only the file with these characters
  /// exists, the result is that file, because it has the data.
  ///
  /// @param given the path as it was configured
  /// @throws IllegalArgumentException if both files exist
  public static Path of(Path given) {
    String text = given.toString();
    if (text.equals(text.strip())) {
      return given;
    }
    Path stripped = given.getFileSystem().getPath(text.strip());
    if (!Files.exists(given)) {
      return stripped;
    }
    if (Files.exists(stripped)) {
      throw new IllegalArgumentException(
          "The configured name \"%s\" begins or ends with a blank or a line end, and both that file and \"%s\" exist. Keep the one with your data under the second name, and move the other one away"
              .formatted(PlainText.of(text), PlainText.of(stripped.toString())));
    }
    return given;
  }
}
