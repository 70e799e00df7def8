package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.tickets.TicketsStory;
import dev.talma.support.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Takes each taught program that stores something through a deploy of a second version, a rollback,
/// and a second deploy, each in a new JVM. The second version is the taught source with a further
/// field or step. Each [Story] also erases something, and uses its name again.
@Tag("long")
@Timeout(300)
class SecondMonthTest {
  private static final String PAGES = "src/test/java/dev/talma/docs/pages/";
  private static final String MANUAL = "../../examples/manual/src/main/java/";
  private static final String TEMPLATE = "../../examples/template/src/main/java/com/example/";

  private static final Map<String, Story.Script> STORIES =
      Map.ofEntries(
          Map.entry("debounce", RecipeStories::debounce),
          Map.entry("desk", RecipeStories::desk),
          Map.entry("parts", RecipeStories::parts),
          Map.entry("visit", RecipeStories::visit),
          Map.entry("match", RecipeStories::match),
          Map.entry("payments", RecipeStories::payments),
          Map.entry("subscription", RecipeStories::subscription),
          Map.entry("charger", ProgramStories::charger),
          Map.entry("erasure", ProgramStories::erasure),
          Map.entry("encryption", ProgramStories::encryption),
          Map.entry("search", ProgramStories::search),
          Map.entry("tenants", ProgramStories::tenants),
          Map.entry("template", ProgramStories::template),
          Map.entry("tickets", TicketsStory::play));

  /// A source that takes the place of its compiled classes, after some changes.
  private record Source(String path, List<UnaryOperator<String>> changes) {
    Source(String path, UnaryOperator<String> change) {
      this(path, List.of(change));
    }
  }

  private static final List<Source> FIRST =
      List.of(
          new Source(TEMPLATE + "Counter.java", List.of()),
          new Source(TEMPLATE + "Welcome.java", List.of()),
          new Source(MANUAL + "FindWorkflows.java", replace(".withIndex(byCustomer)", "")));

  private static final List<Source> SECOND =
      List.of(
          new Source(TEMPLATE + "Counter.java", addField("Visit")),
          new Source(TEMPLATE + "Welcome.java", addStepBefore("flow.sleep(")),
          new Source(
              PAGES + "WorkflowRecipes.java",
              List.of(
                  addField("Sync"),
                  addField("Meter"),
                  addField("Place"),
                  addField("Visited"),
                  addStepBefore("flow.sleep(\"work\""),
                  addStepBefore("flow.sleep(\"stock\""),
                  addStepBefore("long sum = 0;"))),
          new Source(PAGES + "SelfRunningRecipeTest.java", addField("Wake")),
          new Source(PAGES + "PaymentsPageTest.java", addStepBefore("Instant end =")),
          new Source(
              MANUAL + "ChargingSession.java",
              List.of(addField("Charger"), addField("Stopped"), addStepBefore("int cents = flow"))),
          new Source(MANUAL + "EraseCustomer.java", addField("MoveTo")),
          new Source(MANUAL + "EncryptedField.java", addField("Sealed")),
          new Source(MANUAL + "TenantGroups.java", addField("Deposit")),
          new Source(
              MANUAL + "com/example/tickets/Show.java",
              List.of(addField("Seats"), addField("Sold"))),
          new Source(
              MANUAL + "com/example/tickets/Purchase.java", addStepBefore("String payment =")));

  private static UnaryOperator<String> replace(String old, String next) {
    return source -> {
      assertEquals(2, source.split(Pattern.quote(old), -1).length, old);
      return source.replace(old, next);
    };
  }

  private static UnaryOperator<String> addStepBefore(String code) {
    return replace(code, "if (flow.changed(\"audit\")) { flow.run(\"audit\", _ -> {}); } " + code);
  }

  /// Adds a string to a record, with a constructor for older data and older callers.
  private static UnaryOperator<String> addField(String record) {
    return source -> {
      Matcher found =
          Pattern.compile("record " + record + "\\(([^)]*)\\)([^{]*)\\{").matcher(source);
      assertTrue(found.find(), record);
      String fields = found.group(1);
      String names =
          Pattern.compile("(\\w+)(?:, |$)")
              .matcher(fields.replaceAll("<.*>", ""))
              .results()
              .map(it -> it.group(1) + ", ")
              .collect(Collectors.joining());
      return found.replaceFirst(
          "record %1$s(%2$s%3$sString added)$2{ public %1$s(%2$s) { this(%4$s\"new\"); }"
              .formatted(record, fields, fields.isEmpty() ? "" : ", ", names));
    };
  }

  /// {@return the class path of a version}
  private static String compile(List<Source> sources, Path folder) throws IOException {
    String others = System.getProperty("java.class.path");
    var arguments =
        new ArrayList<>(List.of("-g", "-proc:none", "-cp", others, "-d", folder.toString()));
    for (Source source : sources) {
      Path original = Path.of(source.path());
      String text = Files.readString(original);
      for (UnaryOperator<String> change : source.changes()) {
        text = change.apply(text);
      }
      Path copy = Files.createDirectories(folder).resolve(original.getFileName());
      arguments.add(Files.writeString(copy, text).toString());
    }
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new)));
    return folder + File.pathSeparator + others;
  }

  @Test
  void taughtProgramsSurviveARollbackAnErasureAndNewJvms(@TempDir Path folder) throws Exception {
    String first = compile(FIRST, folder.resolve("first"));
    String second = compile(SECOND, folder.resolve("second"));
    for (int deploy = 1; deploy <= Story.DEPLOYS; deploy++) {
      Path log = folder.resolve("deploy-" + deploy + ".log");
      List<String> command =
          JavaProcess.command(
              deploy % 2 == 0 ? second : first, getClass(), folder.toString(), "" + deploy);
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      try {
        assertTrue(process.waitFor(Duration.ofMinutes(2)), log + " does not end");
        assertEquals(0, process.exitValue(), Files.readString(log));
      } finally {
        process.destroyForcibly().waitFor();
      }
    }
  }

  /// Plays one deploy of each story. The arguments are the folder, and the number of the deploy.
  public static void main(String[] args) {
    int failures = 0;
    for (String name : STORIES.keySet().stream().sorted().toList()) {
      try (var story = new Story(Path.of(args[0], name), Integer.parseInt(args[1]))) {
        STORIES.get(name).play(story);
      } catch (Exception | AssertionError failure) {
        failures++;
        IO.println("The story \"" + name + "\" has failed in deploy " + args[1]);
        failure.printStackTrace(System.out);
      }
    }
    System.exit(failures);
  }
}
