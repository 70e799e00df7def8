package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;

/// A command that has ended.
record Run(int exitCode, String out, String err) {

  static Run of(Object... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        TalmaCli.commandLine()
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
    return new Run(exitCode, out.toString(), err.toString());
  }

  /// {@return the output} Fails unless the command has succeeded, and has printed all parts.
  String prints(String... parts) {
    assertEquals(0, exitCode, toString());
    for (String part : parts) {
      assertTrue(out.contains(part), part + " is not in " + this);
    }
    return out;
  }

  void fails(int expected, String part) {
    assertEquals(expected, exitCode, toString());
    assertTrue(err.contains(part), part + " is not in " + this);
  }
}
