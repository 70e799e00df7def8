package dev.talma.benchmarks;

import java.time.Duration;
import java.time.Instant;

/// Shows the progress on the error output. On a terminal, the progress is one line, which
/// disappears at the end.
final class Progress {
  private final boolean terminal = isTerminal();
  private final Instant begin = Instant.now();
  private final int rows;
  private int row;
  private String name = "";

  Progress(int rows) {
    this.rows = rows;
  }

  @SuppressWarnings(
      "SystemConsoleNull") // since JDK 25, System.console() is null again without a terminal
  private static boolean isTerminal() {
    var console = System.console();
    return console != null && console.isTerminal();
  }

  /// Shows the row that is measured next.
  void next(Row next) {
    row++;
    name = next.name();
    show("");
  }

  /// Shows what the current row does now.
  void show(String activity) {
    var text = "[%d/%d] %s (%s) %s".formatted(row, rows, name, elapsed(), activity).stripTrailing();
    System.err.print(terminal ? "\r\u001b[K" + text : text + "\n");
  }

  void end() {
    if (terminal) {
      System.err.print("\r\u001b[K");
    }
  }

  /// {@return the time since the start}
  String elapsed() {
    var time = Duration.between(begin, Instant.now());
    return "%d:%02d".formatted(time.toMinutes(), time.toSecondsPart());
  }
}
