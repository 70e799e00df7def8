package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Compares the command line with the [CommandListing] of each release, in
/// `src/test/resources/released-commands`.
class ReleasedCommandsTest {

  @Test
  void scriptsForEachReleaseKeepWorking() throws IOException {
    List<Path> listings;
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/released-commands"))) {
      listings = files.sorted().toList();
    }
    assertFalse(listings.isEmpty(), "no listing was found");
    for (Path listing : listings) {
      assertEquals(
          List.of(),
          breaks(Files.readAllLines(listing), CommandListing.lines()),
          "These changes break scripts that use " + listing.getFileName());
    }
  }

  private static List<String> breaks(List<String> released, Set<String> present) {
    List<String> breaks = new ArrayList<>();
    for (String line : released) {
      if (!line.contains(CommandListing.NEEDS) && !present.contains(line)) {
        breaks.add("removed or changed: " + line);
      }
    }
    for (String line : present) {
      String command = line.substring(0, line.indexOf(':'));
      if (line.contains(CommandListing.NEEDS)
          && released.contains(command + ": exists")
          && !released.contains(line)) {
        breaks.add("newly required: " + line);
      }
    }
    return breaks;
  }
}
