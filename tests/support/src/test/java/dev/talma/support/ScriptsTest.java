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

/// Runs `./talma test` and `.ci/run` in a small project, with a script in place of Maven.
@DisabledOnOs(OS.WINDOWS)
class ScriptsTest {
  @TempDir Path root;

  @BeforeEach
  void createProject() throws IOException {
    String summary = "tests/support/src/main/java/dev/talma/support/RunSummary.java";
    for (String file : List.of("talma", "tests/run.sh", ".ci/run", summary)) {
      write(file, Files.readString(Path.of("../..", file)));
    }
    write(
        "pom.xml",
        """
        <module>modules/cron</module>
        <module>modules/store</module>
        <module>tests/durable</module>
        """);
    write("tests/durable/src/test/java/a/jobs/ATest.java", "import dev.talma.cron.Cron;");
    write("tests/durable/src/test/java/a/rows/BTest.java", "import dev.talma.store.Stores;");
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

  @Test
  @Tag("long")
  void testOfAModuleIncludesThePackagesThatUseIt() throws Exception {
    writeScript("bin/mvn", "echo \"$*\"");
    String output = run(0, "./talma test cron");
    assertTrue(output.contains("-pl modules/cron -am -Dtalma.shard="), output);
    assertFalse(output.contains("modules/store"), output);
    assertEquals("a/jobs/*Test\n", Files.readString(root.resolve("tests/durable/target/shard-1")));
  }

  @Test
  void unknownModuleIsRejected() throws Exception {
    String output = run(2, "./talma test crom");
    assertTrue(output.contains("no module crom. The modules are: modules/cron"), output);
  }

  @Test
  @Tag("long")
  void failedShardFailsTheRunAndStopsNoOtherShard() throws Exception {
    writeScript("bin/mvn", "echo \"$*\"; case $* in *shard=1*) exit 137 ;; esac");
    String output = run(1, "./talma test");
    assertTrue(output.contains("shard-1.log: Maven has ended with the exit code 137"), output);
    assertTrue(output.contains("shard=2") && output.contains("shard=3"), output);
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
