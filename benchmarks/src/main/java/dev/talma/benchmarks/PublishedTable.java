package dev.talma.benchmarks;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A table of the page about performance.
///
/// @param name the name in the comment that marks the table's place on the page
record PublishedTable(String name, List<Column> columns, List<Entry> entries) {
  /// The systems that a user could choose instead of Talma. Plain JDBC is only a baseline.
  private static final Set<Side> PEERS =
      Set.of(Side.PEKKO, Side.PEKKO_EVENTS, Side.DBOS, Side.DBOS_50, Side.SINK, Side.BEAM);

  record Column(Side side, String title) {}

  /// A row of the table.
  ///
  /// @param keys the [lines][Line#key()] whose figures stand together in each cell
  record Entry(String title, List<String> keys) {}

  /// {@return the table in Markdown} A figure of Talma is bold if a peer beats it.
  String markdown(Report report) {
    var text = new StringBuilder();
    text.append(row("", "", columns.stream().map(Column::title)));
    text.append("|---".repeat(columns.size() + 2)).append("|\n");
    for (Entry entry : entries) {
      text.append(
          row(
              entry.title,
              report.unit(entry.keys.getFirst()),
              columns.stream().map(column -> cell(report, entry, column.side))));
    }
    return text.toString();
  }

  private static String row(String title, String unit, Stream<String> cells) {
    return Stream.concat(Stream.of(title, unit), cells)
        .map(cell -> cell.isEmpty() ? " " : " " + cell + " ")
        .collect(Collectors.joining("|", "|", "|\n"));
  }

  private static String cell(Report report, Entry entry, Side side) {
    if (report.find(entry.keys.getFirst(), side).isEmpty()) {
      return "–";
    }
    return entry.keys.stream()
        .map(
            key ->
                isBeaten(report, key, side)
                    ? "**" + report.figure(key, side) + "**"
                    : report.figure(key, side))
        .collect(Collectors.joining(", "));
  }

  private static boolean isBeaten(Report report, String key, Side side) {
    return side.isTalma() && PEERS.stream().anyMatch(peer -> report.beats(key, peer, side));
  }
}
