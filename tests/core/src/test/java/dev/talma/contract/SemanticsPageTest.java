package dev.talma.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Compares each page that promises behaviour, such as `docs/semantics.md`, with its tests. Each
/// clause of the page must name a test that exists, and each test must be named in a clause.
@ParameterizedClass
@EnumSource
class SemanticsPageTest {
  /// A page in the folder `docs`, and the package of its tests.
  enum Page {
    CORE("semantics.md", "dev.talma.contract", 200),
    DURABLE("durable.md", "dev.talma.durable", 20),
    STREAMS("streams.md", "dev.talma.streams", 20);

    final String file;
    final String tests;
    final int fewestTests;

    Page(String file, String tests, int fewestTests) {
      this.file = file;
      this.tests = tests;
      this.fewestTests = fewestTests;
    }
  }

  private static final Pattern CLAUSE = Pattern.compile("^\\*\\*([A-Z]+)-(\\d+)\\*\\*");
  private static final Pattern BEFORE_CLAUSE = Pattern.compile("(?m)^(?=\\*\\*[A-Z]+-\\d+\\*\\*)");
  private static final Pattern TEST = Pattern.compile("`(\\w+)#(\\w+)`");

  @Parameter Page page;

  /// {@return the clauses of the page with their text, by name} A clause ends where the next clause
  /// begins, so it may contain lists.
  private Map<String, String> clauses() throws IOException {
    Map<String, String> clauses = new LinkedHashMap<>();
    for (String clause : BEFORE_CLAUSE.split(text())) {
      Matcher name = CLAUSE.matcher(clause);
      if (name.find()) {
        String twice = clauses.put(name.group(1) + "-" + name.group(2), clause);
        assertEquals(null, twice, "a clause name that is used twice");
      }
    }
    assertTrue(clauses.size() > 9, "the clauses were not found");
    return clauses;
  }

  private String text() throws IOException {
    Path root = Path.of(System.getProperty("basedir", "")).toAbsolutePath().getParent();
    return Files.readString(root.resolve("docs").resolve(page.file));
  }

  private static List<String> testsNamedIn(String text) {
    return TEST.matcher(text)
        .results()
        .map((MatchResult test) -> test.group(1) + "#" + test.group(2))
        .toList();
  }

  /// {@return the test methods of this package}
  private Set<String> tests() throws Exception {
    Set<String> tests = new TreeSet<>();
    for (Class<?> type : testClasses()) {
      for (Method method : type.getDeclaredMethods()) {
        if (method.isAnnotationPresent(Test.class)
            || method.isAnnotationPresent(ParameterizedTest.class)) {
          tests.add(type.getSimpleName() + "#" + method.getName());
        }
      }
    }
    assertTrue(tests.size() >= page.fewestTests, "the tests were not found");
    return tests;
  }

  private List<Class<?>> testClasses() throws IOException, URISyntaxException {
    Path classes =
        Path.of(
            SemanticsPageTest.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path folder = classes.resolve(page.tests.replace('.', '/'));
    List<Class<?>> found = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        if (name.endsWith("Test.class") && !name.equals("SemanticsPageTest.class")) {
          found.add(load(name.substring(0, name.length() - ".class".length())));
        }
      }
    }
    return found;
  }

  private Class<?> load(String simpleName) {
    try {
      return Class.forName(page.tests + "." + simpleName);
    } catch (ClassNotFoundException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void theClausesOfEachSectionAreNumberedWithoutGaps() throws Exception {
    Map<String, Integer> last = new LinkedHashMap<>();
    for (String clause : clauses().keySet()) {
      String section = clause.substring(0, clause.indexOf('-'));
      int number = Integer.parseInt(clause.substring(clause.indexOf('-') + 1));
      assertEquals(last.getOrDefault(section, 0) + 1, number, clause);
      last.put(section, number);
    }
  }

  @Test
  void everyClauseNamesATestThatHoldsIt() throws Exception {
    List<String> bare =
        clauses().entrySet().stream()
            .filter(clause -> testsNamedIn(clause.getValue()).isEmpty())
            .map(Map.Entry::getKey)
            .toList();
    assertEquals(List.of(), bare);
  }

  @Test
  void everyTestThatIsNamedExists() throws Exception {
    Set<String> missing = new TreeSet<>(testsNamedIn(text()));
    missing.removeAll(tests());
    assertEquals(Set.of(), missing);
  }

  @Test
  void everyTestOfTheContractHoldsAClause() throws Exception {
    Set<String> idle = new TreeSet<>(tests());
    clauses().values().forEach(text -> testsNamedIn(text).forEach(idle::remove));
    assertEquals(Set.of(), idle);
  }
}
