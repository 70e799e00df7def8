package dev.talma.benchmarks.durable;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.store.RehearsalReport;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/// Rehearses a million states with 100,000 open workflows, and a tenth of them.
public final class RehearsalProbe {
  private static final int STATES = 1_000_000;
  private static final int MOST_ROUNDS = 3;

  private record Account(String owner, long cents) {}

  private static final ActorType<String> ACCOUNT =
      ActorType.of(
              "account",
              String.class,
              () ->
                  Actor.<String, Account>stateful(() -> new Account("", 0), (state, _, _) -> state))
          .withState(Account.class)
          .durable();

  private static final WorkflowType<String, Done> ORDER =
      WorkflowType.resilient(
          "order",
          String.class,
          Done.class,
          (owner, flow) -> {
            for (String step : List.of("reserve", "charge", "ship")) {
              Account _ = flow.step(step, Account.class, _ -> new Account(owner, 5));
            }
            flow.sleep("returns", Duration.ofDays(30));
            return Done.DONE;
          });

  private RehearsalProbe() {}

  /// Prints the samples.
  ///
  /// @param args `sqlite` or `postgres`, and the number of rounds
  /// @throws Exception if the database fails
  public static void main(String... args) throws Exception {
    try (var small = Database.open(args[0]);
        var large = Database.open(args[0])) {
      fill(small, STATES / 10);
      fill(large, STATES);
      double _ = seconds(small, STATES / 10); // warms the JVM up
      for (int i = 0; i < Math.min(MOST_ROUNDS, Integer.parseInt(args[1])); i++) {
        double tenth = seconds(small, STATES / 10);
        double whole = seconds(large, STATES);
        DurableProbe.print(i, "small", tenth);
        DurableProbe.print(i, "large", whole);
        DurableProbe.print(i, "growth", whole / tenth);
      }
    }
  }

  /// Runs one workflow up to its sleep, and copies its rows.
  private static void fill(Database database, int states)
      throws SQLException, InterruptedException {
    try (var system =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(database.store())
                    .withAskTimeout(Duration.ofMinutes(1))
                    .withTypes(ORDER.actors()))) {
      var order = ORDER.on(system, "0").start("owner");
      while (order.status().phase() == Phase.RUNNING) {
        Thread.sleep(10);
      }
    }
    copy(database, "talma_state", "epoch, revision, wake, changed, body, label", states / 10);
    copy(database, "talma_entry", "number, tag, body, times", states / 10);
    copy(database, "talma_timer", "key, due, message", states / 10);
    database.execute(
        numbers(states)
            + "insert into talma_state (type, name, epoch, revision, changed, body) select 'account', cast(i as text), 1, 1, '2026-01-01T00:00:00.000000Z', '{\"owner\":\"owner\",\"cents\":5}' from n");
  }

  private static void copy(Database database, String table, String columns, int total)
      throws SQLException {
    database.execute(
        numbers(total - 1)
            + "insert into %1$s (type, name, %2$s) select type, cast(i as text), %2$s from n cross join %1$s"
                .formatted(table, columns));
  }

  private static String numbers(int last) {
    return "with recursive n(i) as (select 1 union all select i + 1 from n where i < "
        + last
        + ") ";
  }

  private static double seconds(Database database, long states) {
    long begin = System.nanoTime();
    RehearsalReport report = database.rehearsal(ACCOUNT, ORDER.actors()).run(_ -> {});
    if (report.exitCode() != 0
        || report.checked().getOrDefault("states", 0L) != states + states / 10
        || report.checked().getOrDefault("open workflows", 0L) != states / 10) {
      throw new IllegalStateException(report.toString());
    }
    return (System.nanoTime() - begin) / 1e9;
  }
}
