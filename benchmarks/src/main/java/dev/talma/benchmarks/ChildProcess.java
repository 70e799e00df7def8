package dev.talma.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs a program and returns its output.
final class ChildProcess {
  private ChildProcess() {}

  /// {@return the lines of the program's standard output}
  ///
  /// @param directory the directory for files with the output
  /// @param timeout the time after which the program is killed
  /// @param command the program and its arguments
  /// @throws JobFailedException if the program does not exist, does not end in time, or fails
  static List<String> run(Path directory, Duration timeout, List<String> command)
      throws JobFailedException, InterruptedException {
    var output = directory.resolve("output");
    var errors = directory.resolve("errors");
    try {
      var process =
          new ProcessBuilder(command)
              .redirectOutput(output.toFile())
              .redirectError(errors.toFile())
              .start();
      var killer = new Thread(() -> end(process)); // runs if this JVM ends first
      Runtime.getRuntime().addShutdownHook(killer);
      try {
        if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
          throw new JobFailedException("did not end within " + timeout.toSeconds() + " s");
        }
      } finally {
        end(process);
        Runtime.getRuntime().removeShutdownHook(killer);
      }
      if (process.exitValue() != 0) {
        throw new JobFailedException(
            "%s (exit code %d)".formatted(mainLine(Files.readString(errors)), process.exitValue()));
      }
      return Files.readAllLines(output);
    } catch (IOException e) {
      throw new JobFailedException(e.toString());
    }
  }

  /// Lets the shutdown hooks of a program stop its servers, and then kills what is left.
  private static void end(Process process) {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroy();
    var _ = process.onExit().completeOnTimeout(process, 20, TimeUnit.SECONDS).join();
    process.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  /// {@return the line of the error output that most likely says why the program failed}
  static String mainLine(String errors) {
    var lines = errors.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    return lines.stream()
        .filter(line -> line.contains("Exception") || line.contains("Error"))
        .findFirst()
        .map(line -> line.replace("Exception in thread \"main\" ", ""))
        .orElse(lines.isEmpty() ? "no error output" : lines.getFirst());
  }
}
