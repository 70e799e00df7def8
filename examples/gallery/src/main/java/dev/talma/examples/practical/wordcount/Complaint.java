package dev.talma.examples.practical.wordcount;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;

/// Describes a problem with a file, in the same words as other command line tools.
final class Complaint {
  private Complaint() {}

  /// {@return the problem as one line, even if the name has line breaks}
  static String line(String name, String why) {
    var line = new StringBuilder();
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      line.append(Character.isISOControl(c) ? String.format("\\u%04x", (int) c) : c);
    }
    return (name.isEmpty() ? "''" : line) + ": " + why;
  }

  static String about(IOException e) {
    return switch (e) {
      case NoSuchFileException _ -> "no such file or directory";
      case AccessDeniedException _ -> "permission denied";
      case FileSystemException fs when fs.getReason() != null -> fs.getReason();
      default -> Optional.ofNullable(e.getMessage()).orElse(e.getClass().getSimpleName());
    };
  }
}
