package dev.talma.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the scripts in `.ci`.
@EnabledOnOs(OS.LINUX)
@Tag("gate")
class CiScriptsTest extends ScriptProject {
  private static final String CHANGELOG =
      """
      ## [Unreleased]
      ### Breaking changes
      | A shop | It closes | Open it |
      ## [Release 1]
      ### Breaking changes
      | A bank | It closes | Open it |
      """;

  @BeforeEach
  void installNothing() throws IOException {
    writeScript(".ci/tools", "");
  }

  @Test
  void onlyTheStagesShortAndLongRepeatAFailedTestAndListItAsFlaky() throws Exception {
    write("target/test-logs/times.txt", "");
    writeScript("talma", "case $* in *rerunFailingTestsCount=1*) echo 'FLAKY ATest' ;; esac");
    String gate = run(0, ".ci/run short long");
    String list = gate.substring(gate.indexOf("== flaky"));
    assertEquals(2, list.lines().filter("FLAKY ATest"::equals).count(), gate);
    String others = run(0, ".ci/run tests deep-durable deep-workflows");
    assertFalse(others.contains("FLAKY"), others);
  }

  @Test
  void stageFlakyNamesATestThatFailsInOneRunAndRepeatsNothing() throws Exception {
    writeScript(
        "talma",
        "echo \"$*\" >>calls; [ $(grep -cx test calls) != 2 ] || { echo 'FAIL  ATest'; exit 1; }");
    String output = run(1, "TALMA_RUNS=3 TALMA_BUSY_RUNS=1 .ci/run flaky");
    assertEquals("flaky: run 2: ATest", output.lines().toList().getLast());
    assertTrue(output.matches("(?s).*ok +run 3 of 3 \\(\\d+ s, beside a busy loop.*"), output);
  }

  @Test
  void ciContinuesAfterAFailedStageAndListsAllFailures() throws Exception {
    writeScript("talma", "case $* in test) printf '\\033[0mFAIL  ATest\\n' ;; esac; exit 3");
    List<String> lines = run(1, ".ci/run tests docs long").lines().toList();
    assertEquals(
        List.of("tests: ATest", "docs: documentation site", "long: it has ended with 3"),
        lines.subList(lines.size() - 3, lines.size()));
  }

  @Test
  void failureOfTheExamplesCountsAlthoughTheyRunBesideOtherStages() throws Exception {
    // The demonstration can end only after the stage docs has begun.
    run(0, "mkfifo meeting");
    writeScript(
        "talma",
        "case $1 in demo) cat meeting; exit 1 ;; docs) echo >meeting ;; *) exit 1 ;; esac");
    String output = run(1, ".ci/run examples docs");
    assertTrue(output.lines().anyMatch("examples: demo"::equals), output);
    assertTrue(output.contains("ok    documentation site"), output);
  }

  /// Makes the current files the last release.
  private void release() throws Exception {
    run(0, COMMIT_ALL);
    write(".ci/last-release", Files.readString(Path.of("../../.ci/last-release")));
    write(
        "tests/library/src/test/java/dev/talma/upgrade/ReleasedCode.java",
        "String COMMIT = \"" + run(0, "git rev-parse HEAD").strip() + "\";");
  }

  private String argumentsOfLint() throws Exception {
    writeScript("talma", "echo \" $* \" >arguments");
    writeScript("bin/shellcheck", "");
    run(0, ".ci/run lint || :"); // the project has no JavaScript to check
    return Files.readString(root.resolve("arguments"));
  }

  @Test
  void lintChecksTheChangedAndTheNewFiles() throws Exception {
    release();
    write("modules/cron/src/test/java/a/CronTest.java", "changed");
    write("modules/cron/src/test/java/a/NewTest.java", "");
    String arguments = argumentsOfLint();
    assertEquals(List.of("CronTest", "NewTest"), classesIn("spotlessFiles", arguments));
    assertEquals(List.of("ATest"), classesIn("talma.released.tests", arguments));
  }

  private static List<String> classesIn(String property, String arguments) {
    String paths = arguments.replaceFirst("(?s).* -D" + property + "=(\\S+) .*", "$1");
    return Stream.of("ATest", "CronTest", "NewTest")
        .filter(name -> ("/a/" + name + ".java").matches(paths))
        .toList();
  }

  @Test
  void lintChecksEachFileWithoutTheReleaseOrWithANewChecker() throws Exception {
    assertFalse(argumentsOfLint().contains("spotlessFiles"));
    release();
    write("pom.xml", "<errorprone.version>9</errorprone.version>");
    assertFalse(argumentsOfLint().contains("spotlessFiles"));
  }

  @ParameterizedTest
  @CsvSource({
    "true, '', 0, ''",
    "'echo FAIL\\ \\ ATest buys; exit 1', '', 1, FAIL  ATest buys",
    "'echo FAIL\\ \\ ATest buys; exit 1', ATest buys | A shop, 0, is a listed break",
    "'echo FAIL\\ \\ ATest buys; exit 1', ATest buys | A bank, 1, no row of the changelog",
    "'echo FAIL\\ \\ ATest buys; exit 1', ATest buys, 1, no row of the changelog",
    "true, ATest buys | A shop, 1, names no failure",
    "exit 137, '', 1, FAIL  a build has ended with 137"
  })
  void releasedExampleMayFailOnlyWithItsRowOfTheChangelog(
      String releasedTests, String entry, int exitCode, String expected) throws Exception {
    writeScript("talma", releasedTests);
    write("examples/template/pom.xml", "");
    write("modules/bom/pom.xml", "  <version>1</version>");
    release();
    writeScript("talma", "exit 9"); // only the files of the release may run
    writeScript(".ci/new", "");
    write(".ci/released-examples", Files.readString(Path.of("../../.ci/released-examples")));
    write("tests/released-examples.txt", "# a comment\r\n" + entry);
    write("CHANGELOG.md", CHANGELOG);
    String output = run(exitCode, ".ci/released-examples");
    assertTrue(output.contains(expected), output);
  }
}
