package dev.talma.benchmarks;

import static dev.talma.benchmarks.Side.DBOS;
import static dev.talma.benchmarks.Side.HANDLER;
import static dev.talma.benchmarks.Side.LOOP;
import static dev.talma.benchmarks.Side.PEKKO;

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

  /// The samples of the table about instruments, relative to the project's root.
  private static final String INSTRUMENTS = "benchmarks/instruments.json";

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
    var instruments = new Report(Files.readString(root.resolve(INSTRUMENTS)));
    text = withTable(text, "instruments", PublishedTables.instruments().markdown(instruments));
    text = withTable(text, "instruments-run", run(instruments));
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

  private static String run(Report other) {
    return "| commit | date | machine | JDK |\n|---|---|---|---|\n| `%s` | %s | %s cores, %s | %s |\n"
        .formatted(
            other.fact("commit"),
            other.fact("date"),
            other.fact("cores"),
            other.fact("processor"),
            other.fact("jdk"));
  }

  private String conditions() {
    return """
    | | |
    |---|---|
    | commit | `%s` |
    | date | %s |
    | machine | %s cores, %s, %s |
    | JDK | %s |
    %s| options | `%s` |
    | JMH | %s |
    """
        .formatted(
            report.fact("commit"),
            report.fact("date"),
            report.fact("cores"),
            report.fact("processor"),
            report.fact("system"),
            report.fact("jdk"),
            report.findFact("otp").map("| Erlang/OTP | %s |\n"::formatted).orElse(""),
            report.fact("flags"),
            report.fact("effort"));
  }

  /// {@return the README's table} The plot above that table has further figures of one node.
  private String headline() {
    return "| | Talma | other library |\n|---|---|---|\n"
        + beside("round trip between loops, 32 pairs", "ping-pong-32-pairs", LOOP, PEKKO)
        + beside("ask to a handler on another node", "cluster-messages-ask", PEKKO)
        + beside(
            "stored changes of 1,000 handlers in PostgreSQL", "durable-postgres-changes", PEKKO)
        + beside("workflows of three steps, 200 callers", "workflows-many", DBOS)
        + beside("the same, one caller", "workflows-one", DBOS);
  }

  private String beside(String title, String key, Side library) {
    return beside(title, key, HANDLER, library);
  }

  /// {@return a row with Talma's figure, and with that of the peer's best set-up}
  private String beside(String title, String key, Side talma, Side library) {
    Side peer = report.bestSetup(key, library);
    Set<Side> best = report.best(key, List.of(talma, peer));
    return "| %s | %s | %s: %s |\n"
        .formatted(title, figure(key, talma, best), library.title(), figure(key, peer, best));
  }

  private String figure(String key, Side side, Set<Side> best) {
    String figure = (report.figure(key, side) + " " + report.unit(key)).replace(" 1/s", "/s");
    return best.contains(side) ? "**" + figure + "**" : figure;
  }
}
