package dev.talma.benchmarks.durable;

import dev.talma.benchmarks.CompilerWait;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Measures how fast 1,000 durable actors store their changes on disk, and how fast the same
/// database stores changes without actors. All compared systems take turns in this process, on one
/// database.
///
/// In each round, prints `sample SIDE N`, the changes per second, for the systems `handler`,
/// `groups` and `single`, and on PostgreSQL also `pekko`, `pekko-events` and `pekko-tuned`. For actors, prints
/// `sample SIDE-median MS` and `sample SIDE-slow MS`, too: the median and the 99th percentile of
/// the time until the reply. [dev.talma.benchmarks.Main] runs this program in a new JVM.
public final class DurableProbe {
  static final Duration ROUND = Duration.ofMillis(800);

  /// On two busy cores, the JVM needs this many rounds to compile the code of the actors.
  static final int WARMUPS = 10;

  /// The longest warm-up, for each compared system.
  static final Duration MAX_WARM_UP = ROUND.multipliedBy(3 * WARMUPS);

  private DurableProbe() {}

  /// Runs the measurement.
  ///
  /// @param args the database: `sqlite` or `postgres`; the number of rounds
  public static void main(String... args) throws Exception {
    int rounds = Integer.parseInt(args[1]);
    if (args[0].equals("sqlite")) {
      try (var database = new SqliteDatabase()) {
        measure(database, List.of(), rounds);
      }
    } else {
      try (var database = new PostgresDatabase();
          var states = PekkoAccounts.ofStates(database.url());
          var events = PekkoAccounts.ofEvents(database.url());
          var tuned = PekkoAccounts.ofEventsTuned(database.url())) {
        measure(
            database,
            List.of(
                new Actors("pekko", states),
                new Actors("pekko-events", events),
                new Actors("pekko-tuned", tuned)),
            rounds);
      }
    }
    System.out.flush();
    Runtime.getRuntime().halt(0); // a thread of a library may still run
  }

  private record Actors(String side, Accounts accounts) {}

  private static void measure(Database database, List<Actors> others, int rounds)
      throws InterruptedException, SQLException {
    var store = database.store();
    try (var groups = Writers.ofGroups(database, store);
        var single = Writers.ofSingleChanges(database, store);
        var talma = new TalmaAccounts(store)) {
      var sides = new ArrayList<>(others);
      sides.add(new Actors("handler", talma));
      var warmUp = new CompilerWait(2, MAX_WARM_UP.multipliedBy(sides.size()), 0.1);
      warmUp.run(() -> {
        for (var side : sides) {
          var _ = Callers.run(side.accounts, ROUND);
        }
      });
      for (int i = -2; i < rounds; i++) {
        for (var side : sides) {
          var result = Callers.run(side.accounts, ROUND);
          print(i, side.side, result.perSecond());
          print(i, side.side + "-median", result.median());
          print(i, side.side + "-slow", result.slow());
        }
        print(i, "groups", groups.run(ROUND));
        print(i, "single", single.run(ROUND));
      }
    }
  }

  static void print(int round, String metric, double value) {
    if (round >= 0) {
      System.out.println("sample " + metric + " " + value);
    }
  }
}
