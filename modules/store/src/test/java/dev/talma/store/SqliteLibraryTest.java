package dev.talma.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.support.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
class SqliteLibraryTest {
  /// Opens a store without a usable temporary folder, and again after the folder has been made.
  static final class Program {
    private Program() {}

    static void main(String[] args) throws IOException {
      Path temporary = Path.of(args[0], "missing");
      System.setProperty("org.sqlite.tmpdir", temporary.toString());
      Path file = Path.of(args[0], "shop.db");
      try {
        Stores.sqlite(file).close();
      } catch (RuntimeException failure) {
        IO.println(failure.getMessage());
      }
      Files.createDirectory(temporary);
      Stores.sqlite(file).close();
    }
  }

  @Test
  void errorNamesTheTemporaryFolderAndTheRemedy(@TempDir Path folder) throws Exception {
    Process program =
        JavaProcess.start(Program.class, ProcessBuilder.Redirect.INHERIT, folder.toString());
    String output = new String(program.getInputStream().readAllBytes(), UTF_8);

    assertTrue(output.contains("temporary folder " + folder.resolve("missing")), output);
    assertTrue(output.contains("-Dorg.sqlite.tmpdir"), output);
    assertEquals(0, program.waitFor());
  }
}
