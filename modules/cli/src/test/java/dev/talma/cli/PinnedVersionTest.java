package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PinnedVersionTest {
  private static final String VERSION = "0.12.2140-g0a1b2c3d4e5f";
  private static final String URL = "https://maven.example.com/releases";

  @Test
  void eachKindOfProjectGetsTheVersionAndTheRepository() throws IOException {
    var pinned = PinnedVersion.of(VERSION, URL);
    String snapshot = ProjectTemplate.versions().getProperty("talma.version");
    for (int kind = 0; kind < 8; kind++) {
      var project =
          new ProjectTemplate(
              "shop", "org.shop", "org.shop", kind % 2 == 1, kind % 4 > 1, kind > 3);
      String path = project.gradle() ? "build.gradle.kts" : "pom.xml";
      String build = pinned.applyTo(path, project.files().get(path));
      assertTrue(build.contains(VERSION) && build.contains(URL), build);
      assertFalse(build.contains(snapshot) || build.contains("mavenLocal"), build);
    }
  }

  @Test
  void folderBecomesAnAbsoluteUrl() {
    assertEquals(
        Path.of("team repository").toAbsolutePath(),
        Path.of(PinnedVersion.of(VERSION, "team repository").repository()));
  }

  @ParameterizedTest
  @CsvSource({
    "0.1.0-SNAPSHOT, https://maven.example.com, needs a fixed version",
    "0.12.1-g0, https://ada:secret@maven.example.com, settings.xml",
    "0.12.1-g0, https://maven.example.com/<secret>, no valid URL",
    "0.12.1-g0, maven.example.com/releases, write ./maven.example.com/releases",
    "0.12.1-g0, nexus:8081, looks like a host",
    "0.12.1-g0, '', needs a URL or a folder"
  })
  void badInputIsRejected(String version, String repository, String advice) {
    String error =
        assertThrows(CommandFailure.class, () -> PinnedVersion.of(version, repository))
            .getMessage();
    assertTrue(error.contains(advice) && !error.contains("secret"), error);
  }
}
