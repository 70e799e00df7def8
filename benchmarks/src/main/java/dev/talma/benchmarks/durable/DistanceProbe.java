package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.DurableProbe.print;

import dev.talma.postgres.TcpProxy;
import dev.talma.store.Stores;
import java.time.Duration;
import java.util.Arrays;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/// Measures one workflow of three steps after the other, with 3 ms to PostgreSQL and back.
///
/// In each round, prints the samples `trip`, `median` and `slow` (milliseconds), `trips` (the
/// median in round trips) and `tail` (the 99th percentile in medians). DBOS has `dbos-median` and `dbos-slow`.
public final class DistanceProbe {
  private static final Duration ROUND = Duration.ofSeconds(4);

  private DistanceProbe() {}

  /// Runs the measurement.
  ///
  /// @param args the number of rounds
  public static void main(String... args) throws Exception {
    try (var database = new PostgresDatabase()) {
      var source = new PGSimpleDataSource();
      source.setUrl(database.url());
      try (var link = new TcpProxy(source.getPortNumbers()[0], Duration.ofMillis(3))) {
        String url = database.url().replace(":" + source.getPortNumbers()[0], ":" + link.port());
        source.setUrl(url);
        measure(source, url, Integer.parseInt(args[0]));
      }
    }
  }

  private static void measure(DataSource source, String url, int rounds) throws Exception {
    try (var talma = new TalmaWorkflows(Stores.postgres(source));
        var dbos = new DbosWorkflows(url, 10);
        var connection = source.getConnection();
        var ping = connection.prepareStatement("select 1")) {
      var workflows = new NewWorkflows(talma);
      var _ = Callers.run(workflows, NewWorkflows.CALLERS, ROUND.multipliedBy(2));
      talma.rest();
      var ofDbos = new NewWorkflows(dbos);
      var _ = Callers.run(ofDbos, NewWorkflows.CALLERS, ROUND.multipliedBy(2));
      for (int round = -1; round < rounds; round++) {
        long[] trips = new long[51];
        for (int i = 0; i < trips.length; i++) {
          long begin = System.nanoTime();
          ping.execute();
          trips[i] = System.nanoTime() - begin;
        }
        Arrays.sort(trips);
        double trip = trips[trips.length / 2] / 1e6;
        Callers.Result one = Callers.run(workflows, 1, ROUND);
        print(round, "trip", trip);
        print(round, "median", one.median());
        print(round, "slow", one.slow());
        print(round, "trips", one.median() / trip);
        print(round, "tail", one.slow() / one.median());
        Callers.Result peer = Callers.run(ofDbos, 1, ROUND);
        print(round, "dbos-median", peer.median());
        print(round, "dbos-slow", peer.slow());
      }
    }
  }
}
