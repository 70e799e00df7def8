package dev.talma.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Compares the promises of the specification with the tests. A promise is a paragraph on any page that
/// begins with an id in bold, such as `**S-12**`. Its test methods have this id as a JUnit tag, so
/// `-Dgroups=S-12` runs them.
class PromisesTest {
  private static final String ID = "([A-Z]+-\\d+)";
  private static final Pattern PROMISE = Pattern.compile("(?m)^\\*\\*" + ID + "\\*\\*");
  private static final Pattern TAG = Pattern.compile("@Tag\\(\"" + ID + "\"\\)");
  private static final Pattern ID_IN_A_STRING = Pattern.compile("\"" + ID + "[\":]");

  /// The annotations of a test method, and its name.
  private static final Pattern TEST =
      Pattern.compile(
          "(?ms)^((?: +@[^\\n]*\\n)*? +@(?:Test|ParameterizedTest|RepeatedTest|TestFactory)\\b.*?)"
              + "^ +[\\w<> ]+ (\\w+)\\(");

  /// The folders in which each test must check a promise.
  private static final List<Path> CONTRACTS =
      Stream.concat(
              Stream.of("modules/core/src/test/java/dev/talma/contract"),
              """
              actors/asks actors/events actors/lifecycle actors/links actors/mailboxes actors/messages
              actors/names actors/stopping actors/streams actors/supervision actors/threads
              durable durable/classes durable/messages durable/reminders durable/stores
              """
                  .lines()
                  .flatMap(line -> Stream.of(line.split(" ")))
                  .map(folder -> "tests/library/src/test/java/dev/talma/" + folder))
          .map(Modules.ROOT::resolve)
          .toList();

  private record TestMethod(Path file, String name, List<String> ids) {
    @Override
    public String toString() {
      return file.getFileName() + ": " + name + " " + ids;
    }
  }

  private static List<String> promises;
  private static List<TestMethod> tests;

  @BeforeAll
  static void readManualAndTests() throws IOException {
    promises = ids(PROMISE, DocumentationTest.read(DocumentationTest.documents()));
    tests =
        DocumentationTest.sources()
            .filter(source -> source.toString().replace('\\', '/').contains("/src/test/"))
            .flatMap(PromisesTest::testsIn)
            .toList();
    assertFalse(promises.isEmpty(), "no promise was found");
  }

  private static Stream<TestMethod> testsIn(Path source) {
    return TEST.matcher(DocumentationTest.read(source))
        .results()
        .filter(test -> !test.group(1).contains("@Disabled\n"))
        .filter(test -> !test.group(1).contains("@Disabled("))
        .map(test -> new TestMethod(source, test.group(2), ids(TAG, test.group(1))));
  }

  private static List<String> ids(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).toList();
  }

  @Test
  void eachPromiseHasATest() {
    List<String> tested = tests.stream().flatMap(test -> test.ids().stream()).toList();
    assertEquals(
        List.of(),
        promises.stream().filter(id -> !tested.contains(id)).toList(),
        "promises that no test method has as its @Tag");
  }

  @Test
  void eachIdOnATestIsAPromise() {
    assertEquals(
        List.of(),
        tests.stream().filter(test -> !promises.containsAll(test.ids())).toList(),
        "tests with an id that no page has");
  }

  @Test
  void eachIdInAScenarioIsAPromise() throws IOException {
    List<String> named =
        DocumentationTest.sources()
            .filter(source -> source.startsWith(Modules.ROOT.resolve("tests/schedules")))
            .flatMap(source -> ids(ID_IN_A_STRING, DocumentationTest.read(source)).stream())
            .toList();
    assertFalse(named.isEmpty(), "no scenario was found");
    assertEquals(List.of(), named.stream().filter(id -> !promises.contains(id)).toList());
  }

  @Test
  void noTwoPromisesHaveTheSameId() {
    Set<String> seen = new HashSet<>();
    assertEquals(
        List.of(), promises.stream().filter(id -> !seen.add(id)).toList(), "ids that stand twice");
  }

  @Test
  void promisesWithTheSamePrefixAreNumberedWithoutGaps() {
    assertEquals(
        List.of(),
        promises.stream()
            .filter(id -> !id.endsWith("-1") && !promises.contains(previous(id)))
            .toList(),
        "promises that follow a gap");
  }

  private static String previous(String id) {
    int number = id.indexOf('-') + 1;
    return id.substring(0, number) + (Integer.parseInt(id.substring(number)) - 1);
  }

  @Test
  void eachTestOfAContractChecksAPromise() {
    for (Path folder : CONTRACTS) {
      List<TestMethod> contract =
          tests.stream().filter(test -> folder.equals(test.file().getParent())).toList();
      assertFalse(contract.isEmpty(), "no test was found in " + folder);
      assertEquals(
          List.of(),
          contract.stream().filter(test -> test.ids().isEmpty()).toList(),
          "tests without the id of a promise");
    }
  }
}
