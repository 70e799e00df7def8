package dev.talma.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.tagexpression.TagExpression;

/// Checks that each test is in a tier that `.ci/run` runs, by evaluating the profiles of `pom.xml`.
/// `docs/contributors/testing.md` explains the tiers.
class TiersTest {
  private static final int MAX_SECONDS_OF_THE_LIST = 420;
  private static final Set<String> TAGS =
      Set.of("gate", "long", "setups", "soak", "rounds", "rules");

  private static final String POM = read("pom.xml");
  private static final String LIST = read("tests/gate.txt");
  private static final Pattern TEST =
      Pattern.compile("(?m)^ {2,4}@(Test|ParameterizedTest|RepeatedTest|TestFactory)\\b");

  /// A source file with tests.
  ///
  /// @param name its path below the folder of the language, without the extension
  private record TestClass(String module, String name, String text) {
    @Override
    public String toString() {
      return module + " " + name;
    }
  }

  /// A profile that selects tests.
  private record Tier(String name, String xml) {
    boolean runs(TestClass test, String moduleXml, List<String> tags) {
      String file = test.name + ".class";
      boolean isListed = LIST.contains("\n" + test.name + ".java\n");
      TagExpression groups =
          TagExpression.parseFrom(value("groups", moduleXml).orElseThrow())
              .tagExpressionOrThrow(IllegalArgumentException::new);
      return builds(test.module, moduleXml)
          && groups.evaluate(tags.stream().map(TestTag::create).toList())
          && regex("surefire.includes").map(file::matches).orElse(true)
          && !regex("surefire.excludes").map(file::matches).orElse(false)
          && (isListed || !xml.contains("<surefire.includesFile>"))
          && !(isListed && xml.contains("<surefire.excludesFile>"));
    }

    private boolean builds(String module, String moduleXml) {
      int position = POM.indexOf("<module>" + module + "</module>");
      return position >= 0
          && (!name.equals("quick")
              || (position < POM.indexOf("<profiles>") && !moduleXml.contains("tier-quick")));
    }

    private Optional<String> regex(String property) {
      return value(property, "").flatMap(it -> all("%regex\\[(.*)]", it).findFirst());
    }

    /// {@return a property of this profile, with the properties that it refers to filled in}
    private Optional<String> value(String property, String moduleXml) {
      return element(property, xml)
          .map(raw ->
              Pattern.compile("\\$\\{(.*?)}")
                  .matcher(raw)
                  .replaceAll(it ->
                      Matcher.quoteReplacement(element(it.group(1), moduleXml + POM).orElseThrow()))
                  .replace("&amp;", "&"));
    }
  }

  private static List<TestClass> classes;
  private static List<Tier> tiers;

  @BeforeAll
  static void readTestsAndProfiles() throws IOException {
    classes = new ArrayList<>();
    for (Path module : Modules.folders().toList()) {
      Path sources = module.resolve("src/test");
      // Quarkus has a build of its own, which runs all its tests.
      if (Files.exists(sources) && !module.endsWith("quarkus")) {
        try (Stream<Path> files = Files.walk(sources)) {
          for (Path file : files.filter(it -> it.toString().matches(".*\\.(java|kt)")).toList()) {
            String name = slashes(sources.relativize(file)).replaceAll("^\\w+/|\\.\\w+$", "");
            classes.add(
                new TestClass(
                    slashes(Modules.ROOT.relativize(module)), name, Files.readString(file)));
          }
        }
      }
    }
    tiers =
        all("(?s)<id>tier-(.*?)</profile>", POM)
            .map(xml -> new Tier(xml.substring(0, xml.indexOf('<')), xml))
            .toList();
    assertFalse(classes.isEmpty() || tiers.isEmpty(), "no test or no tier was found");
  }

  @Test
  void eachTestIsInExactlyOneTierWhicheverTagItHas() {
    List<String> wrong = new ArrayList<>();
    for (TestClass test : classes.stream().filter(it -> it.name.endsWith("Test")).toList()) {
      String moduleXml = read(test.module + "/pom.xml");
      for (String tags :
          List.of("other", "gate", "long", "gate long", "setups gate", "setups long")) {
        List<String> running = tiersThatRun(test, moduleXml, tags);
        if (running.size() != 1) {
          wrong.add(test + " with the tags " + tags + " is in " + running);
        }
      }
      // The quick tier has only the first set-up, and the soak is a second run of some tests.
      if (!tiersThatRun(test, moduleXml, "setups").contains("gate")
          || !tiersThatRun(test, moduleXml, "long soak").contains("deep-soak")) {
        wrong.add(test + " would lose its further set-ups or its soak");
      }
    }
    assertEquals(List.of(), wrong);
  }

  private static List<String> tiersThatRun(TestClass test, String moduleXml, String tags) {
    return tiers.stream()
        .filter(tier -> tier.runs(test, moduleXml, List.of(tags.split(" "))))
        .map(Tier::name)
        .toList();
  }

