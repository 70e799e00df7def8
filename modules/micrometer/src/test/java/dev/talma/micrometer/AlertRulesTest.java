package dev.talma.micrometer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.talma.observation.Problem;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the alert rules with Prometheus's own tool. [MetricsPageTest] checks that their metrics
/// exist.
@Tag("gate")
class AlertRulesTest {
  static final Path RULES = Path.of("src/main/resources/talma-alerts.yml");
  private static final Path CASES = Path.of("src/test/resources/talma-alerts-test.yml");

  @Test
  void alertsFireOnBadDaysAndEndAfterwards() throws Exception {
    Optional<Path> promtool =
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .map(folder -> Path.of(folder, "promtool"))
            .filter(Files::isExecutable)
            .findFirst();
    assumeTrue(promtool.isPresent(), "promtool is missing; it is a part of Prometheus");
    Process process =
        new ProcessBuilder(promtool.orElseThrow().toString(), "test", "rules", CASES.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
  }

  @Test
  void eachAlertHasCasesAndIsInTheManual() throws IOException {
    Set<String> alerts = names(RULES, "- alert: (\\w+)");
    assertEquals(alerts, names(CASES, "- alertname: (\\w+)"));
    assertEquals(
        alerts, names(Path.of("../../docs/reference/metrics.md"), "(?m)^\\| `([A-Z]\\w+)` \\|"));
  }

  @Test
  void eachTaughtQueryHasACase() throws IOException {
    String cases = Files.readString(CASES).replaceAll("\\s", "");
    for (String page : List.of("manual/operations.md", "reference/metrics.md")) {
      Set<String> blocks = names(Path.of("../../docs", page), "(?s)```promql\n(.*?)```");
      assertFalse(blocks.isEmpty(), page);
      blocks.stream()
          .flatMap(block -> Stream.of(block.split("\n(?=\\S)")))
          .forEach(query -> assertTrue(cases.contains(query.replaceAll("\\s", "")), query));
    }
  }

  @Test
  void eachKindOfProblemHasARuleAndASectionOrAReasonForNone() throws IOException {
    Set<String> kinds = new TreeSet<>();
    // Some kinds belong to modules on which this one does not depend.
    try (Stream<Path> modules = Files.list(Path.of(".."))) {
      for (Path sources : modules.map(it -> it.resolve("src/main/java")).toList()) {
        try (Stream<Path> files = Files.exists(sources) ? Files.walk(sources) : Stream.empty()) {
          for (Path file : files.filter(Files::isRegularFile).toList()) {
            kinds.addAll(names(file, "Kind\\(\\s*\"(\\w+)\",\\s*(?:Problem\\.)?Severity"));
          }
        }
      }
    }
    Problem.Kind.builtIn().forEach(kind -> assertTrue(kinds.contains(kind.name()), kind.name()));

    Set<String> withRule = names(RULES, "runbook: docs/reference/problems.md#(\\w+)");
    assertEquals(withRule, names(Path.of("../../docs/reference/problems.md"), "### `(\\w+)`"));
    Set<String> covered = new TreeSet<>(withRule);
    covered.addAll(names(RULES, "# No rule for (\\w+): \\w+"));
    assertEquals(kinds, covered);
  }

  private static Set<String> names(Path file, String pattern) throws IOException {
    return Pattern.compile(pattern)
        .matcher(Files.readString(file))
        .results()
        .map(found -> found.group(1))
        .collect(Collectors.toSet());
  }
}
