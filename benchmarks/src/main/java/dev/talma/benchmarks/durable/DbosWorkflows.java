package dev.talma.benchmarks.durable;

import com.zaxxer.hikari.HikariDataSource;
import dev.dbos.transact.DBOS;
import dev.dbos.transact.StartWorkflowOptions;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;

/// Workflows of DBOS Transact. Its admin server and its cloud connection are off.
public final class DbosWorkflows implements WorkflowEngine {
  private final HikariDataSource pool = new HikariDataSource();
  private final String schema;
  private final DBOS dbos;
  private final Three proxy;

  /// The workflow, as DBOS needs it for its proxy.
  public interface Three {
    /// {@return the input, with a `+` from each step}
    ///
    /// @param input the input
    String three(String input);
  }

  /// The code of the workflow.
  ///
  /// @param dbos runs the steps
  public record Steps(DBOS dbos) implements Three {
    @Override
    @Workflow(name = "three")
    public String three(String input) {
      String a = dbos.runStep(() -> input + "+", "a");
      String b = dbos.runStep(() -> a + "+", "b");
      return dbos.runStep(() -> b + "+", "c");
    }
  }

  DbosWorkflows(String url, int connections) {
    schema = schemaOf(connections);
    dbos = create(pool, url, connections);
    proxy = dbos.registerProxy(Three.class, new Steps(dbos));
    dbos.launch();
  }

  static String schemaOf(int connections) {
    return "dbos_" + connections;
  }

  /// {@return an instance that is not launched yet}
  @SuppressWarnings("removal") // the admin server is to be removed, and must be off until then
  static DBOS create(HikariDataSource pool, String url, int connections) {
    if (System.getenv().keySet().stream().anyMatch(name -> name.startsWith("DBOS"))) {
      throw new IllegalStateException(
          "Unset the variables DBOS*: they can turn on its admin server and its cloud connection");
    }
    pool.setJdbcUrl(url);
    pool.setMaximumPoolSize(connections);
    return new DBOS(
        DBOSConfig.defaults("bench")
            .withDataSource(pool)
            .withDatabaseSchema(schemaOf(connections))
            .withAppVersion("1")
            .withAdminServer(false)
            .withConductorKey(null));
  }

  @Override
  public String run(String name) {
    return dbos.startWorkflow(() -> proxy.three(name), new StartWorkflowOptions(name)).getResult();
  }

  @Override
  public String countOfResults() {
    return "select count(*) from " + schema + ".workflow_status where status = 'SUCCESS'";
  }

  @Override
  public void close() {
    dbos.shutdown();
    pool.close();
  }
}
