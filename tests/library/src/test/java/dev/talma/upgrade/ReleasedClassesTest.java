package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.support.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Nodes know each other's classes by their full names, so a moved class needs `@KnownAs`.
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES) // the release may have to be compiled
class ReleasedClassesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        ReleasedCode.RELEASE_5,
        ReleasedCode.RELEASE_6,
        ReleasedCode.RELEASE_7,
        ReleasedCode.RELEASE_8,
        ReleasedCode.RELEASE_9,
        ReleasedCode.RELEASE_10,
        ReleasedCode.RELEASE_11
      })
  void ownClassesFitThoseOfARelease(String commit, @TempDir Path folder) throws IOException {
    Path file = folder.resolve("schemas.json");
    Process released =
        JavaProcess.start(
            ReleasedCode.classPath(commit, folder),
            OwnTypes.class,
            ProcessBuilder.Redirect.INHERIT,
            file.toString());
    assertEquals(0, released.onExit().join().exitValue());
    assertTrue(Files.readString(file).contains("dev.talma.store.ProjectionCommand"));

    assertTrue(Files.readString(file).contains("dev.talma.observer.Question"));
    OwnTypes.main(file.toString());
  }
}
