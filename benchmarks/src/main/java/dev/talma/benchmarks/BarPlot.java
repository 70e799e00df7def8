package dev.talma.benchmarks;

import dev.talma.benchmarks.PublishedTable.Column;
import dev.talma.benchmarks.PublishedTable.Entry;
import dev.talma.benchmarks.Svg.Color;
import java.util.List;
import java.util.Set;

/// Draws rows of a published table, each as a panel with one bar for each system. A peer's bar is that of
/// its best set-up in the row. The rows differ in their units, so each panel has its own scale, which begins at zero.
///
/// @param keys the [lines][Line#key()] of the rows to draw
record BarPlot(String title, PublishedTable table, List<String> keys) {
  private static final int PANELS_PER_ROW = 2;
  private static final int PANEL_WIDTH = (Svg.WIDTH - Svg.MARGIN) / PANELS_PER_ROW;
  private static final int TOP = 62;
  private static final int LINE_HEIGHT = 20;
  private static final int BAR_HEIGHT = 14;
  private static final int FIGURE_WIDTH = 84;

  /// An estimate for a wide font, because the reader's browser chooses the font.
  private static final int LETTER_WIDTH = 7;

  /// {@return the text of the SVG file}
  String svg(Report report) {
    List<Entry> rows = keys.stream().map(table::entry).toList();
    // A panel also has a line for its title, one for its unit, and an empty one.
    int bars = rows.stream().mapToInt(row -> bars(report, row).size()).max().orElse(0);
    int panelHeight = (bars + 3) * LINE_HEIGHT;
    int height = TOP + Math.ceilDiv(rows.size(), PANELS_PER_ROW) * panelHeight + 6;
    var svg = new Svg(height, title, report.caption("publish"));
    for (int i = 0; i < rows.size(); i++) {
      int left = Svg.MARGIN + (i % PANELS_PER_ROW) * PANEL_WIDTH;
      int top = TOP + (i / PANELS_PER_ROW) * panelHeight;
      panel(svg, report, rows.get(i), left, top);
    }
    return svg.toString();
  }

  private void panel(Svg svg, Report report, Entry entry, int left, int top) {
    String key = entry.key();
    String scale =
        report.isRate(key)
            ? "per second, higher is better"
            : report.unit(key) + ", lower is better";
    svg.text("strong", "start", left, top, entry.title());
    svg.text("", "start", left, top + LINE_HEIGHT - 3, scale);

    List<Column> columns = bars(report, entry);
    Set<Side> best = table.best(report, entry);
    double highest =
        columns.stream().mapToDouble(it -> report.sample(key, it.side()).value()).max().orElse(0);
    int zero = left + nameWidth();
    int room = PANEL_WIDTH - nameWidth() - FIGURE_WIDTH;
    int y = top + 2 * LINE_HEIGHT;
    for (Column column : columns) {
      Side side = column.side();
      int length = (int) Math.ceil(report.sample(key, side).value() / highest * room);
      svg.text("name", "start", left, y, column.title());
      svg.bar(zero, y + 2 - BAR_HEIGHT, length, BAR_HEIGHT, Color.of(side));
      String style = best.contains(side) ? "strong" : "";
      svg.text(style, "start", zero + length + 6, y, report.figure(key, side));
      y += LINE_HEIGHT;
    }
  }

  private List<Column> bars(Report report, Entry entry) {
    return table.measured(report, entry).stream()
        .filter(column -> report.bestSetup(entry.key(), column.side()) == column.side())
        .toList();
  }

  private int nameWidth() {
    int letters = table.columns().stream().mapToInt(it -> it.title().length()).max().orElseThrow();
    return (letters + 2) * LETTER_WIDTH;
  }
}
