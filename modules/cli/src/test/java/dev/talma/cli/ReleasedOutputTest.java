package dev.talma.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Compares what the tool prints for the databases of the stored formats with the recorded output.
@Tag("long")
class ReleasedOutputTest {
  private static final Path DATA = Path.of("../../tests/library/src/test/resources/released");
  private static final Path RECORDED = Path.of("src/test/resources/released-output.txt");
  private static final CommandLine TOOL =
      TalmaCli.commandLine().setErr(new PrintWriter(new StringWriter()));
  private static final String PROMPT = "\n$ ";

  @Test
  void outputOnlyGainsFieldsAtItsEnd(@TempDir Path folder) throws IOException {
    String[] recorded = Files.readString(RECORDED).split(Pattern.quote(PROMPT), -1);
    List<String> present = outputs(folder);
    assertEquals(recorded.length, present.size());
    for (int i = 0; i < recorded.length; i++) {
      String beginning = recorded[i].replaceFirst("}\n\\z", "");
      assertEquals(
          beginning,
          present.get(i).substring(0, Math.min(beginning.length(), present.get(i).length())));
    }
  }

  /// Writes the baseline. Run it with the jar of the release, and give it an empty folder.
  static void main(String[] folder) throws IOException {
    Files.writeString(RECORDED, String.join(PROMPT, outputs(Path.of(folder[0]))));
  }

  /// Format 1 has no workflows, and no tables that the tool reads.
  private static List<String> outputs(Path folder) throws IOException {
    List<String> outputs = new ArrayList<>();
    for (String version : List.of("version-2", "version-3", "version-4")) {
      String store =
          "--sqlite=" + Files.copy(DATA.resolve(version, "sqlite.db"), folder.resolve(version));
      List<String> commands =
          new ArrayList<>(List.of("workflows list", "limits list", "state types"));
      run("workflows list", store)
          .lines()
          .skip(1)
          .map(it -> it.split(" +", 3))
          .forEach(it -> commands.add("workflows show " + it[0] + " " + it[1]));
      for (String command : commands) {
        for (String form : List.of(command, command + " --json")) {
          outputs.add(version + ": " + form + "\n" + run(form, store));
        }
      }
    }
    return outputs;
  }

  private static String run(String command, String store) {
    var out = new StringWriter();
    String[] arguments =
        Stream.concat(Stream.of(command.split(" ", -1)), Stream.of(store)).toArray(String[]::new);
    assertEquals(0, TOOL.setOut(new PrintWriter(out)).execute(arguments), command);
    return out.toString();
  }
}
