package dev.talma.examples.practical.wordcount;

import dev.talma.Actor;
import dev.talma.Request;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;

/// The only actor that writes to the terminal, so that error messages and the progress bar do not
/// mix. Error messages go to the standard error, and the bar goes to the terminal. Without a
/// terminal, there is no bar.
final class Screen {

  sealed interface Message {}

  /// Shows a line.
  record Complain(String line) implements Message {}

  /// Sets the total number of bytes, for the progress bar.
  record Expect(long bytes) implements Message {}

  /// Reports how many bytes were counted since the last message of this type.
  record Done(long bytes) implements Message {}

  private record Redraw() implements Message {}

  /// Erases the progress bar. The reply comes when the bar is erased and all error messages are
  /// shown.
  record Clear() implements Message, Request<Message, Boolean> {}

  static Actor<Message> screen(PrintStream err, Optional<PrintWriter> terminal) {
    return (mailbox, ctx) -> {
      var bar = new ProgressBar(terminal);
      if (terminal.isPresent()) {
        ctx.scheduleEvery(new Redraw(), Duration.ofMillis(100));
      }
      for (var msg : mailbox) {
        switch (msg) {
          case Complain(String line) -> {
            bar.erase();
            err.println("word-count: " + line);
          }
          case Expect(long bytes) -> bar.expect(bytes);
          case Done(long bytes) -> bar.add(bytes);
          case Redraw() -> bar.draw();
          case Clear clear -> {
            bar.erase();
            bar = new ProgressBar(Optional.empty()); // a tick may still come
            err.flush();
            ctx.reply(clear, true);
          }
        }
      }
      bar.erase();
    };
  }

  private Screen() {}
}
