package dev.talma.benchmarks.durable;

import static dev.talma.benchmarks.durable.DurableProbe.print;

import com.zaxxer.hikari.HikariDataSource;
import dev.dbos.transact.DBOS;
import dev.dbos.transact.StartWorkflowOptions;
import dev.dbos.transact.workflow.Workflow;
import dev.talma.ActorSystem;
import dev.talma.postgres.TcpProxy;
import dev.talma.store.Stores;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/// Measures workflows that continue after a signal, with 5 ms to PostgreSQL and back. Each workflow has
/// run one step, and waits. Each of 200 callers sends a signal, and awaits the result after a second
/// step. Talma has passivated its workflows by then, while DBOS keeps a thread for each of them.
///
/// In each round, prints the samples `handler-rate`, `dbos-rate` and `dbos-50-rate` (per second).
public final class SignalsProbe {
  private static final int WORKFLOWS = 600;
  private static final Duration WARMUP = Duration.ofMinutes(1);
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final WorkflowType<String, String> WAITS =
      WorkflowType.resilient(
              "waits",
              String.class,
              String.class,
              (input, flow) -> {
                String reserved = flow.step("a", String.class, _ -> input + "+");
                String signal = flow.receive(String.class);
                return flow.step("b", String.class, _ -> reserved + signal);
              })
          .withMessages(String.class);

  /// The workflow, as DBOS needs it for its proxy.
  public interface Waits {
    /// {@return the input, a `+` and the signal}
    ///
    /// @param input the input
    String waits(String input);
  }

  /// The code of the workflow in DBOS.
  ///
  /// @param dbos runs the steps
  public record Steps(DBOS dbos) implements Waits {
    @Override
    @Workflow(name = "waits")
    public String waits(String input) {
      String reserved = dbos.runStep(() -> input + "+", "a");
      String signal = dbos.<String>recv("signal", PATIENCE).orElseThrow();
      return dbos.runStep(() -> reserved + signal, "b");
    }
  }

  /// @param start starts the workflow of a name, and returns the call that signals it and awaits it
  /// @param rest returns when the started workflows wait
  private record Side(String key, Function<String, Supplier<String>> start, Runnable rest) {
    void warmUp(PostgresDatabase database, Duration time) throws SQLException {
      long end = System.nanoTime() + time.toNanos();
      for (int round = -1; System.nanoTime() - end < 0; round--) {
        measure(round);
        database.analyze(); // without statistics, plans for empty tables can stay
      }
    }

    void measure(int round) {
      List<String> names = IntStream.range(0, WORKFLOWS).mapToObj(i -> round + "/" + i).toList();
      List<Supplier<String>> waiting = byCallers(names, start);
      rest.run();
      long begin = System.nanoTime();
      List<String> results = byCallers(waiting, Supplier::get);
      double seconds = (System.nanoTime() - begin) / 1e9;
      if (!results.equals(names.stream().map(name -> name + "+paid").toList())) {
        throw new IllegalStateException(key + " has returned a wrong result");
      }
      print(round, key + "-rate", WORKFLOWS / seconds);
    }
  }

  private SignalsProbe() {}

  /// `Gatherers.mapConcurrent` would keep fewer callers busy, because it waits for its oldest call.
  private static <T, R> List<R> byCallers(List<T> items, Function<T, R> call) {
    try (var callers =
        Executors.newFixedThreadPool(NewWorkflows.CALLERS, Thread.ofVirtual().factory())) {
      List<CompletableFuture<R>> calls =
          items.stream()
              .map(item -> CompletableFuture.supplyAsync(() -> call.apply(item), callers))
              .toList();
      return calls.stream().map(CompletableFuture::join).toList();
    }
  }

  /// Runs the measurement.
  ///
  /// @param args the number of rounds
  public static void main(String... args) {
    int exitCode = 0;
    try {
      run(Integer.parseInt(args[0]));
    } catch (IOException | SQLException | RuntimeException e) {
      e.printStackTrace();
      exitCode = 1;
    }
    System.out.flush();
    Runtime.getRuntime().halt(exitCode); // the threads of the engines would keep the JVM alive
  }

  private static void run(int rounds) throws IOException, SQLException {
    try (var database = new PostgresDatabase()) {
      var source = new PGSimpleDataSource();
      source.setUrl(database.url());
      try (var link = new TcpProxy(source.getPortNumbers()[0], Duration.ofMillis(5))) {
        String url = database.url().replace(":" + source.getPortNumbers()[0], ":" + link.port());
        source.setUrl(url);
        Side dbos = dbos("dbos", url, 10, database);
        Side larger = dbos("dbos-50", url, 50, database);
        Side talma = talma(source);
        // The JIT compiler gets the same time for each library. Both set-ups of DBOS share code.
        dbos.warmUp(database, WARMUP.dividedBy(2));
        larger.warmUp(database, WARMUP.dividedBy(2));
        talma.warmUp(database, WARMUP);
        for (int round = 0; round < rounds; round++) {
          for (Side side : List.of(dbos, larger, talma)) {
            side.measure(round);
          }
        }
      }
    }
  }

  private static Side talma(DataSource source) {
    ActorSystem system =
        ActorSystem.create(
            "signals",
            s ->
                s.withStore(Stores.postgres(source))
                    .withAskTimeout(PATIENCE)
                    .withTypes(WAITS.actors()));
    return new Side(
        "handler",
        name -> {
          var workflow = WAITS.on(system, name).start(name);
          return () -> {
            workflow.deliver("payment", "paid");
            return workflow.result(PATIENCE);
          };
        },
        () -> TalmaWorkflows.awaitNoActors(system));
  }

  private static Side dbos(String key, String url, int connections, PostgresDatabase database) {
    DBOS dbos = DbosWorkflows.create(new HikariDataSource(), url, connections);
    Waits proxy = dbos.registerProxy(Waits.class, new Steps(dbos));
    dbos.launch();
    // A waiting workflow has stored its step, and the timeout of its wait.
    String starting =
        """
        select count(*) from %1$s.workflow_status as w where status = 'PENDING' and 2 >
          (select count(*) from %1$s.operation_outputs where workflow_uuid = w.workflow_uuid)\
        """
            .formatted(DbosWorkflows.schemaOf(connections));
    return new Side(
        key,
        name -> {
          var workflow =
              dbos.startWorkflow(() -> proxy.waits(name), new StartWorkflowOptions(name));
          return () -> {
            dbos.send(name, "paid", "signal", "payment of " + name);
            return workflow.getResult();
          };
        },
        () -> awaitNone(database, starting));
  }

  private static void awaitNone(PostgresDatabase database, String count) {
    try {
      while (database.number(count) > 0) {
        LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
