package dev.talma.examples.cluster;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// The `--help` texts of the commands of `./talma`. The texts are in files, so the script can print
/// a text without building the program.
public final class Usage {
  private Usage() {}

  /// {@return the help text of a command}
  ///
  /// @param command the name of the command, such as `node`
  public static String of(String command) {
    String file = command + ".txt";
    try (var in = Usage.class.getResourceAsStream(file)) {
      if (in == null) {
        throw new FileNotFoundException(file);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
