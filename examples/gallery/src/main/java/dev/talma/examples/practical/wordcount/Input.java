package dev.talma.examples.practical.wordcount;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/// An input of the program.
sealed interface Input {

  /// A sample text.
  Input SAMPLE = new Stream("the sample", Input::sample);

  /// A file, or a directory with all files below it.
  record Tree(Path root) implements Input {}

  /// An input that is not a file, such as the standard input.
  record Stream(String name, Opener opener) implements Input {}

  /// An argument that is not a legal file name.
  record Illegal(String name, String why) implements Input {}

  /// Opens the input.
  interface Opener {
    InputStream open() throws IOException;
  }

  /// {@return the input for an argument of the command line}
  static Input named(String argument) {
    if (argument.equals("-")) {
      return new Stream("standard input", Input::standardInput);
    }
    if (argument.isEmpty()) { // Java would take it for the current directory
      return new Illegal(argument, "no such file or directory");
    }
    try {
      return new Tree(Path.of(argument));
    } catch (InvalidPathException e) {
      return new Illegal(argument, "no name of a file in this locale; try LC_ALL=C.UTF-8");
    }
  }

  /// {@return a stream that reads the standard input} Closing this stream does not close the
  /// standard input. So if the program reads the standard input twice, the second stream is empty
  /// and does not throw.
  private static InputStream standardInput() {
    return new FilterInputStream(System.in) {
      @Override
      public void close() {}
    };
  }

  private static InputStream sample() throws IOException {
    InputStream in = Input.class.getResourceAsStream("sample.txt");
    if (in == null) {
      throw new IOException("sample.txt is missing in the program");
    }
    return in;
  }
}
