package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.DurableProbe.ROUND;
import static dev.talma.benchmarks.durable.DurableProbe.WARMUPS;
import static dev.talma.benchmarks.durable.DurableProbe.print;

import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;

/// Measures stored messages, `askOnce`, and the latency of a single caller. They take turns with
/// plain changes and with single commits of JDBC, in one process and on one database.
///
/// In each round, prints `sample METRIC N` for `messages` and `once` (per second), for `alone`
/// (milliseconds), and for each of these with `-cost`: the time as a multiple of a plain change or
/// of a single commit. [dev.talma.benchmarks.Main] runs this program in a new JVM.
public final class StoredWorkProbe {
  private StoredWorkProbe() {}

  /// Runs the measurement.
  ///
  /// @param args the database: `sqlite` or `postgres`; the number of rounds
  public static void main(String... args) throws Exception {
    try (Database database = Database.open(args[0])) {
      measure(database, Integer.parseInt(args[1]));
    }
    System.out.flush();
    Runtime.getRuntime().halt(0); // a thread of a library may still run
  }

  private static void measure(Database database, int rounds)
      throws InterruptedException, SQLException {
    var store = database.store();
    try (var jdbc = Writers.ofOneConnection(database, store);
        var plain = new TalmaAccounts(store)) {
      var others = Map.of("messages", plain.paying(), "once", plain.askedOnce());
      for (int i = -WARMUPS; i < rounds; i++) {
        double changes = Callers.run(plain, ROUND).perSecond();
        double alone = 1_000 / Callers.run(plain, 1, ROUND).perSecond();
        print(i, "alone", alone);
        print(i, "alone-cost", alone / (1_000 / jdbc.run(ROUND)));
        for (var other : new TreeMap<>(others).entrySet()) {
          double rate = Callers.run(other.getValue(), ROUND).perSecond();
          print(i, other.getKey(), rate);
          print(i, other.getKey() + "-cost", changes / rate);
        }
      }
    }
  }
}
