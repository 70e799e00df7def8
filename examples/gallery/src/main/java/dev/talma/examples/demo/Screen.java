package dev.talma.examples.demo;

import java.io.Console;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;

/// Shows the pictures. Only one thread at a time may use a screen.
sealed interface Screen permits LiveScreen, PlainScreen {

  /// Shows a picture.
  void show(Picture picture);

  /// Shows the last picture, and lines of text below the picture.
  void end(Picture picture, List<String> lines);

  /// {@return a screen that draws on the terminal; without a terminal, a screen that prints lines}
  ///
  /// @param plain whether to print lines even on a terminal
  /// @param out the output
  static Screen on(boolean plain, PrintStream out) {
    boolean terminal =
        Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()
            && !"dumb".equals(System.getenv("TERM"));
    if (plain || !terminal) {
      return new PlainScreen(out);
    }
    boolean colours = System.getenv("NO_COLOR") == null;
    return new LiveScreen(out, new Painter(colours));
  }
}
