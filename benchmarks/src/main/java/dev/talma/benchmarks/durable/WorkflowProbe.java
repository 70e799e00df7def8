package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.DurableProbe.print;
import static dev.talma.benchmarks.durable.NewWorkflows.MANY;
import static dev.talma.benchmarks.durable.NewWorkflows.ONE;

import java.sql.SQLException;
import java.util.List;

/// Measures workflows of three steps. The engines take turns in this process, on one database.
///
/// In each round, prints `sample SIDE-METRIC N` for the sides `dbos`, `dbos-25`, `dbos-50`, `handler` and `groups`. The
/// metrics are `many` and `one` (per second), `many-median` (milliseconds) and `many-log` (bytes).
/// [dev.talma.benchmarks.Main] runs this program in a new JVM.
public final class WorkflowProbe {

  private static final int WARMUPS = 2;

  private WorkflowProbe() {}

  /// Runs the measurement.
  ///
  /// @param args the number of rounds
  public static void main(String... args) throws Exception {
    try (var database = new PostgresDatabase();
        var dbos = new DbosWorkflows(database.url(), 10); // its default
        var medium = new DbosWorkflows(database.url(), 25);
        var larger = new DbosWorkflows(database.url(), 50);
        var talma = new TalmaWorkflows(database.store());
        var floor = new JdbcWorkflows(database.url())) {
      var sides =
          List.of(
              new Side("dbos", dbos),
              new Side("dbos-25", medium),
              new Side("dbos-50", larger),
              new Side("handler", talma),
              new Side("groups", floor));
      for (int i = -WARMUPS; i < Integer.parseInt(args[0]); i++) {
        for (Side side : sides) {
          side.measure(database, i);
        }
        if (i == -WARMUPS) {
          database.analyze(); // without statistics, plans for empty tables can stay
          for (Side side : sides) {
            side.workflows.runUntilCompiled();
          }
          database.analyze();
        }
      }
      for (Side side : sides) {
        long stored = database.number(side.engine.countOfResults());
        if (stored != side.workflows.started()) {
          throw new IllegalStateException(
              "%s has stored %d of %d results"
                  .formatted(side.key, stored, side.workflows.started()));
        }
      }
    }
    System.out.flush();
    Runtime.getRuntime().halt(0); // a thread of a library may still run
  }

  private record Side(String key, WorkflowEngine engine, NewWorkflows workflows) {
    Side(String key, WorkflowEngine engine) {
      this(key, engine, new NewWorkflows(engine));
    }

    void measure(PostgresDatabase database, int round) throws InterruptedException, SQLException {
      long log = database.logBytes();
      long before = workflows.started();
      Callers.Result many = Callers.run(workflows, NewWorkflows.CALLERS, MANY);
      print(round, key + "-many", many.perSecond());
      print(round, key + "-many-median", many.median());
      print(
          round,
          key + "-many-log",
          (database.logBytes() - log) / (double) (workflows.started() - before));
      print(round, key + "-one", Callers.run(workflows, 1, ONE).perSecond());
      engine.rest();
    }
  }
}
