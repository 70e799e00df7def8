package dev.talma.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the commands of `./talma`.
@DisabledOnOs(OS.WINDOWS)
@Tag("gate")
class ScriptsTest extends ScriptProject {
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

  @ParameterizedTest
  @ValueSource(
      strings = {"run durable-counter", "test", "test ATest", "install", "lint", "verify", "demo"})
  void commandThatBuildsTheObserverEndsAtOnceWithoutNode(String command) throws Exception {
    writeScript("bin/node", "exit 127");
    writeScript("bin/mvn", "touch built");
    write("tests/library/pom.xml", "<artifactId>talma-observer</artifactId>");
    String output = run(1, "./talma " + command);
    assertTrue(output.contains("Node.js 26 or newer"), output);
    assertFalse(Files.exists(root.resolve("built")));
  }

  @Test
  void otherCommandsNeedNoNode() throws Exception {
    writeScript("bin/node", "exit 127");
    write("modules/cron/pom.xml", "<artifactId>talma-core</artifactId>");
    assertTrue(argumentsOfMaven("lint -pl modules/cron").contains(" verify "));

    write("modules/observer/package-lock.json", "");
    run(0, "touch -t 202001010000 modules/observer/package-lock.json");
    write("modules/observer/target/run/npm/node_modules/.package-lock.json", "");
    assertTrue(argumentsOfMaven("install").contains(" install "));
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
    run(0, COMMIT_ALL);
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
}
