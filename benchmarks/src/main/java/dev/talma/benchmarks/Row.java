package dev.talma.benchmarks;

import java.util.List;
import java.util.function.Predicate;

/// One or more lines of the table that are measured together. The user of the benchmarks chooses
/// rows by name.
///
/// @param name the name on the command line
/// @param description describes the measured operation
/// @param group the group of rows to which this row belongs
/// @param processes how many processes run for each compared system
/// @param lines the lines, in order
record Row(String name, String description, Group group, Processes processes, List<Line> lines) {
  /// The groups into which the list of all rows is divided.
  enum Group {
    /// The rows that run if the user names no row.
    STANDARD("the main rows:"),
    /// Rows about messages and changes in a cluster, which the user selects with the name
    /// `cluster`.
    CLUSTER("of clusters, all of them with 'cluster':"),
    /// Rows about the time until a lost node is removed. A row of this group takes minutes, so it
    /// runs only if the user names it.
    CLUSTER_LOSS("of clusters that lose a node, a minute or two each:"),
    /// Rows about durable actors, which the user selects with the name `durable`.
    DURABLE("of durable actors, all of them with 'durable':"),
    /// Rows about a million durable actors, reminders or messages. They run only if the user names
    /// them.
    DURABLE_SIZE("of large stores, about ten minutes each:"),
    /// Rows about workflows. They run only if the user names them.
    WORKFLOWS("of workflows, about two minutes each:"),
    /// Rows without targets, which run only if the user names them.
    CLASSIC("further rows:");

    private final String title;

    Group(String title) {
      this.title = title;
    }

    String title() {
      return title;
    }
  }

  /// How many processes run for each compared system.
  enum Processes {
    /// One process, because the figures hardly differ between processes.
    ONE,
    /// Several processes, because the figures differ between processes.
    SEVERAL,
    /// At least five processes, because a peer's figure can differ by a factor of two between them.
    MANY,
    /// Many processes, because each process gives only one sample.
    ONE_PER_SAMPLE;

    int count(Effort effort) {
      return switch (this) {
        case ONE -> 1;
        case SEVERAL -> effort.forks();
        case MANY -> Math.max(5, effort.forks());
        case ONE_PER_SAMPLE -> effort.rounds();
      };
    }
  }

  Row {
    lines = List.copyOf(lines);
  }

  /// {@return a copy of this row with another number of processes}
  Row with(Processes number) {
    return new Row(name, description, group, number, lines);
  }

  /// {@return a copy of this row with only the lines whose keys match}
  Row withOnly(Predicate<String> keys) {
    var kept = lines.stream().filter(line -> keys.test(line.key())).toList();
    return new Row(name, description, group, processes, kept);
  }
}
