package dev.talma.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs `./talma` and `.ci/run` in a small project, with a script in place of Maven.
@DisabledOnOs(OS.WINDOWS)
@Tag("gate")
class ScriptsTest {
  @TempDir Path root;

  @BeforeEach
  void createProject() throws IOException {
    String summary = "tests/support/src/main/java/dev/talma/support/RunSummary.java";
    String progress = summary.replace("Summary", "Progress");
    for (String file : List.of("talma", "tests/select.sh", ".ci/run", summary, progress)) {
      write(file, Files.readString(Path.of("../..", file)));
    }
    write(
        "pom.xml",
        """
        <module>modules/cron</module>
        <module>modules/store</module>
        <module>tests/library</module>
        """);
    String library = "tests/library/src/test/java/dev/talma/";
    write(library + "workflows/laws/ATest.java", "import dev.talma.cron.Cron;");
    write(library + "durable/data/BTest.java", "import dev.talma.store.Stores;");
    write("modules/cron/src/test/java/a/CronTest.java", "");
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    assertTrue(Files.writeString(root.resolve(file), text).toFile().setExecutable(true));
  }

  private void writeScript(String file, String commands) throws IOException {
    write(file, "#!/bin/sh\n" + commands + "\n");
  }

  private String run(int exitCode, String command) throws Exception {
    var builder = new ProcessBuilder("sh", "-c", "PATH=$PWD/bin:$PATH " + command);
    builder.environment().keySet().removeIf(name -> name.startsWith("TALMA_"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.directory(root.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(exitCode, process.waitFor(), output);
    return output;
  }

  /// {@return the arguments with which a command of `./talma` calls Maven, each between spaces}
  private String argumentsOfMaven(String command) throws Exception {
    writeScript("bin/mvn", "echo \" $* \" >arguments");
    run(0, "./talma " + command);
    return Files.readString(root.resolve("arguments"));
  }

  private List<String> selectedClasses() throws IOException {
    return Files.readAllLines(root.resolve("target/test-logs/selected.txt"));
  }

  @Test
  @Tag("long")
  void testOfAModuleIncludesThePackagesThatUseIt() throws Exception {
    String arguments = argumentsOfMaven("test cron");
    assertTrue(arguments.contains(" -pl modules/cron,tests/library -am "), arguments);
    assertTrue(arguments.contains(" -DexcludedGroups=long "), arguments);
    assertEquals(
        List.of("a/CronTest.java", "dev/talma/workflows/laws/ATest.java"), selectedClasses());
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"durable", "tests/durable"})
  void nameOfASubjectSelectsItsPackages(String selection) throws Exception {
    String arguments = argumentsOfMaven("test " + selection);
    assertTrue(arguments.contains(" -pl tests/library -am "), arguments);
    assertEquals(List.of("dev/talma/durable/data/BTest.java"), selectedClasses());
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "test -pl tests/durable -am",
        "test --projects=tests/durable -am",
        "check -pl tests/durable -am",
        "test -pl tests/durable -pl tests/actors -am",
        "soak -pl tests/durable -am",
        "test -pl '!tests/workflows'"
      })
  void subjectInAListOfProjectsLeavesOutTheOtherSubjects(String command) throws Exception {
    String arguments = argumentsOfMaven(command);
    assertTrue(arguments.matches("(?s).*left-out.txt.* -pl \\S*tests/library.*"), arguments);
    assertEquals(
        List.of("dev/talma/workflows/laws/ATest.java", "**/*$*"),
        Files.readAllLines(root.resolve("target/test-logs/left-out.txt")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"lint", "verify"})
  void otherBuildsAcceptASubjectAsAProject(String command) throws Exception {
    String arguments = argumentsOfMaven(command + " -pl tests/actors,modules/cron");
    assertTrue(arguments.contains(" -pl tests/library,modules/cron "), arguments);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "test, true, false",
    "test -Dtalma.seed=2, true, false",
    "test --short, false, true",
    "test -pl modules/cron -am, false, true",
    "test -Pcoverage, false, true",
    "test -Dtalma.setups=further, false, true",
    "check, false, true",
    "check -Dgroups=S-12, false, true",
    "test --all, false, false",
    "test cron --long, false, false",
    "test -Dtest=ATest, false, false",
    "test -Dgroups=S-12, false, false"
  })
  void argumentsChooseTheTier(String command, boolean isQuick, boolean isShort) throws Exception {
    String arguments = argumentsOfMaven(command);
    assertEquals(isQuick, arguments.contains(" -Dtalma.tier=quick "), arguments);
    assertEquals(isShort, arguments.contains(" -DexcludedGroups=long "), arguments);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "CronTest, CronTest, modules/cron",
    "-e CronTest.kt, CronTest, modules/cron",
    "a.CronTest, a/CronTest, modules/cron",
    "modules/cron/src/test/java/a/CronTest.java, a/CronTest, modules/cron",
    "BTest CronTest ATest, 'BTest,CronTest,ATest', 'modules/cron,tests/library'"
  })
  void nameOfAClassBuildsOnlyItsModules(String names, String pattern, String modules)
      throws Exception {
    String arguments = argumentsOfMaven("test " + names);
    assertTrue(arguments.contains(" -Dtest=" + pattern + " -pl " + modules + " -am "), arguments);
    assertFalse(arguments.contains("-Dtalma.tier"), arguments);
    for (String module : List.of("modules/cron", "modules/store", "tests/library")) {
      Path mark = root.resolve(module + "/target/surefire-reports/selected");
      assertEquals(modules.contains(module), Files.exists(mark), module);
    }
  }

