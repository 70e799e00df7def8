package dev.talma.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class ChildProcessTest {
  /// Ends its second line only after the follower has created a file.
  private static final String SCRIPT =
      "printf 'first\\nsec'; until [ -e \"$0\" ]; do sleep 0.1; done; echo ond";

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void followerGetsEachWholeLineWhileTheProgramRuns(@TempDir Path folder) throws Exception {
    Path seen = folder.resolve("seen");
    List<String> followed = new ArrayList<>();
    List<String> output =
        ChildProcess.run(
            folder,
            Duration.ofSeconds(50),
            List.of("sh", "-c", SCRIPT, seen.toString()),
            line -> {
              followed.add(line);
              try {
                Files.writeString(seen, line);
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
    assertEquals(List.of("first", "second"), followed);
    assertEquals(followed, output);
  }
}
