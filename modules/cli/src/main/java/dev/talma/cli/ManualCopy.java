package dev.talma.cli;

import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The documentation in a new project: "Talma on one page" as `AGENTS.md`, and the pages of the manual
/// that it links. So the links work without a site, and without Talma's sources.
final class ManualCopy {
  private static final String ONE_PAGE = "one-page.md";
  private static final String AGENTS = "AGENTS.md";
  private static final String FOLDER = "talma-manual/";

  /// A link to a file: its text, its path and its anchor.
  private static final Pattern LINK =
      Pattern.compile("!?\\[([^\\[\\]]*)]\\(([\\w./-]+)(#[^)]*|)\\)");

  private ManualCopy() {}

  /// {@return the text of each file, by its path in the project}
  static Map<String, String> files() throws IOException {
    String onePage = ProjectTemplate.resource("manual/" + ONE_PAGE);
    Map<String, String> files = new HashMap<>(Map.of(AGENTS, relinked(onePage, FOLDER)));
    for (String page :
        LINK.matcher(onePage)
            .results()
            .map(it -> it.group(2))
            .filter(ManualCopy::isInManual)
            .distinct()
            .toList()) {
      files.put(FOLDER + page, relinked(ProjectTemplate.resource("manual/" + page), ""));
    }
    return files;
  }

  private static boolean isInManual(String path) {
    return !path.contains("/");
  }

  /// @param manual the way from the copy of the page to the copy of the manual
  private static String relinked(String page, String manual) {
    return LINK.matcher(page).replaceAll(link -> Matcher.quoteReplacement(relinked(link, manual)));
  }

  private static String relinked(MatchResult link, String manual) {
    String path = link.group(2);
    if (!isInManual(path)) {
      return "%s (Talma's `%s%s`)"
          .formatted(link.group(1), URI.create("docs/manual/").resolve(path), link.group(3));
    }
    return "[%s](%s%s)"
        .formatted(
            link.group(1), manual + (path.equals(ONE_PAGE) ? "../" + AGENTS : path), link.group(3));
  }
}
