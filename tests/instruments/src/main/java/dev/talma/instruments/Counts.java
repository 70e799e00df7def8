package dev.talma.instruments;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.LongAdder;

/// The evidence that the systems of this JVM have used the instruments. `tests/select.sh` adds up
/// the counts of all JVMs, and fails the run if a sum is zero.
final class Counts {
  static final LongAdder SYSTEMS = new LongAdder();
  static final LongAdder METERS = new LongAdder();
  static final LongAdder SPANS = new LongAdder();

  /// The spans in which the MDC has named the actor.
  static final LongAdder LOG_CONTEXTS = new LongAdder();

  private Counts() {}

  static void appendTo(Path file) {
    String line = SYSTEMS + " " + METERS + " " + SPANS + " " + LOG_CONTEXTS + "\n";
    try {
      Files.writeString(file, line, CREATE, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