  @Test
  @Tag("long")
  void runOfAClassDoesNotShowTheLogOfMaven() throws Exception {
    writeScript("bin/mvn", "echo '[INFO] a line of the log'");
    String output = run(0, "./talma test CronTest");
    assertFalse(output.contains("a line of the log"), output);
  }

  @Test
  @Tag("long")
  void methodThatMatchesNoTestIsAnError() throws Exception {
    writeScript("bin/mvn", "echo \" $* \" >arguments");
    assertTrue(run(2, "./talma test 'CronTest#run'").contains("no test has the name CronTest#run"));
    assertTrue(Files.readString(root.resolve("arguments")).contains(" -Dtest=CronTest#run "));
    writeScript(
        "bin/mvn",
        "echo '<testsuite time=\"1\"><testcase name=\"it runs(int)[1]\"/></testsuite>' >modules/cron/target/surefire-reports/TEST-a.CronTest.xml");
    assertTrue(run(0, "./talma test 'CronTest#it runs' 'CronTest#*run?'").contains("1 passed"));
    assertTrue(run(2, "./talma test 'CronTest#*runs+it'").contains("the name CronTest#it."));
    assertTrue(run(2, "./talma test CronTest 'ATest#run'").contains("the name ATest#run"));
  }

  @Test
  void unknownClassIsRejected() throws Exception {
    String output = run(2, "./talma test RuterTest");
    assertTrue(output.contains("no test class RuterTest"), output);
  }

  @ParameterizedTest
  @CsvSource({"v26.1.0, true", "v24.0.0, false"})
  void formatIncludesThePagesIfNodeIsNewEnough(String node, boolean hasPages) throws Exception {
    writeScript("bin/node", "echo " + node);
    writeScript("bin/npm", "echo \"$*\" >>calls");
    write("docs/format/calls", "");
    assertTrue(argumentsOfMaven("format").contains(" spotless:apply "));
    String calls = Files.readString(root.resolve("docs/format/calls"));
    assertEquals(hasPages, calls.contains("run --silent format"), calls);
  }

  @Test
  @Tag("long")
  void onlyACheckThatPassesSaysWhatItHasLeftToCi() throws Exception {
    writeScript("bin/mvn", "");
    assertTrue(run(0, "./talma check").contains("Only CI"));
    writeScript("bin/mvn", "case $* in *' test '*) exit 1 ;; esac");
    assertFalse(run(1, "./talma check").contains("Only CI"));
  }

  @Test
  void unknownTierIsRejected() throws Exception {
    String output = run(2, "./talma test -Dtalma.tier=gaet");
    assertTrue(output.contains("no tier gaet"), output);
  }

  @Test
  void unknownModuleIsRejected() throws Exception {
    String output = run(2, "./talma test crom");
    assertTrue(output.contains("no module crom. The modules are: modules/cron"), output);
  }

  @Test
  @Tag("long")
  void killedMavenFailsTheRun() throws Exception {
    writeScript("bin/mvn", "echo '[INFO] a line of the log'; exit 137");
    String output = run(1, "./talma test");
    assertTrue(output.contains("tests.log: Maven has ended with the exit code 137"), output);
    assertFalse(output.contains("a line of the log"), output);
  }

