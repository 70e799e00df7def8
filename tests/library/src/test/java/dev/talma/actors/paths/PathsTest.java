package dev.talma.actors.paths;

import static dev.talma.actors.paths.ActorPlace.DURABLE;
import static dev.talma.actors.paths.ActorPlace.MOVED;
import static dev.talma.actors.paths.ActorPlace.MOVED_DURABLE;
import static dev.talma.actors.paths.ActorPlace.NAMED;
import static dev.talma.actors.paths.ActorPlace.PASSIVATED;
import static dev.talma.actors.paths.ActorPlace.REMOTE;
import static dev.talma.actors.paths.ActorPlace.REMOTE_DURABLE;
import static dev.talma.actors.paths.ActorPlace.RESTARTED;
import static dev.talma.actors.paths.ActorPlace.SPAWNED;
import static dev.talma.actors.paths.ActorPlace.TRIAL;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A program gives the same replies, states and effects on every path, or Talma refuses it there
/// before any harm. `docs/contributors/testing.md` says how to add a case.
@ExtendWith(PathConverters.class)
class PathsTest {
  /// Selects cells, as in `-Dtalma.paths=timer:SERVER/MOVED`: those whose case contains the part
  /// before the colon, and whose path contains the part after it.
  static final String PROPERTY = "talma.paths";

  @Test
  void eachCaseAgreesInMemory() {
    check(SPAWNED, NAMED, TRIAL);
  }

  @Test
  void eachCaseAgreesInADurableActor() {
    check(DURABLE, PASSIVATED);
  }

  @Test
  void eachCaseAgreesAcrossRestartsOfTheSystem() {
    check(RESTARTED);
  }

  @Test
  @Tag("gate")
  void eachCaseAgreesOnAnotherNode() {
    check(REMOTE, REMOTE_DURABLE);
  }

  @Test
  @Tag("gate")
  void eachCaseAgreesAcrossMoves() {
    check(MOVED);
  }

  @Test
  @Tag("gate")
  void eachCaseAgreesAcrossMovesOfADurableActor() {
    check(MOVED_DURABLE);
  }

  @Test
  void eachShutdownAgreesInOneSystem() {
    checkShutdowns(SPAWNED, NAMED, TRIAL, DURABLE, PASSIVATED);
  }

  @Test
  @Tag("gate")
  void eachShutdownAgreesOnANode() {
    checkShutdowns(REMOTE, REMOTE_DURABLE, MOVED, MOVED_DURABLE);
  }

  private static void checkShutdowns(ActorPlace... places) {
    check(pathCase -> pathCase.endsWithShutdown, places);
  }

  private static void check(ActorPlace... places) {
    check(pathCase -> !pathCase.endsWithShutdown, places);
  }

  private static void check(Predicate<PathCase> cases, ActorPlace... places) {
    String[] chosen = (System.getProperty(PROPERTY, "") + ":").split(":", -1);
    List<PathCell> selected =
        PathCase.all().stream()
            .filter(pathCase -> pathCase.id().contains(chosen[0]))
            .flatMap(pathCase ->
                pathCase.paths().stream()
                    .filter(path -> path.toString().contains(chosen[1]))
                    .map(path -> new PathCell(pathCase, path, Set.of())))
            .toList();
    assertFalse(selected.isEmpty(), PROPERTY + " selects no cell");
    List<PathCell> cells =
        selected.stream()
            .filter(cell -> cases.test(cell.pathCase) && cell.path.is(places))
            .toList();
    var verdicts = new PathVerdicts(cells);
    String summary = cells.size() + " cells at " + List.of(places) + ": " + verdicts.counts();
    System.out.println(summary);
    assertTrue(verdicts.areRight(), () -> summary + "\n" + verdicts.report());
  }
}
