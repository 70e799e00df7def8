package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import ch.qos.logback.classic.Level;
import dev.talma.ActorSystem;
import dev.talma.support.JavaProcess;
import dev.talma.support.LoggedErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Needs a new process, because only the first system of a process logs the release.
@Tag("gate")
class FirstLogLineTest {
  @Test
  void logNamesTheReleaseAndTheCommitOnce() throws IOException {
    String release = Files.readString(Path.of("../../pom.xml")).split("</?talma.release>")[1];
    String commit = Files.exists(Path.of("../../.git")) ? "[0-9a-f]{8}" : "([0-9a-f]{8}|unknown)";
    Process process = JavaProcess.start(FirstLogLineTest.class, ProcessBuilder.Redirect.INHERIT);
    try (var output = process.inputReader()) {
      assertLinesMatch(
          List.of("INFO Talma release " + release + ", commit " + commit), output.lines().toList());
    } finally {
      process.destroyForcibly();
    }
  }

  static void main() {
    try (var log = new LoggedErrors(Level.INFO)) {
      ActorSystem.create("first").close();
      ActorSystem.create("second").close();
      log.all("").forEach(IO::println);
    }
  }
}
