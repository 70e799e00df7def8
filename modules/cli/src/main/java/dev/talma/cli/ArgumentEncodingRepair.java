package dev.talma.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Gets back the characters that Java has lost of the command line. Without a locale, as under
/// cron, it replaces each byte above 127.
final class ArgumentEncodingRepair {
  private static final char REPLACEMENT = 0xFFFD;

  private ArgumentEncodingRepair() {}

  /// {@return the arguments as they were typed}
  ///
  /// @param commandLine has the bytes of all arguments of the process, each with a NUL after it
  /// @throws CommandFailure if an argument stays unreadable
  static String[] of(String[] decoded, Path commandLine) {
    String[] typed = decoded.clone();
    for (int i = 0; i < typed.length; i++) {
      if (typed[i].indexOf(REPLACEMENT) >= 0) {
        String ascii = ascii(typed[i]);
        String refusal =
            "Nothing was done, because argument %d has unreadable characters. Write it in UTF-8, and set LC_ALL=C.UTF-8"
                .formatted(i + 1);
        typed[i] =
            read(commandLine, typed.length - i)
                .filter(it -> ascii(it).equals(ascii))
                .orElseThrow(() -> CommandFailure.wrongUse(refusal));
      }
    }
    return typed;
  }

  private static String ascii(String text) {
    return text.replaceAll("\\P{ASCII}+", "?");
  }

  private static Optional<String> read(Path commandLine, int fromEnd) {
    try {
      String[] all = Files.readString(commandLine).split("\0", -1);
      return fromEnd < all.length ? Optional.of(all[all.length - 1 - fromEnd]) : Optional.empty();
    } catch (IOException _) {
      return Optional.empty(); // only Linux has the file, and its bytes may be no UTF-8
    }
  }
}
