package dev.talma.schedules;

import dev.talma.schedules.control.Failure;
import dev.talma.schedules.control.Schedule;
import dev.talma.schedules.weave.WeavingClassLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The program of a patched JVM. It runs the schedules of a [Search] until the first failure.
final class Explorer {
  /// The file with a line for each synchronisation point: `+` if it was reached, or else `-`.
  static final String POINTS = "points.txt";

  /// The scenarios take turns, so a fault that is easy to find is found early.
  private static final int TURNS = 100;

  /// Lazy caches of the library add steps to their first use. These seeds fill the caches, so a
  /// schedule takes the same steps whichever schedules have run before it.
  private static final int WARM_UP_SEEDS = 30;

  private final int cores = Runtime.getRuntime().availableProcessors();
  private final Map<String, Effort> efforts = new TreeMap<>();
  private final Search search;
  private final Path folder;
  private final DispatcherProbe dispatcher;
  private final List<Catalog.Entry> scenarios;

  private record Effort(long schedules, long steps, Duration time) {
    Effort plus(Effort more) {
      return new Effort(schedules + more.schedules, steps + more.steps, time.plus(more.time));
    }
  }

  private Explorer(Search search, Path folder) throws ReflectiveOperationException {
    this.search = search;
    this.folder = folder;
    Schedule.takeControl();
    var loader = new WeavingClassLoader(Schedule.points());
    Thread.currentThread().setContextClassLoader(loader);
    dispatcher = new DispatcherProbe(loader);
    scenarios = Catalog.find(loader, search.names());
  }

  /// Explores, and writes its files into the folder that the only argument names.
  static void main(String[] args) throws IOException, ReflectiveOperationException {
    var explorer = new Explorer(Search.fromSystemProperties(), Path.of(args[0]));
    boolean passed = explorer.warmUp() && explorer.explore();
    passed &= explorer.checkLockOrder();
    explorer.writeStatistics();
    // A shutdown hook of the library could wait for threads that will never run again.
    Runtime.getRuntime().halt(passed ? 0 : 1);
  }

  private boolean warmUp() throws IOException {
    for (Catalog.Entry scenario : scenarios) {
      if (!run(scenario, -WARM_UP_SEEDS, 0)) {
        return false;
      }
    }
    return true;
  }

  private boolean explore() throws IOException {
    long first = search.firstSeed();
    if (search.isReplay()) {
      return run(scenarios.getFirst(), first, first + 1);
    }
    for (int turn = 0; turn < TURNS; turn++) {
      for (Catalog.Entry scenario : scenarios) {
        long seeds = (long) scenario.settings().seeds() * search.size();
        if (!run(scenario, first + seeds * turn / TURNS, first + seeds * (turn + 1) / TURNS)) {
          return false;
        }
      }
    }
    return true;
  }

  /// {@return whether the scenario has passed with each seed, up to the exclusive end}
  private boolean run(Catalog.Entry scenario, long firstSeed, long end) throws IOException {
    for (long seed = firstSeed; seed < end; seed++) {
      String name = scenario.name() + ":" + cores + ":" + seed;
      long mixedSeed = seed * 0x9E3779B97F4A7C15L + 31L * scenario.name().hashCode() + cores;
      long began = System.nanoTime();
      Optional<Failure> failure =
          Schedule.run(
              name, mixedSeed, seed >= 0, scenario::run, dispatcher::checkNoActorIsForgotten);
      var effort = new Effort(1, Schedule.steps(), Duration.ofNanos(System.nanoTime() - began));
      efforts.merge(scenario.name(), effort, Effort::plus);
      if (failure.isPresent()) {
        report(scenario, name, failure.get());
        return false;
      }
    }
    return true;
  }

  private void report(Catalog.Entry scenario, String schedule, Failure failure) throws IOException {
    Path file = Files.write(folder.resolve("failed-schedule.txt"), failure.steps());
    List<String> lines = new ArrayList<>();
    lines.add(schedule + " has failed: " + failure.violation());
    lines.add("repeat it: " + Search.commandToRepeat(schedule));
    lines.add("promises: " + String.join(", ", scenario.settings().promises()));
    lines.add("choices: " + failure.choices());
    lines.add("all steps: " + file.toAbsolutePath());
    lines.add("the last switches, each with the step that its thread was about to take:");
    failure.switches().forEach(step -> lines.add("  " + step));
    lines.addAll(failure.stacks());
    lines.forEach(System.out::println);
  }

  /// A cycle of kinds does not end the search, because a single failing schedule explains it better.
  private boolean checkLockOrder() {
    List<String> cycles = Schedule.lockOrder().cycles();
    if (!cycles.isEmpty()) {
      System.out.println("The order of the kinds of locks has a cycle:");
      cycles.forEach(pair -> System.out.println("  " + pair));
      System.out.println("repeat a side: " + Search.commandToRepeat("SCENARIO:CORES:SEED"));
    }
    return cycles.isEmpty();
  }

  private void writeStatistics() throws IOException {
    Files.write(folder.resolve("locks.txt"), Schedule.lockOrder().pairs());
    List<String> points = new ArrayList<>();
    Schedule.points()
        .coverage()
        .forEach((point, isReached) -> points.add((isReached ? "+ " : "- ") + point));
    Files.write(folder.resolve(POINTS), points);
    List<String> rows = new ArrayList<>();
    efforts.forEach((name, it) ->
        rows.add(
            "%-32s %7d schedules %6d steps each %6d ms"
                .formatted(name, it.schedules, it.steps / it.schedules, it.time.toMillis())));
    Files.write(folder.resolve("scenarios.txt"), rows);
    long schedules = efforts.values().stream().mapToLong(Effort::schedules).sum();
    System.out.println("cores: " + cores + ", schedules: " + schedules);
  }
}
