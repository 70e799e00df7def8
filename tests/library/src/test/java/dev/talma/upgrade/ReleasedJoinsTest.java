package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.support.JavaProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Passes workflows that wait in `all` back and forth between release 6 and the current code.
@Tag("long")
@Tag("WF-28")
@Timeout(300) // the release may have to be compiled
class ReleasedJoinsTest {
  @ParameterizedTest
  @ValueSource(strings = {"old new old", "new old new"})
  void waitsContinueAndAttemptsStayCounted(String nodes, @TempDir Path folder) throws IOException {
    String classPath = ReleasedCode.classPath(ReleasedCode.RELEASE_6, folder);
    Path file = folder.resolve("billing.db");
    List<String> results = new ArrayList<>();
    for (String node : nodes.split(" ", -1)) {
      results.add(
          node.equals("new")
              ? BillingNode.turn(file, results.size())
              : oldTurn(classPath, file, results.size()));
    }
    assertEquals(List.of("open", "open", "3 invoices, 45 attempts"), results);
  }

  private static String oldTurn(String classPath, Path file, int turn) throws IOException {
    Process old =
        JavaProcess.start(
            classPath,
            BillingNode.class,
            ProcessBuilder.Redirect.INHERIT,
            file.toString(),
            "" + turn);
    try (var output = old.inputReader()) {
      return output.lines().filter(it -> it.startsWith("> ")).toList().getFirst().substring(2);
    } finally {
      old.destroyForcibly();
    }
  }
}
