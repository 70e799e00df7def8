package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.support.BreakingChanges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compares the command line with the [CommandListing] of the last release. A break passes only if
/// the changelog has its upgrade step.
class ReleasedCommandsTest {

  @Test
  void scriptsForTheLastReleaseKeepWorking() throws IOException {
    List<String> released = Files.readAllLines(Path.of("src/test/resources/released-commands.txt"));
    assertEquals(
        List.of(),
        breaks(released, CommandListing.lines(), BreakingChanges.names()),
        "These changes break scripts. Undo them, or name them in the changelog's table \"Breaking changes\"");
  }

  @ParameterizedTest
  @CsvSource({
    "'', jobs run, true",
    "'', jobs, false",
    "talma jobs run: exists, jobs run --now, true",
    "talma jobs run: exists, jobs run, false",
    "talma jobs run: exists;talma jobs run: needs --now, jobs run --now, true",
    "talma jobs run: exists;talma jobs run: needs --why, jobs run --now, false"
  })
  void breakPassesOnlyIfTheChangelogNamesIt(String present, String name, boolean passes) {
    var released = List.of("talma jobs run: exists", "talma jobs run: takes --now with a value");
    Set<String> lines = present.isEmpty() ? Set.of() : Set.of(present.split(";"));
    assertEquals(passes, breaks(released, lines, Set.of(name)).isEmpty());
  }

  /// @param announced the commands and options that have an upgrade step
  private static List<String> breaks(
      List<String> released, Set<String> present, Set<String> announced) {
    List<String> breaks = new ArrayList<>();
    for (String line : released) {
      if (!line.contains(CommandListing.NEEDS)
          && !present.contains(line)
          && !announced.contains(nameOf(line, present.contains(command(line) + ": exists")))) {
        breaks.add("removed or changed: " + line);
      }
    }
    for (String line : present) {
      if (line.contains(CommandListing.NEEDS)
          && released.contains(command(line) + ": exists")
          && !released.contains(line)
          && !announced.contains(nameOf(line, true))) {
        breaks.add("newly required: " + line);
      }
    }
    return breaks;
  }

  private static String command(String line) {
    return line.substring(0, line.indexOf(':'));
  }

  /// {@return how the changelog names a line: the command, and its option if the line has one}
  private static String nameOf(String line, boolean withOption) {
    String command = command(line).replaceFirst("^talma ", "");
    String option = line.replaceFirst(".*?: \\w+( -\\S+)?.*", "$1");
    return withOption ? command + option : command;
  }
}
