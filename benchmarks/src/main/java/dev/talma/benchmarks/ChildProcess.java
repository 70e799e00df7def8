package dev.talma.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Runs a program and returns its output.
final class ChildProcess {
  private static final Duration POLL = Duration.ofSeconds(1);

  private ChildProcess() {}

  /// {@return the lines of the program's standard output}
  ///
  /// @param directory the directory for files with the output
  /// @param timeout the time after which the program is killed
  /// @param command the program and its arguments
  /// @param follower gets each line of the standard output, about a second after it was printed
  /// @throws JobFailedException if the program does not exist, does not end in time, or fails
  static List<String> run(
      Path directory, Duration timeout, List<String> command, Consumer<String> follower)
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
        follow(process, output, timeout, follower);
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

  /// Waits for the end of a process, and passes on the complete lines of its output meanwhile.
  private static void follow(
      Process process, Path output, Duration timeout, Consumer<String> follower)
      throws IOException, InterruptedException, JobFailedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    int passed = 0;
    for (boolean hasEnded = false; !hasEnded; ) {
      hasEnded = process.waitFor(POLL);
      // Files.readString would reject a character that is only half written.
      String text = new String(Files.readAllBytes(output), UTF_8);
      int complete = text.lastIndexOf('\n') + 1;
      text.substring(passed, complete).lines().forEach(follower);
      passed = complete;
      if (!hasEnded && System.nanoTime() - deadline > 0) {
        throw new JobFailedException("did not end within " + timeout.toSeconds() + " s");
      }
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
