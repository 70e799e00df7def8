package dev.talma.schedules;

import dev.talma.schedules.weave.JdkPatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Runs a [Search]. It starts a patched JVM with an [Explorer] for each number of cores, one after
/// the other, because the library reads that number only once.
final class Exploration {
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-ea",
          "-Xmx1g",
          "-XX:+UseSerialGC",
          "-XX:CICompilerCount=2", // the machine may have fewer cores than the JVM is told
          "-Djdk.trackAllThreads=false",
          "-Dslf4j.provider=" + LogCheck.class.getName(),
          "-Dslf4j.internal.verbosity=ERROR");

  /// The points of the packages that the scenarios are mostly written for.
  private static final String RUNTIME = "internal\\.((dispatch|mailbox|named)\\.)?[A-Z].*";

  /// What a search has found.
  ///
  /// @param report the failure, if there is one, and the counts of schedules and points
  record Result(boolean passed, String report) {}

  private final Path folder;
  private final StringBuilder report = new StringBuilder();
  private final Map<String, Boolean> reachedPoints = new TreeMap<>();

  private Exploration(Path folder) {
    this.folder = folder;
  }

  /// Explores the library on the class path, which may be an earlier release. The only argument is
  /// the folder for the results.
  static void main(String[] args) throws IOException, InterruptedException {
    Result result = run(Path.of(args[0]));
    System.out.print(result.report());
    System.exit(result.passed() ? 0 : 1);
  }

  /// Runs the search that the system properties select, until its first failure.
  static Result run(Path folder) throws IOException, InterruptedException {
    return new Exploration(folder.toAbsolutePath()).run(Search.fromSystemProperties());
  }

  private Result run(Search search) throws IOException, InterruptedException {
    List<String> patch = JdkPatch.writeTo(folder.resolve("jdk-" + Runtime.version()));
    for (int cores : search.cores()) {
      if (!explore(cores, patch)) {
        return new Result(false, report.toString());
      }
    }
    reportCoverage();
    return new Result(true, report.toString());
  }

  private boolean explore(int cores, List<String> patch) throws IOException, InterruptedException {
    Path results = Files.createDirectories(folder.resolve("cores-" + cores));
    Path output = results.resolve("output.txt");
    Process explorer =
        new ProcessBuilder(command(cores, patch, results))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    int status;
    try {
      status = explorer.waitFor();
    } finally {
      explorer.destroyForcibly();
    }
    report.append(Files.readString(output));
    if (status != 0) {
      report.append("The JVM has ended with the exit code %d.%n".formatted(status));
      return false;
    }
    for (String line : Files.readAllLines(results.resolve(Explorer.POINTS))) {
      reachedPoints.merge(line.substring(2), line.startsWith("+"), Boolean::logicalOr);
    }
    return true;
  }

  private static List<String> command(int cores, List<String> patch, Path results) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(patch);
    command.addAll(JVM_OPTIONS);
    command.add("-XX:ActiveProcessorCount=" + cores);
    for (String property : Search.PROPERTIES) {
      if (System.getProperty(property) != null) {
        command.add("-D" + property + "=" + System.getProperty(property));
      }
    }
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(Explorer.class.getName(), results.toString()));
    return command;
  }

  private void reportCoverage() throws IOException {
    List<String> unreached =
        reachedPoints.entrySet().stream()
            .filter(point -> !point.getValue())
            .map(Map.Entry::getKey)
            .toList();
    Path file = Files.write(folder.resolve("unreached.txt"), unreached);
    report.append("reached " + share(".*") + " synchronisation points in the loaded classes\n");
    report.append("reached " + share(RUNTIME) + " in actors, mailboxes and the dispatcher\n");
    report.append("the other points are in " + file + "\n");
  }

  private String share(String names) {
    List<String> points = reachedPoints.keySet().stream().filter(it -> it.matches(names)).toList();
    return points.stream().filter(reachedPoints::get).count() + " of " + points.size();
  }
}
