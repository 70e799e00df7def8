package dev.talma.support;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/// Sums up Surefire's reports and Maven's logs at the end of `./talma test` and `./talma soak`: the
/// slowest classes, the skipped tests with their reasons, flaky tests, and all failures. This class
/// needs only the JDK, so that `java RunSummary.java` runs it even after a failed build.
public final class RunSummary {
  private static final String LOGS = "target/test-logs";
  private static final int SLOWEST = 20;
  private static final int LINES_OF_A_FAILURE = 15;

  /// The reason for a skip that is not counted, because another tier runs the test.
  static final String IN_ANOTHER_TIER = "another tier runs this set-up";

  private static final String BEYOND_THE_QUICK_TIER =
      """
      This was the quick tier. It leaves out the further set-ups of each class, generated histories,
      and the tests of PostgreSQL, processes, Spring, the command line, the examples and the docs.
        ./talma test --short   runs these, too
        ./talma test --all     also runs the long tests, which kill nodes and cut networks
        .ci/run                runs what has to pass before a merge
      """;

  /// The lines of a log that report a failed build.
  private static final Pattern BUILD_FAILURE =
      Pattern.compile("(?m)(?:(?<=^\\[ERROR] )Failed to execute goal |^Maven has ended with ).*");

  /// Surefire's lines about a JVM that has died. Its last test class leaves no report.
  private static final Pattern DEAD_JVM =
      Pattern.compile("Process Exit Code: (\\d+)\\R.*Crashed tests:\\R\\[ERROR] (.*)");

  /// The options of a command that select classes, as `tests/select.sh` has quoted them.
  private static final Pattern SELECTION =
      Pattern.compile(" ('-Dtest=[^']*'|-Dtest=\\S*|-Dsurefire\\.failIfNoSpecifiedTests=\\S*)");

  /// Parts of the reasons for a skip that no installation can remove.
  private static final List<String> EXPECTED_SKIPS =
      List.of(
          "./talma soak runs it",
          "this user can read every folder",
          "OPTIONAL requirement",
          "this release restarts no workflow", // the fixtures of earlier releases run these
          "needs PostgreSQL 14", // the soak also runs on the oldest supported version
          "the instruments need the class path", // the stage tests runs these on the module path
          "this checkout has no git history");

  private final Map<String, Double> secondsByClass = new HashMap<>();
  private final Map<String, List<String>> skippedByReason = new TreeMap<>();
  private final List<String> failed = new ArrayList<>();
  private final List<String> causes = new ArrayList<>();
  private final List<String> flaky = new ArrayList<>();
  private final Set<String> failedClasses = new TreeSet<>();
  private final List<String> buildFailures = new ArrayList<>();
  private int passed;

  private RunSummary() {}

  /// Prints the summary, and ends with 1 if the run has failed. If the environment variable
  /// `TALMA_REQUIRE_TOOLS` is set, a test that was skipped because a tool is missing fails the run.
  ///
  /// @param args the folder of the project, the command that repeats the run, and the tier
  /// @throws IOException if a report cannot be read
  public static void main(String[] args) throws IOException {
    boolean requiresTools = System.getenv("TALMA_REQUIRE_TOOLS") != null;
    Path root = Path.of(args[0]);
    RunSummary summary = read(root);
    Files.write(root.resolve(LOGS).resolve("times.txt"), summary.times());
    System.exit(summary.print(args[1], args[2].equals("quick"), requiresTools, System.out) ? 0 : 1);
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
    try (DirectoryStream<Path> logs = Files.newDirectoryStream(root.resolve(LOGS), "*.log")) {
      for (Path log : logs) {
        // Tests also print bytes that are not UTF-8, which Files.readString rejects.
        summary.addLog(root.relativize(log), new String(Files.readAllBytes(log), UTF_8));
      }
    }
    return summary;
  }

  private void addLog(Path file, String coloured) {
    String text = coloured.replaceAll("\\e\\[[0-9;]*m", "");
    List<String> lines = BUILD_FAILURE.matcher(text).results().map(MatchResult::group).toList();
    lines.forEach(line -> buildFailures.add("%s: %.300s".formatted(file, line)));
    DEAD_JVM
        .matcher(text)
        .results()
        .map(
            it -> "%s: the JVM has ended with the exit code %s".formatted(it.group(2), it.group(1)))
        .distinct()
        .forEach(buildFailures::add);
    if (lines.isEmpty() && (text.contains("] BUILD FAILURE") || text.contains("-> [Help 1]"))) {
      buildFailures.add(file + ": the build has failed");
    }
  }

