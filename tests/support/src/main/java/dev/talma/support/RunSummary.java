package dev.talma.support;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/// Sums up the reports of Surefire at the end of `./talma test` and `./talma soak`: the slowest
/// classes, the skipped tests with their reasons, and the failed tests. This class needs only the
/// JDK, so that `java RunSummary.java` runs it even after a failed build.
public final class RunSummary {
  private static final int SLOWEST = 10;

  /// Parts of the reasons for a skip that no installation can remove.
  private static final List<String> EXPECTED_SKIPS =
      List.of(
          "./talma soak runs it",
          "this user can read every folder",
          "OPTIONAL requirement",
          "this checkout has no git history");

  private final Map<String, Double> secondsByClass = new HashMap<>();
  private final Map<String, List<String>> skippedByReason = new TreeMap<>();
  private final List<String> failed = new ArrayList<>();
  private final List<String> causes = new ArrayList<>();
  private int passed;

  private RunSummary() {}

  /// Prints the summary, and ends with 1 if the run has failed. If the environment variable
  /// `TALMA_REQUIRE_TOOLS` is set, a test that was skipped because a tool is missing fails the run.
  ///
  /// @param args the folder of the project, and the exit code of Maven
  /// @throws IOException if a report cannot be read
  public static void main(String[] args) throws IOException {
    boolean requiresTools = System.getenv("TALMA_REQUIRE_TOOLS") != null;
    boolean good = read(Path.of(args[0])).print(args[1].equals("0"), requiresTools, System.out);
    System.exit(good ? 0 : 1);
  }

  static RunSummary read(Path root) throws IOException {
    RunSummary summary = new RunSummary();
    try (Stream<Path> modules = Files.walk(root, 2)) {
      for (Path module : modules.toList()) {
        Path folder = module.resolve("target/surefire-reports");
        if (Files.isDirectory(folder)) {
          try (DirectoryStream<Path> reports = Files.newDirectoryStream(folder, "TEST-*.xml")) {
            for (Path report : reports) {
              summary.add(parse(report));
            }
          }
        }
      }
    }
    return summary;
  }

  private static Element parse(Path report) throws IOException {
    try {
      return DocumentBuilderFactory.newInstance()
          .newDocumentBuilder()
          .parse(report.toFile())
          .getDocumentElement();
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException("cannot read " + report, e);
    }
  }

  private void add(Element suite) {
    double seconds = Double.parseDouble(suite.getAttribute("time"));
    secondsByClass.merge(suite.getAttribute("name"), seconds, Double::sum);
    NodeList tests = suite.getElementsByTagName("testcase");
    for (int i = 0; i < tests.getLength(); i++) {
      Element test = (Element) tests.item(i);
      String type = test.getAttribute("classname");
      String name = type.substring(type.lastIndexOf('.') + 1) + " " + test.getAttribute("name");
      if (has(test, "failure") || has(test, "error")) {
        failed.add(name);
        Element cause =
            (Element) test.getElementsByTagName(has(test, "error") ? "error" : "failure").item(0);
        causes.add(name + ": " + cause.getAttribute("message"));
      } else if (test.getElementsByTagName("skipped").item(0) instanceof Element skip) {
        skippedByReason.computeIfAbsent(reason(skip), _ -> new ArrayList<>()).add(name);
      } else {
        passed++;
      }
    }
  }

  private static boolean has(Element test, String child) {
    return test.getElementsByTagName(child).getLength() > 0;
  }

  /// A condition gives its reason in an attribute. A failed assumption gives a stack trace.
  private static String reason(Element skip) {
    String text =
        skip.hasAttribute("message") ? skip.getAttribute("message") : skip.getTextContent();
    return text.strip()
        .lines()
        .findFirst()
        .orElse("no reason is given")
        .replaceFirst("^.*(Exception:|Assumption failed:|==>) ", "");
  }

  /// {@return whether the run is a success}
  boolean print(boolean built, boolean requiresTools, PrintStream out) {
    out.println("\nSlowest test classes:");
    secondsByClass.entrySet().stream()
        .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
        .limit(SLOWEST)
        .forEach(each -> out.printf(Locale.ROOT, "%7.1f s  %s%n", each.getValue(), each.getKey()));

    boolean good = built && failed.isEmpty();
    int skipped = 0;
    for (Map.Entry<String, List<String>> each : skippedByReason.entrySet()) {
      boolean forbidden =
          requiresTools && EXPECTED_SKIPS.stream().noneMatch(each.getKey()::contains);
      good &= !forbidden;
      skipped += each.getValue().size();
      out.printf("%n%s (%s):%n", forbidden ? "MUST NOT BE SKIPPED" : "Skipped", each.getKey());
      each.getValue().stream().distinct().sorted().forEach(name -> out.println("  " + name));
    }
    if (!failed.isEmpty()) {
      causes.stream().limit(5).forEach(cause -> out.printf("%n%.3000s%n", cause));
      out.println("\nFAILED:");
      failed.forEach(name -> out.println("  " + name));
    }
    if (!built) {
      out.println(
          "\nTHE BUILD HAS FAILED. Maven's summary above names the modules that did not run.");
    }
    out.printf(Locale.ROOT, "%n%d passed, %d failed, %d skipped%n", passed, failed.size(), skipped);
    return good;
  }
}
