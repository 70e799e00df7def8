package dev.talma.actors.paths;

import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Runs the clients of many cells step by step, all at once. So thousands of cells share each wait,
/// each restart and each real move.
final class Lockstep {
  /// The period of the store's search for due reminders.
  private static final Duration TICK = Duration.ofSeconds(5);

  /// The cells that share their systems.
  private record Group(ActorPlace.Topology topology, boolean endsWithShutdown) {}

  private final PathSystems systems;
  private final List<PathCell> unfinished;

  /// The cells whose current step has not returned.
  private final Set<PathCell> inStep = ConcurrentHashMap.newKeySet();

  private Lockstep(PathSystems systems, List<PathCell> cells) {
    this.systems = systems;
    this.unfinished = new ArrayList<>(cells);
  }

  /// Gives each cell its result.
  ///
  /// @throws AssertionError if a client or an actor hangs; the message names the cells
  static void run(List<PathCell> cells, Supplier<CallRecorder.Calls> newCalls) {
    cells.stream()
        .collect(
            Collectors.groupingBy(
                cell -> new Group(cell.path.place().topology, cell.pathCase.endsWithShutdown)))
        .forEach((group, some) -> {
          try (var systems = new PathSystems(group.topology, some, newCalls)) {
            new Lockstep(systems, some).runAll(group);
          }
        });
  }

  private void runAll(Group group) {
    try {
      systems.start();
      if (group.endsWithShutdown) {
        runUntilShutdown();
      }
      while (!unfinished.isEmpty()) {
        runRound();
      }
    } catch (RuntimeException | AssertionError e) {
      throw hang(e);
    }
  }

  private void runUntilShutdown() {
    while (unfinished.stream().anyMatch(PathCell::hasNextStep)) {
      runSteps(unfinished.stream().filter(PathCell::hasNextStep).toList());
    }
    Object outcome = systems.shutDown();
    unfinished.forEach(cell -> cell.observe(outcome));
    unfinished.forEach(PathCell::finish);
    unfinished.clear();
  }

  /// A minute passes only when all clients wait for it.
  private void runRound() {
    List<PathCell> ready = unfinished.stream().filter(cell -> !cell.waitsForTime()).toList();
    if (ready.isEmpty()) {
      unfinished.forEach(PathCell::runNextStep);
      for (long i = Duration.ofMinutes(1).dividedBy(TICK); i > 0; i--) {
        systems.advance(TICK);
      }
    } else {
      runSteps(ready);
      systems.settle();
      ready.forEach(PathCell::onRest);
    }
    systems.advance(PathSystems.MOMENT);
    systems.deploy();
    systems.advance(PathSystems.MOMENT);
    systems.awaitListeners();
    unfinished.stream().filter(cell -> !cell.hasNextStep()).forEach(PathCell::finish);
    unfinished.removeIf(cell -> !cell.hasNextStep());
  }

  private void runSteps(List<PathCell> cells) {
    inStep.addAll(cells);
    for (PathCell cell : cells) {
      Thread.startVirtualThread(() -> {
        cell.runNextStep();
        inStep.remove(cell);
      });
    }
    Await.until("each client has made its step", PathSystems.PATIENCE, inStep::isEmpty);
  }

  private AssertionError hang(Throwable cause) {
    List<PathCell> suspects = inStep.isEmpty() ? systems.busyCells() : List.copyOf(inStep);
    String heading =
        suspects.isEmpty()
            ? "The systems of " + unfinished.size() + " cells have failed, among them:"
            : suspects.size() + " cells hang:";
    return new AssertionError(
        (suspects.isEmpty() ? unfinished : suspects)
            .stream()
                .limit(5)
                .map(cell -> "\n" + cell + "\n  repeat it with: " + cell.command())
                .collect(Collectors.joining("", heading, "")),
        cause);
  }
}
