package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import dev.talma.admin.Release;
import java.util.List;
import org.junit.jupiter.api.Test;

class VersionTest {
  @Test
  void versionIsFollowedByTheReleaseAndTheCommit() {
    assertLinesMatch(
        List.of("talma-cli .+", "Talma release " + Release.CURRENT),
        Run.of("--version").out().lines().toList());
  }
}
