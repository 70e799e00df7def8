package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.DurableProbe.print;

import java.lang.management.ManagementFactory;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/// Measures workflows of three steps. The engines take turns in this process, on one database.
///
/// In each round, prints `sample SIDE-METRIC N` for the sides `dbos`, `dbos-50`, `events` and `groups`. The
/// metrics are `many` and `one` (per second), `many-median` (milliseconds) and `many-log` (bytes).
/// [dev.talma.benchmarks.Main] runs this program in a new JVM.
public final class WorkflowProbe {

  private static final int WARMUPS = 2;
  private static final int MOST_TURNS_TO_COMPILE = 30;
  private static final Duration MANY = Duration.ofSeconds(3);
  private static final Duration ONE = Duration.ofSeconds(1);

  private WorkflowProbe() {}

  /// Runs the measurement.
  ///
  /// @param args the number of rounds
  public static void main(String... args) throws Exception {
    try (var database = new PostgresDatabase();
        var dbos = new DbosWorkflows(database.url(), 10); // its default
        var larger = new DbosWorkflows(database.url(), 50);
        var talma = new TalmaWorkflows(database.store());
        var floor = new JdbcWorkflows(database.url())) {
      var sides =
          List.of(
              new Side("dbos", dbos),
              new Side("dbos-50", larger),
              new Side("events", talma),
              new Side("groups", floor));
      for (int i = -WARMUPS; i < Integer.parseInt(args[0]); i++) {
        for (Side side : sides) {
          side.measure(database, i);
        }
        if (i == -WARMUPS) {
          database.analyze(); // without statistics, plans for empty tables can stay
          for (Side side : sides) {
            side.runUntilCompiled();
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

    /// On slow cores, the JIT compiler takes a minute, and would count as the engine's work.
    void runUntilCompiled() throws InterruptedException {
      var compiler = ManagementFactory.getCompilationMXBean();
      for (int i = 0; i < MOST_TURNS_TO_COMPILE; i++) {
        long before = compiler.getTotalCompilationTime();
        var _ = Callers.run(workflows, NewWorkflows.CALLERS, MANY);
        var _ = Callers.run(workflows, 1, ONE);
        if (compiler.getTotalCompilationTime() - before < MANY.toMillis() / 10) {
          break;
        }
      }
      engine.rest();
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
