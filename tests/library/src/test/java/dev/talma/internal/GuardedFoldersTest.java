package dev.talma.internal;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import org.junit.jupiter.api.Test;

class GuardedFoldersTest {
  @Test
  void onlyARunningSystemThatIsYoungerThanTheFolderFailsTheTest() {
    try (var _ = ActorSystem.create("older")) {
      var folder = new GuardedFolders();
      try (var _ = ActorSystem.create("younger")) {
        var failure = assertThrows(AssertionError.class, folder::close);
        assertTrue(failure.getMessage().contains("[younger]"), failure::getMessage);
      }
      folder.close();
    }
  }
}
