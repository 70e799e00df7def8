package dev.talma.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// The base of tests that run the scripts in a small project, with a script in place of Maven.
abstract class ScriptProject {
  static final String COMMIT_ALL =
      "git init -q && git add . && git -c user.name=a -c user.email=a@example.com"
          + " -c commit.gpgsign=false commit -qm first";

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

  void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    assertTrue(Files.writeString(root.resolve(file), text).toFile().setExecutable(true));
  }

  void writeScript(String file, String commands) throws IOException {
    write(file, "#!/bin/sh\n" + commands + "\n");
  }

  String run(int exitCode, String command) throws Exception {
    var builder = new ProcessBuilder("sh", "-c", "PATH=$PWD/bin:$PATH " + command);
    builder.environment().keySet().removeIf(name -> name.startsWith("TALMA_"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.directory(root.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(exitCode, process.waitFor(), output);
    return output;
  }

  /// {@return the arguments with which a command of `./talma` calls Maven, each between spaces}
  String argumentsOfMaven(String command) throws Exception {
    writeScript("bin/mvn", "echo \" $* \" >arguments");
    run(0, "./talma " + command);
    return Files.readString(root.resolve("arguments"));
  }
}