  /// {@return a line for each test class, the slowest first}
  private List<String> times() {
    return secondsByClass.entrySet().stream()
        .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
        .map(each -> String.format(Locale.ROOT, "%7.1f s  %s", each.getValue(), each.getKey()))
        .toList();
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
      Optional<Element> failure = child(test, "error", "failure");
      Optional<Element> firstFailure = child(test, "flakyError", "flakyFailure");
      // If one set-up of a class cannot start, Surefire treats the other set-ups as passed repeats.
      if (test.getAttribute("name").matches("initializationError|executionError")) {
        failure = failure.or(() -> firstFailure);
      }
      Optional<Element> skip = child(test, "skipped");
      if (failure.isPresent()) {
        failed.add(name);
        failedClasses.add(type.replaceFirst("\\$.*", ""));
        causes.add(describe(name, failure.get()));
      } else if (skip.isEmpty()) {
        passed++;
        firstFailure.ifPresent(first -> flaky.add(describe(name, first)));
      } else if (!reason(skip.get()).equals(IN_ANOTHER_TIER)) {
        skippedByReason.computeIfAbsent(reason(skip.get()), _ -> new ArrayList<>()).add(name);
      }
    }
  }

  /// {@return the name of a test, with the message of its failure and the top of the stack trace}
  private static String describe(String name, Element failure) {
    Node trace = failure.getElementsByTagName("stackTrace").item(0);
    String frames =
        (trace == null ? failure : trace)
            .getTextContent()
            .lines()
            .filter(line -> line.startsWith("Caused by") || line.matches("\tat (?!org.junit).*"))
            .limit(LINES_OF_A_FAILURE)
            .map(line -> System.lineSeparator() + line)
            .collect(Collectors.joining());
    return "%s: %s: %.3000s%s"
        .formatted(name, failure.getAttribute("type"), failure.getAttribute("message"), frames);
  }

  private static Optional<Element> child(Element test, String... names) {
    return Stream.of(names)
        .flatMap(name -> Stream.ofNullable((Element) test.getElementsByTagName(name).item(0)))
        .findFirst();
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

  /// {@return whether the run is a success} Each failure gets a line that begins with `FAIL`, and each
  /// test that has passed only when it was repeated gets one with `FLAKY`. `.ci/run` repeats these
  /// lines at its end.
  boolean print(String command, boolean isQuickTier, boolean requiresTools, PrintStream out) {
    if (!isQuickTier && secondsByClass.size() > 1) {
      out.printf("%nSlowest test classes (%s/times.txt has all):%n", LOGS);
      times().stream().limit(SLOWEST).forEach(out::println);
    }

    List<String> failures = new ArrayList<>(failed);
    failures.addAll(buildFailures);
    int skipped = 0;
    for (Map.Entry<String, List<String>> each : skippedByReason.entrySet()) {
      if (requiresTools && EXPECTED_SKIPS.stream().noneMatch(each.getKey()::contains)) {
        failures.add("tests were skipped: " + each.getKey());
      }
      skipped += each.getValue().size();
      out.printf("%nSkipped (%s):%n", each.getKey());
      each.getValue().stream().distinct().sorted().forEach(name -> out.println("  " + name));
    }
    if (requiresTools && passed == 0) {
      failures.add("no test has passed");
    }
    flaky.forEach(first -> out.printf("%nFLAKY %s%n", first));
    causes.stream().limit(5).forEach(cause -> out.printf("%n%s%n", cause));
    if (!failures.isEmpty()) {
      out.printf("%nThe whole log is in %s.%n", LOGS);
      failures.forEach(failure -> out.println("FAIL  " + failure));
    }
    if (!failedClasses.isEmpty()) {
      out.printf(
          "%nTo repeat the failed classes:%n  %s -Dtest=%s -Dsurefire.failIfNoSpecifiedTests=false%n",
          SELECTION.matcher(command).replaceAll(""), String.join(",", failedClasses));
    }
    out.printf(Locale.ROOT, "%n%d passed, %d failed, %d skipped%n", passed, failed.size(), skipped);
    if (isQuickTier) {
      out.printf("%n%s", BEYOND_THE_QUICK_TIER);
    }
    return failures.isEmpty();
  }
}
