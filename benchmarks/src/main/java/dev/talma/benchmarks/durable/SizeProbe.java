package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.DurableProbe.ROUND;
import static dev.talma.benchmarks.durable.DurableProbe.WARMUPS;

import java.util.Locale;

/// Measures one kind of work with 100,000 and with 1,000,000 items, each time in a new database.
///
/// Prints `sample METRIC N` for `small` and `large` (items per second), `growth` (the time of the
/// large run in small runs), `cost` (the time of an item in plain changes), and `wait` (the longest
/// wait of another actor's caller, in milliseconds). [dev.talma.benchmarks.Main] runs this program
/// in a new JVM with a small heap.
public final class SizeProbe {
  private static final int SMALL = 100_000;
  private static final int LARGE = 1_000_000;

  private SizeProbe() {}

  /// Runs the measurement.
  ///
  /// @param args the database: `sqlite` or `postgres`; the work: `actors`, `reminders` or
  ///   `messages`
  public static void main(String... args) throws Exception {
    var work = Backlog.valueOf(args[1].toUpperCase(Locale.ROOT));
    Backlog.Result _ = measure(args[0], work, SMALL); // warms up
    var before = measure(args[0], work, SMALL);
    var large = measure(args[0], work, LARGE);
    var after = measure(args[0], work, SMALL);
    double small = (before.seconds() + after.seconds()) / 2;
    print("small", SMALL / small);
    print("large", LARGE / large.seconds());
    print("growth", large.seconds() / small);
    print("cost", plainChanges(args[0]) * large.seconds() / LARGE);
    print("wait", large.longestWait());
    System.out.flush();
    Runtime.getRuntime().halt(0); // a thread of a library may still run
  }

  private static Backlog.Result measure(String name, Backlog work, int count) throws Exception {
    try (Database database = Database.open(name)) {
      return work.measure(database, count);
    }
  }

  private static double plainChanges(String name) throws Exception {
    try (Database database = Database.open(name);
        var accounts = new TalmaAccounts(database.store())) {
      Callers.Result _ = Callers.run(accounts, ROUND.multipliedBy(WARMUPS));
      return Callers.run(accounts, ROUND.multipliedBy(3)).perSecond();
    }
  }

  private static void print(String metric, double value) {
    DurableProbe.print(0, metric, value);
  }
}