  @Test
  void eachClassWithTestsHasANameThatSurefireSelects() {
    assertEquals(
        List.of(),
        classes.stream()
            .filter(it -> !it.name.endsWith("Test") && TEST.matcher(it.text).find())
            .filter(it -> all("(?m)^(abstract class|interface) ", it.text).findAny().isEmpty())
            .toList());
  }

  @Test
  void noQuickClassStartsAProcessPastTheFixtures() {
    assertEquals(
        List.of(),
        classes.stream()
            .filter(it -> it.name.endsWith("Test") && it.text.contains("new ProcessBuilder("))
            .filter(it -> all("@Tag\\(\"(gate|long)\"", it.text).findAny().isEmpty())
            .filter(TiersTest::isInTheQuickTier)
            .toList());
  }

  @Test
  void eachClassOfTheLibraryIsInASubject() {
    String script = read("tests/select.sh");
    List<String> prefixes =
        Stream.concat(all("(?m)^subjects='(.*)'", script), all("\\) echo ([a-z./ ]+) ;;", script))
            .flatMap(names -> Stream.of(names.split(" ")))
            .map(
                name -> slashes(Path.of("dev/talma", name.replace("tests/", "")).normalize()) + "/")
            .toList();
    assertEquals(
        List.of(),
        classes.stream()
            .filter(it -> it.module.equals("tests/library") && it.name.endsWith("Test"))
            .filter(it -> prefixes.stream().noneMatch(it.name::startsWith))
            .toList(),
        "Put these classes below one of " + prefixes);
  }

  @Test
  void eachTagIsKnown() {
    assertEquals(
        List.of(),
        classes.stream()
            .flatMap(it -> all("@Tag\\(\"(.*?)\"\\)", it.text))
            .filter(tag -> !TAGS.contains(tag) && !tag.matches("[A-Z]+-\\d+"))
            .toList(),
        "a mistyped tag puts a test into the quick tier");
  }

  @Test
  void onlyModulesOfTheQuickTierDivideTheirSetups() {
    assertEquals(
        List.of(),
        classes.stream()
            .filter(it -> all("(?m)^(@FirstSetupIsQuick)", it.text).findAny().isPresent())
            .filter(it -> !isInTheQuickTier(it))
            .toList(),
        "no tier would run their first set-up");
  }

  private static boolean isInTheQuickTier(TestClass test) {
    return tiersThatRun(test, read(test.module + "/pom.xml"), "other").contains("quick");
  }

  @Test
  void someStageRunsEachTierAndGitHubRunsEachPart() {
    String script = read(".ci/run");
    String stages =
        all("(?m)^(?:gate|deep)=\\((.*)\\)", script)
            .flatMap(names -> Stream.of(names.split(" ")))
            .map(stage -> commandsOf(stage, script))
            .collect(Collectors.joining());
    for (Tier tier : tiers) {
      String call =
          tier.name.equals("quick") ? "run_tests \\w+ test\n" : "tier=" + tier.name + "\\s";
      assertTrue(Pattern.compile(call).matcher(stages).find(), "no stage runs " + tier.name);
    }
    assertEquals(
        all("(?m)^(?:gate|deep)=\\((.*)\\)", script).map(TiersTest::sortedWords).toList(),
        all("part: \\[(.*)]", read(".github/workflows/ci.yml"))
            .map(TiersTest::sortedWords)
            .toList());
  }

  private static List<String> sortedWords(String text) {
    return Stream.of(text.split("[, ]+")).sorted().toList();
  }

  /// {@return the body of a stage of `.ci/run`, with those of the stages that it calls}
  private static String commandsOf(String stage, String script) {
    String body =
        all("(?ms)^stage_" + stage + "\\(\\) \\{(.*?)^}", script).findFirst().orElseThrow();
    return body
        + all("stage_([\\w-]+)", body)
            .map(it -> commandsOf(it, script))
            .collect(Collectors.joining());
  }

  @Test
  void eachEntryOfTheListIsAClassWithLongTests() {
    for (String entry : all("(?m)^([^#\\n].*)", LIST).toList()) {
      assertTrue(
          classes.stream()
              .anyMatch(it -> entry.equals(it.name + ".java") && it.text.contains("(\"long\")")),
          entry);
    }
  }

  @Test
  void listOfLongTestsFitsItsBudget() {
    List<Integer> seconds =
        all("(?m)^# (\\d+) s: .*\\n[^#\\n]", LIST).map(Integer::valueOf).toList();
    assertEquals(all("(?m)^([^#\\n])", LIST).count(), seconds.size(), "an entry has no seconds");
    int sum = seconds.stream().mapToInt(Integer::intValue).sum();
    assertTrue(sum <= MAX_SECONDS_OF_THE_LIST, "tests/gate.txt adds up to " + sum + " s");
  }

  private static Optional<String> element(String name, String xml) {
    return all("<" + name + ">(.*)</" + name + ">", xml).findFirst();
  }

  private static Stream<String> all(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(found -> found.group(1));
  }

  private static String slashes(Path path) {
    return path.toString().replace('\\', '/');
  }

  private static String read(String file) {
    return DocumentationTest.read(Modules.ROOT.resolve(file));
  }
}
