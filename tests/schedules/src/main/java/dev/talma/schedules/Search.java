package dev.talma.schedules;

import java.util.List;

/// Which schedules a run explores. System properties select them.
///
/// @param names a regular expression for the names of the scenarios
/// @param cores the numbers of cores that the library sees, each in a JVM of its own
/// @param firstSeed the first seed of each scenario
/// @param size a factor for the number of seeds of each scenario
/// @param isReplay whether only the first seed runs
record Search(String names, List<Integer> cores, long firstSeed, int size, boolean isReplay) {
  private static final String REPLAY = "talma.schedules.replay";
  private static final String ONLY = "talma.schedules.only";
  private static final String SEED = "talma.seed";
  private static final String ROUNDS = "talma.rounds";

  /// The properties that the JVM of an [Explorer] needs for the same search.
  static final List<String> PROPERTIES = List.of(REPLAY, ONLY, SEED, ROUNDS);

  /// Keeps the seeds of two values of `talma.seed` apart.
  private static final long SEEDS_OF_A_RUN = 1_000_000;

  static Search fromSystemProperties() {
    String replay = System.getProperty(REPLAY);
    if (replay == null) {
      return new Search(
          System.getProperty(ONLY, ".*"),
          List.of(1, 2, 16),
          (Long.getLong(SEED, 1) - 1) * SEEDS_OF_A_RUN + 1,
          Math.max(1, Integer.getInteger(ROUNDS, 1)),
          false);
    }
    if (!replay.matches("\\w+:[1-9]\\d*:-?\\d+")) {
      throw new IllegalArgumentException(REPLAY + " must be SCENARIO:CORES:SEED, not " + replay);
    }
    String[] parts = replay.split(":");
    return new Search(
        parts[0], List.of(Integer.valueOf(parts[1])), Long.parseLong(parts[2]), 1, true);
  }

  /// {@return the command that runs only the schedule with this name}
  static String commandToRepeat(String schedule) {
    return "./talma test SchedulesTest -D" + REPLAY + "=" + schedule;
  }
}
