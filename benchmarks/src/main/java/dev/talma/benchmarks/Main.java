package dev.talma.benchmarks;

import dev.talma.benchmarks.Measurement.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;

/// Measures Talma and other actor systems, and prints each row when it is measured. Several rows
/// are also printed as one table at the end.
///
/// Each figure is the median of all samples of several new processes. For each row, the compared
/// systems take turns. The exit code is 1 if a job failed, and 2 if the command line is wrong. A
/// missed target does not change the exit code.
public final class Main {
  private Main() {}

  /// Runs the benchmarks, or lists them.
  ///
  /// @param arguments see `--help`
  public static void main(String... arguments) throws InterruptedException, IOException {
    try {
      if (arguments.length > 0 && arguments[0].equals("plot")) {
        plot(arguments);
        return;
      }
      if (arguments.length > 0 && arguments[0].equals("publish")) {
        System.exit(publish(arguments) ? 0 : 1);
      }
      var options = Options.parse(arguments);
      switch (options.task()) {
        case HELP -> System.out.print(Options.USAGE);
        case LIST -> list();
        case MEASURE -> System.exit(measure(options) ? 0 : 1);
      }
    } catch (Options.UsageException e) {
      System.err.println("bench: " + e.getMessage());
      System.err.print(Options.USAGE);
      System.exit(2);
    }
  }

  private static void plot(String... arguments) throws IOException {
    if (arguments.length != 3) {
      throw new Options.UsageException("plot needs two files, as in: plot scale.json scale.svg");
    }
    write(Path.of(arguments[2]), Plot.of(Files.readString(Path.of(arguments[1]))).svg());
  }

  /// {@return false if a job has failed} The pages stay as they are then.
  private static boolean publish(String... arguments) throws IOException, InterruptedException {
    if (arguments.length > 2 || (arguments.length == 2 && !Files.exists(Path.of(arguments[1])))) {
      throw new Options.UsageException("publish takes no options, and at most one existing file");
    }
    Path root = Path.of(System.getProperty("talma.root", "."));
    if (arguments.length == 2) {
      writePages(root, Path.of(arguments[1]));
      return true;
    }
    if (!JobRunner.hasBeam()) {
      throw new Options.UsageException("publish needs erl and erlc on the PATH, for the BEAM");
    }
    Path samples = Files.createDirectories(root.resolve("target")).resolve("published.json");
    boolean isPublished = false;
    try {
      if (measure(Options.toPublish(samples))) {
        writePages(root, samples);
        isPublished = true;
      }
    } finally {
      if (!isPublished) {
        System.err.printf(
            """
            bench: the run is not published. The samples of each finished row are in %1$s
            When that file has all figures, publish it with: ./talma bench publish %1$s
            """,
            samples);
      }
    }
    return isPublished;
  }

  private static void writePages(Path root, Path samples) throws IOException {
    String json = Files.readString(samples);
    for (var file : new Pages(new Report(json)).in(root).entrySet()) {
      Files.createDirectories(file.getKey().getParent());
      write(file.getKey(), file.getValue());
    }
    write(root.resolve(Pages.SAMPLES), json);
  }

  private static void list() {
    for (var group : Row.Group.values()) {
      System.out.println(group.title());
      Catalogue.rows().stream()
          .filter(row -> row.group() == group)
          .forEach(row -> System.out.printf("  %-22s %s%n", row.name(), row.description()));
    }
  }

  private static boolean measure(Options options) throws InterruptedException, IOException {
    var sides = EnumSet.copyOf(options.sides());
    boolean beam = JobRunner.hasBeam();
    if (!beam) {
      sides.removeIf(side -> side.untuned() == Side.BEAM);
    }
    var machine = Machine.here();
    System.out.printf(
        """
        %s · %s%s
        %d cores, %s, %s%s
        %s
        %s
        %s
        """,
        machine.date(),
        machine.jdk(),
        machine.otp().map(release -> " · Erlang/OTP " + release).orElse(""),
        machine.cores(),
        machine.processor(),
        machine.system(),
        beam ? "" : " · without the BEAM (erl and erlc are not on the PATH)",
        machine.wakeUp(),
        options.forks(),
        options.effort());
    Machine.disturbance()
        .ifPresent(load -> System.out.printf("The machine is busy (load %.1f).%n", load));
    System.out.println();

    var table = new Table(sides, options.showsTargets());
    var results = new ArrayList<Result>();
    var progress = new Progress(options.rows().size());
    try (var jobRunner = new JobRunner(options.effort(), options.forks(), progress::show)) {
      for (var row : options.rows()) {
        progress.next(row);
        var measurement = new Measurement(jobRunner, sides, options.effort());
        var ofRow = new Table(sides, options.showsTargets());
        for (var result : measurement.measure(row)) {
          results.add(result);
          table.add(result);
          ofRow.add(result);
        }
        progress.end();
        System.out.println(ofRow);
        if (options.json().isPresent()) {
          write(
              options.json().get(),
              JsonReport.of(machine, options.effort(), options.forks(), results));
        }
      }
    }
    if (options.rows().size() > 1) {
      System.out.printf("All rows:%n%n%s%n", table);
    }
    System.out.printf("measured in %s min%n", progress.elapsed());
    return !table.hasFailures();
  }

  private static void write(Path file, String text) throws IOException {
    Files.writeString(file, text);
    System.err.println("written: " + file);
  }
}
