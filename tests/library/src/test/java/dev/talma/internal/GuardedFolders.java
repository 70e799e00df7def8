package dev.talma.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/// Creates each `@TempDir` of this module, and fails a test that starts a system after its folder
/// and lets it outlive the folder. Without this check, such a test fails only by chance, when the system
/// writes a file during the deletion.
public final class GuardedFolders implements TempDirFactory {
  private final List<LocalSystem> older = SystemRegistry.all();

  @Override
  public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test)
      throws IOException {
    return Files.createTempDirectory("junit-");
  }

  @Override
  public void close() {
    assertEquals(
        List.of(),
        SystemRegistry.all().stream()
            .filter(it -> !older.contains(it) && !it.isTerminated())
            .toList(),
        "the systems that still run while JUnit deletes the test's folder");
  }
}
