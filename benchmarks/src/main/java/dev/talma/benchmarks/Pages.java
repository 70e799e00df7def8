package dev.talma.benchmarks;

import static dev.talma.benchmarks.Side.DBOS;
import static dev.talma.benchmarks.Side.DBOS_50;
import static dev.talma.benchmarks.Side.EVENTS;
import static dev.talma.benchmarks.Side.PEKKO;
import static dev.talma.benchmarks.Side.PEKKO_EVENTS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Puts the figures of a report into the page about performance and into the README. Each table there
/// follows a comment with its name, such as `<!-- bench: asks -->`.
final class Pages {
  /// The samples of the published figures, relative to the project's root.
  static final String SAMPLES = "benchmarks/published.json";

  private final Report report;

  Pages(Report report) {
    this.report = report;
  }

  /// {@return the new text of each page and each plot}
  Map<Path, String> in(Path root) throws IOException {
    Path page = root.resolve("docs/manual/performance.md");
    Path readme = root.resolve("README.md");
    String text = withTable(Files.readString(page), "conditions", conditions());
    for (PublishedTable table : PublishedTables.ALL) {
      text = withTable(text, table.name(), table.markdown(report));
    }
    var files = new TreeMap<Path, String>();
    files.put(page, text);
    files.put(readme, withTable(Files.readString(readme), "headline", headline()));
    Path plots = page.resolveSibling("plots");
    PublishedPlots.of(report).forEach((name, svg) -> files.put(plots.resolve(name), svg));
    return files;
  }

  /// {@return the page with a new table after the comment of that name}
  static String withTable(String page, String name, String table) {
    String comment = "<!-- bench: " + name + " -->\n\n";
    var old = Pattern.compile(Pattern.quote(comment) + "(\\|.*\n)*").matcher(page);
    if (!old.find()) {
      throw new Options.UsageException(
          "no page has the line %s and an empty line after it".formatted(comment.strip()));
    }
    return page.substring(0, old.start()) + comment + table + page.substring(old.end());
  }

  private String conditions() {
    return """
    | | |
    |---|---|
    | commit | `%s` |
    | date | %s |
    | machine | %s cores, %s, %s |
    | JDK | %s |
    | options | `%s` |
    | JMH | %s |
    """
        .formatted(
            report.fact("commit"),
            report.fact("date"),
            report.fact("cores"),
            report.fact("processor"),
            report.fact("system"),
            report.fact("jdk"),
            report.fact("flags"),
            report.fact("effort"));
  }

  /// {@return the README's table} The figures of one node are in the plot above that table.
  private String headline() {
    return "| | Talma | other library |\n|---|---|---|\n"
        + beside("ask to a handler on another node", "cluster-messages-ask", PEKKO)
        + beside(
            "stored changes of 1,000 handlers in PostgreSQL",
            "durable-postgres-changes",
            PEKKO,
            PEKKO_EVENTS)
        + beside("workflows of three steps, 200 callers", "workflows-many", DBOS, DBOS_50)
        + beside("the same, one caller", "workflows-one", DBOS, DBOS_50);
  }

  /// @param setups the set-ups of one library; the first one gives its name, and the best one its figure
  private String beside(String title, String key, Side... setups) {
    Side peer = report.leader(key, List.of(setups));
    Set<Side> best = report.best(key, List.of(EVENTS, peer));
    return "| %s | %s | %s: %s |\n"
        .formatted(title, figure(key, EVENTS, best), setups[0].title(), figure(key, peer, best));
  }

  private String figure(String key, Side side, Set<Side> best) {
    String figure = (report.figure(key, side) + " " + report.unit(key)).replace(" 1/s", "/s");
    return best.contains(side) ? "**" + figure + "**" : figure;
  }
}