  /// Makes the project a git checkout from which `./talma publish` can run.
  private void commitProject(String maven) throws Exception {
    write(".ci/publish.sh", Files.readString(Path.of("../../.ci/publish.sh")));
    writeScript(".ci/version", "");
    writeScript("bin/mvn", maven);
    run(
        0,
        "git init -q && git add . && git -c user.name=a -c user.email=a@example.com"
            + " -c commit.gpgsign=false commit -qm first");
  }

  @ParameterizedTest
  @ValueSource(strings = {"my-app/pom.xml", "examples/shop/build.gradle.kts", "settings.xml"})
  void publishIgnoresAnUntrackedFileThatNoArtifactIsBuiltFrom(String file) throws Exception {
    commitProject("");
    write(file, "");
    assertTrue(run(0, "./talma publish repository").contains("is published"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pom.xml",
        "tests/library/src/test/java/dev/talma/durable/data/BTest.java",
        ".mvn/maven.config",
        "modules/cron/src/main/java/Extra.java",
        "examples/template/src/Extra.java",
        "docs/manual/one-page.md"
      })
  void publishRejectsAChangedFileOrAnUntrackedSource(String file) throws Exception {
    commitProject("");
    write(file, "changed");
    String output = run(2, "./talma publish repository");
    assertTrue(output.contains("uncommitted changes") && output.contains(file), output);
  }

  @ParameterizedTest
  @ValueSource(strings = {"maven.example.com/releases", "127.0.0.1", "nexus:8081/a", "localhost/a"})
  void publishTreatsANameLikeAHostAsAFolderOnlyAfterADot(String name) throws Exception {
    commitProject("");
    String output = run(2, "./talma publish " + name);
    assertTrue(output.contains("For a folder, write ./" + name), output);
    assertFalse(Files.exists(root.resolve(name)));
    assertTrue(run(0, "./talma publish ./" + name).contains("<url>file://"));
  }

  @ParameterizedTest
  @CsvSource({
    "'Failed to deploy artifacts: transfer failed, status: 400 Bad Request', true",
    "'Failed to deploy artifacts: authorization failed, status: 403 Forbidden', true",
    "'Failed to deploy artifacts: status code: 409, reason phrase: Conflict (409)', true",
    "'Failed to deploy artifacts: Could not transfer artifact: HTTP Status: 409', true",
    "'Failed to deploy artifacts: authentication failed, status: 401 Unauthorized', false",
    "'Could not resolve dependencies: authorization failed, status: 403 Forbidden', false"
  })
  void publishSaysWhenTheRepositoryRejectsAnOverwrite(String error, boolean isThere)
      throws Exception {
    commitProject("echo '[ERROR] " + error + "'; exit 1");
    String output = run(1, "./talma publish https://maven.example.com/releases");
    assertEquals(isThere, output.contains("there already"), output);
    assertEquals(!isThere, output.contains("is not published"), output);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void onlyTheStagesShortAndLongRepeatAFailedTestAndListItAsFlaky() throws Exception {
    writeScript(".ci/tools", "");
    write("target/test-logs/times.txt", "");
    writeScript("talma", "case $* in *rerunFailingTestsCount=1*) echo 'FLAKY ATest' ;; esac");
    String gate = run(0, ".ci/run short long");
    String list = gate.substring(gate.indexOf("== flaky"));
    assertEquals(2, list.lines().filter("FLAKY ATest"::equals).count(), gate);
    String others = run(0, ".ci/run tests deep-durable deep-workflows");
    assertFalse(others.contains("FLAKY"), others);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void stageFlakyNamesATestThatFailsInOneRunAndRepeatsNothing() throws Exception {
    writeScript(".ci/tools", "");
    writeScript(
        "talma",
        "echo \"$*\" >>calls; [ $(grep -cx test calls) != 2 ] || { echo 'FAIL  ATest'; exit 1; }");
    String output = run(1, "TALMA_RUNS=3 TALMA_BUSY_RUNS=1 .ci/run flaky");
    assertEquals("flaky: run 2: ATest", output.lines().toList().getLast());
    assertTrue(output.matches("(?s).*ok +run 3 of 3 \\(\\d+ s, beside a busy loop.*"), output);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void ciContinuesAfterAFailedStageAndListsAllFailures() throws Exception {
    writeScript(".ci/tools", "");
    writeScript("talma", "case $* in test) printf '\\033[0mFAIL  ATest\\n' ;; esac; exit 3");
    List<String> lines = run(1, ".ci/run tests docs long").lines().toList();
    assertEquals(
        List.of("tests: ATest", "docs: documentation site", "long: it has ended with 3"),
        lines.subList(lines.size() - 3, lines.size()));
  }
}
