package dev.talma.benchmarks;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A table of the page about performance.
///
/// @param name the name in the comment that marks the table's place on the page
record PublishedTable(String name, List<Column> columns, List<Entry> entries) {
  /// Plain JDBC shows what the database can do. It does not do a library's work, so it cannot win.
  /// Neither does Talma compete with itself.
  private static final Set<Side> BASELINES = Set.of(Side.GROUPS, Side.SINGLE, Side.BASELINE);

  record Column(Side side, String title) {}

  /// A row of the table.
  ///
  /// @param key the [line][Line#key()] that has the figures
  /// @param sides the systems whose figures the row may show
  record Entry(String title, String key, Set<Side> sides) {
    Entry(String title, String key) {
      this(title, key, Set.of(Side.values()));
    }
  }

  Entry entry(String key) {
    return entries.stream().filter(entry -> entry.key.equals(key)).findFirst().orElseThrow();
  }

  /// {@return the columns that have a figure in a row}
  List<Column> measured(Report report, Entry entry) {
    return columns.stream()
        .filter(column -> entry.sides.contains(column.side))
        .filter(column -> report.find(entry.key, column.side).isPresent())
        .toList();
  }

  /// {@return the systems that win a row}
  Set<Side> best(Report report, Entry entry) {
    return report.best(
        entry.key,
        measured(report, entry).stream()
            .map(Column::side)
            .filter(side -> !BASELINES.contains(side))
            .toList());
  }

  /// {@return the table in Markdown} The best figure of each row is bold.
  String markdown(Report report) {
    var text = new StringBuilder();
    text.append(row("", "", columns.stream().map(Column::title)));
    text.append("|---".repeat(columns.size() + 2)).append("|\n");
    for (Entry entry : entries) {
      Stream<String> cells = columns.stream().map(column -> cell(report, entry, column));
      text.append(row(entry.title, report.unit(entry.key), cells));
    }
    return text.toString();
  }

  private static String row(String title, String unit, Stream<String> cells) {
    return Stream.concat(Stream.of(title, unit), cells)
        .map(cell -> cell.isEmpty() ? " " : " " + cell + " ")
        .collect(Collectors.joining("|", "|", "|\n"));
  }

  private String cell(Report report, Entry entry, Column column) {
    if (!measured(report, entry).contains(column)) {
      return "–";
    }
    String figure = report.figure(entry.key, column.side);
    return best(report, entry).contains(column.side) ? "**" + figure + "**" : figure;
  }
}
