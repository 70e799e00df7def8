package dev.talma.benchmarks;

import static dev.talma.benchmarks.Side.DBOS;
import static dev.talma.benchmarks.Side.DBOS_50;
import static dev.talma.benchmarks.Side.EVENTS;
import static dev.talma.benchmarks.Side.LOOP;
import static dev.talma.benchmarks.Side.PEKKO;
import static dev.talma.benchmarks.Side.PEKKO_EVENTS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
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

  /// {@return the new text of each page}
  Map<Path, String> in(Path root) throws IOException {
    Path page = root.resolve("docs/manual/performance.md");
    Path readme = root.resolve("README.md");
    String text = withTable(Files.readString(page), "conditions", conditions());
    for (PublishedTable table : PublishedTables.ALL) {
      text = withTable(text, table.name(), table.markdown(report));
    }
    return Map.of(page, text, readme, withTable(Files.readString(readme), "headline", headline()));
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

  private String headline() {
    String changes = "durable-postgres-changes";
    return "| | Talma | other library |\n|---|---|---|\n"
        + besidePekko("round trip between two loops", "ping-pong-1-pair", LOOP)
        + besidePekko("the same between handlers", "ping-pong-1-pair", EVENTS)
        + besidePekko("memory of an idle loop", "heap", LOOP)
        + besidePekko("the same for a handler", "heap", EVENTS)
        + besidePekko("ask to a handler on another node", "cluster-messages-ask", EVENTS)
        + "| stored changes of 1,000 handlers in PostgreSQL | %s | Pekko: %s, with event sourcing %s |\n"
            .formatted(
                figure(changes, EVENTS), figure(changes, PEKKO), figure(changes, PEKKO_EVENTS))
        + besideDbos("workflows of three steps, 200 callers", "workflows-many")
        + besideDbos("the same, one caller", "workflows-one");
  }

  private String besidePekko(String title, String key, Side style) {
    return "| " + title + " | " + figure(key, style) + " | Pekko: " + figure(key, PEKKO) + " |\n";
  }

  private String besideDbos(String title, String key) {
    Side best = report.beats(key, DBOS_50, DBOS) ? DBOS_50 : DBOS;
    return "| " + title + " | " + figure(key, EVENTS) + " | DBOS: " + figure(key, best) + " |\n";
  }

  private String figure(String key, Side side) {
    return (report.figure(key, side) + " " + report.unit(key)).replace(" 1/s", "/s");
  }
}
