package dev.talma.benchmarks;

import java.util.Locale;

/// The image of a plot. It follows the reader's light or dark theme. It also has its own background,
/// because some browsers give an image the theme of the system instead of that of the page.
final class Svg {
  static final int WIDTH = 760;
  static final int MARGIN = 20;

  private static final String STYLE =
      """
      <style>
      svg { --page: #fcfcfb; --text: #0b0b0b; --soft: #52514e; --grid: #e1e0d9;
        --blue: #1f66c4; --orange: #d95926; --green: #1a8f66; --purple: #a352b5; --sky: #5aaee6;
        --gray: #97958d; font-family: system-ui, sans-serif }
      @media (prefers-color-scheme: dark) {
        svg { --page: #1a1a19; --text: #ffffff; --soft: #c3c2b7; --grid: #3a3a37;
          --blue: #3987e5; --orange: #e8703c; --green: #2fb585; --purple: #c57fd6; --sky: #94d0f7;
          --gray: #7d7c76 } }
      .page { fill: var(--page) } text { fill: var(--soft); font-size: 13px }
      .head, .strong { fill: var(--text); font-weight: 600 } .head { font-size: 16px }
      .name { fill: var(--text) } .small { font-size: 11px } .grid { stroke: var(--grid) }
      .line { fill: none; stroke-width: 2; stroke-linejoin: round }
      </style>\
      """;

  enum Color {
    BLUE,
    ORANGE,
    GREEN,
    PURPLE,
    SKY,
    GRAY;

    /// {@return the color that a system has in all plots, whatever its set-up}
    static Color of(Side side) {
      return switch (side) {
        case HANDLER -> BLUE;
        case LOOP -> SKY;
        case PEKKO, PEKKO_EVENTS, PEKKO_TUNED -> ORANGE;
        case DBOS, DBOS_25, DBOS_50 -> GREEN;
        case BEAM, BEAM_TUNED -> PURPLE;
        case SINK, BASELINE, GROUPS, SINGLE -> GRAY;
      };
    }

    private String css() {
      return "var(--" + name().toLowerCase(Locale.ROOT) + ")";
    }
  }

  private final StringBuilder elements = new StringBuilder();

  /// @param caption stands in small letters below the plot
  Svg(int height, String title, String caption) {
    add(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%1$s\" viewBox=\"0 0 %1$s %2$s\" role=\"img\">"
            .formatted(WIDTH, height));
    add("<title>" + escape(title) + "</title>");
    add(STYLE);
    add("<rect class=\"page\" width=\"100%\" height=\"100%\" rx=\"8\"/>");
    text("head", "start", MARGIN, 30, title);
    text("small", "start", MARGIN, height - 14, caption);
  }

  /// @param style a class of [#STYLE], or an empty string
  /// @param anchor the part of the text that is at `x`: `start`, `middle` or `end`
  void text(String style, String anchor, int x, int y, String text) {
    add(
        "<text class=\"%s\" text-anchor=\"%s\" x=\"%s\" y=\"%s\">%s</text>"
            .formatted(style, anchor, x, y, escape(text)));
  }

  void gridLine(int left, int right, int y) {
    add("<path class=\"grid\" d=\"M%s %sH%s\"/>".formatted(left, y, right));
  }

  /// @param points pairs of coordinates, as in `70,310 90,280`
  void line(String points, Color color) {
    add("<polyline class=\"line\" stroke=\"%s\" points=\"%s\"/>".formatted(color.css(), points));
  }

  void dot(int x, int y, Color color) {
    add("<circle r=\"4\" cx=\"%s\" cy=\"%s\" fill=\"%s\"/>".formatted(x, y, color.css()));
  }

  void bar(int x, int y, int width, int height, Color color) {
    add(
        "<rect x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\" fill=\"%s\"/>"
            .formatted(x, y, width, height, color.css()));
  }

  private void add(String element) {
    elements.append(element).append('\n');
  }

  private static String escape(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;");
  }

  /// {@return the text of the SVG file}
  @Override
  public String toString() {
    return elements + "</svg>\n";
  }
}
