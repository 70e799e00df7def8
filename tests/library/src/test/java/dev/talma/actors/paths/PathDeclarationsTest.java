package dev.talma.actors.paths;

import static dev.talma.actors.paths.IntendedDifference.FAILED_STEP;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.Context;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Checks that the cases of [PathsTest] are complete, and that the manual has their differences.
@ExtendWith(PathConverters.class)
class PathDeclarationsTest {
  private static final Path MANUAL = Path.of("../../docs/manual");

  /// The methods that send, set and end nothing. Each other method needs cases.
  private static final Set<String> READING =
      Set.of(
          "Context.children",
          "Context.dueTime",
          "Context.now",
          "Context.reminder",
          "Context.reminders",
          "Context.saved",
          "Context.self",
          "Context.sender",
          "Context.system",
          "Context.timeLeft",
          "Context.timers",
          "Timers.isActive",
          "ActorRef.awaitTermination",
          "ActorRef.exitReason",
          "ActorRef.isAlive",
          "ActorRef.isEnding",
          "ActorRef.isRestarting",
          "ActorRef.name",
          "ActorRef.path",
          "ActorRef.waiting");

  private final List<PathCase> cases = PathCase.all();

  @Test
  void eachMethodWithAnEffectIsInACaseThatReturnsAndInOneThatThrows() {
    var recorder = new CallRecorder();
    Lockstep.run(
        cases.stream().map(it -> new PathCell(it, plainestLocalPath(it), Set.of())).toList(),
        recorder::newCalls);
    assertEquals(List.of(), methodsWithEffectsExcept(recorder.beforeReturn), "are in no case");
    assertEquals(
        List.of(),
        methodsWithEffectsExcept(recorder.beforeThrow),
        "come before no throw in a case");
  }

  private static ExecutionPath plainestLocalPath(PathCase pathCase) {
    return pathCase.paths().stream().filter(path -> !path.isInCluster()).findFirst().orElseThrow();
  }

  private static List<Method> methodsWithEffectsExcept(Set<Method> called) {
    return Stream.of(Context.class, Context.Timers.class, ActorRef.class)
        .flatMap(type -> Stream.of(type.getMethods()))
        .filter(method -> !Modifier.isStatic(method.getModifiers()) && !called.contains(method))
        .filter(
            it -> !READING.contains(it.getDeclaringClass().getSimpleName() + "." + it.getName()))
        .toList();
  }

  @Test
  void eachCaseHasItsOwnId() {
    assertEquals(cases.size(), cases.stream().map(PathCase::id).distinct().count());
  }

  @Test
  void eachKnownFaultShowsOnSomePath() {
    Set<KnownFault> unused = EnumSet.allOf(KnownFault.class);
    for (PathCase pathCase : cases) {
      pathCase.paths().stream()
          .flatMap(path -> pathCase.fault(path).stream())
          .forEach(fault -> unused.remove((KnownFault) fault.reason()));
    }
    assertEquals(Set.of(), unused, "Remove these faults");
  }

  @Test
  void eachIntendedDifferenceIsInACase() {
    Set<Deviation> used =
        cases.stream()
            .flatMap(it ->
                it.variants.stream()
                    .filter(variant -> it.paths().stream().anyMatch(variant.paths())))
            .map(PathCase.Variant::reason)
            .collect(Collectors.toSet());
    assertEquals(
        List.of(FAILED_STEP),
        Stream.of(IntendedDifference.values()).filter(it -> !used.contains(it)).toList());
  }

  @Test
  void manualHasOneRowForEachIntendedDifference() throws IOException {
    assertEquals(
        Stream.of(IntendedDifference.values()).map(it -> it.rule).toList(),
        table("concepts.md", "One program, one result").stream()
            .skip(1)
            .map(List::getLast)
            .toList());
  }

  @Test
  void tableOfWhatSurvivesHasExactlyTheDeclaredLosses() throws IOException {
    List<List<String>> table = table("one-page.md", "What survives");
    Set<IntendedDifference.Lost> losses = new HashSet<>();
    for (List<String> row : table) {
      for (int column = 1; column < row.size(); column++) {
        if (row.get(column).equals("lost")) {
          losses.add(new IntendedDifference.Lost(row.getFirst(), table.getFirst().get(column)));
        }
      }
    }
    assertEquals(
        Stream.of(IntendedDifference.values())
            .flatMap(it -> it.losses.stream())
            .collect(Collectors.toSet()),
        losses);
  }

  /// {@return the cells of the first table below a heading, with those of its head}
  private static List<List<String>> table(String page, String heading) throws IOException {
    return Files.readAllLines(MANUAL.resolve(page)).stream()
        .dropWhile(line -> !line.equals("## " + heading))
        .dropWhile(line -> !line.startsWith("|"))
        .takeWhile(line -> line.startsWith("|"))
        .filter(line -> !line.startsWith("|---"))
        .map(line -> Stream.of(line.substring(1).split("\\|")).map(String::strip).toList())
        .toList();
  }
}
