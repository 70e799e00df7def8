package dev.talma.benchmarks;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The options of the command line.
///
/// @param rows the rows to measure
/// @param effort the number and the length of the measurements
/// @param sides the systems to compare
/// @param forks the options of the measured JVMs
/// @param json the file for all samples, if the user wants one
/// @param task the task of the program
record Options(
    List<Row> rows,
    Effort effort,
    Set<Side> sides,
    ForkOptions forks,
    Optional<Path> json,
    boolean showsTargets,
    Task task) {

  /// The tasks of the program.
  enum Task {
    MEASURE,
    LIST,
    HELP
  }

  static final String USAGE =
      """
      usage: ./talma bench [NAME... | cluster | durable | all | list] [options]
             ./talma bench publish [FILE.json]
             ./talma bench plot FILE.json FILE.svg

        NAME...            these rows; by default the main rows, without the next two
        cluster            messages and changes in a cluster, in about ten minutes
        durable            durable actors on SQLite and PostgreSQL, in about ten minutes
        all                all rows
        list               only list the rows
        publish            measures the rows of docs/manual/performance.md in about an hour,
                           and writes its tables and plots; with a file, takes the figures from there
        plot               draws the row 'scale' or 'overload' of a file that --json has written

        --full             more and longer measurements, for figures to publish
        --sides A,B        only these of pekko, pekko-events, pekko-tuned, dbos, dbos-25, dbos-50,
                           handler, loop, beam, beam-tuned, groups, single
        --collector NAME   g1 (the default), parallel, serial or z
        --compact-headers  with -XX:+UseCompactObjectHeaders
        --jvm OPTION       one more option for the measured JVMs; may be repeated
        --json FILE        also write all samples to a file
        --targets          also show the project's own targets, for contributors
        --help             this
      """;

  /// Says that the command line is wrong.
  static final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UsageException(String message) {
      super(message);
    }
  }

  /// {@return the options with which the published figures are measured}
  static Options toPublish(Path json) {
    Options usual = parse();
    return new Options(
        PublishedTables.rows(),
        usual.effort,
        usual.sides,
        usual.forks,
        Optional.of(json),
        false,
        Task.MEASURE);
  }

  static Options parse(String... arguments) {
    return new Parser(List.of(arguments)).parse();
  }

  private static final class Parser {
    private final List<String> left;
    private final Set<Row> rows = new LinkedHashSet<>();
    private final List<String> jvm = new ArrayList<>();
    private Effort effort = Effort.QUICK;
    private Set<Side> sides = EnumSet.allOf(Side.class);
    private ForkOptions.Collector collector = ForkOptions.Collector.G1;
    private boolean compactHeaders;
    private boolean showsTargets;
    private Optional<Path> json = Optional.empty();
    private Task task = Task.MEASURE;

    Parser(List<String> arguments) {
      left = new ArrayList<>(arguments);
    }

    Options parse() {
      while (!left.isEmpty()) {
        var word = left.removeFirst();
        switch (word) {
          case "--full" -> effort = Effort.FULL;
          case "--sides" -> sides = sides(valueOf(word));
          case "--collector" -> collector = ForkOptions.Collector.of(valueOf(word));
          case "--compact-headers" -> compactHeaders = true;
          case "--targets" -> showsTargets = true;
          case "--jvm" -> jvm.add(valueOf(word));
          case "--json" -> json = Optional.of(Path.of(valueOf(word)));
          case "--help", "-h" -> task = Task.HELP;
          case "list" -> task = Task.LIST;
          case "all" -> rows.addAll(Catalogue.rows());
          case "cluster" -> add(Row.Group.CLUSTER);
          case "durable" -> add(Row.Group.DURABLE);
          default -> rows.add(row(word));
        }
      }
      if (rows.isEmpty()) {
        add(Row.Group.STANDARD);
      }
      return new Options(
          List.copyOf(rows),
          effort,
          sides,
          new ForkOptions(collector, compactHeaders, jvm),
          json,
          showsTargets,
          task);
    }

    private void add(Row.Group group) {
      Catalogue.rows().stream().filter(row -> row.group() == group).forEach(rows::add);
    }

    private String valueOf(String option) {
      if (left.isEmpty()) {
        throw new UsageException(option + " needs a value");
      }
      return left.removeFirst();
    }

    private static Set<Side> sides(String names) {
      var sides = EnumSet.noneOf(Side.class);
      for (var name : names.split(",", -1)) {
        sides.add(
            EnumSet.allOf(Side.class).stream()
                .filter(side -> side.key().equals(name))
                .findFirst()
                .orElseThrow(() -> new UsageException("no side is called '" + name + "'")));
      }
      return sides;
    }

    private static Row row(String name) {
      return Catalogue.rows().stream()
          .filter(row -> row.name().equals(name))
          .findFirst()
          .orElseThrow(() ->
              new UsageException(
                  name.startsWith("-")
                      ? "there is no option " + name
                      : "no row is called '%s'; see ./talma bench list".formatted(name)));
    }
  }
}
