package dev.talma.benchmarks.durable;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// The floor: the load and the four commits of a resilient workflow in plain JDBC, on copies of Talma's tables.
/// A caller that gets a connection writes the workflows of all waiting callers, so a single caller
/// hands nothing to another thread.
final class JdbcWorkflows implements WorkflowEngine {
  private static final int CONNECTIONS = 2;
  private static final String NAMES = "with r as (select unnest(?::text[]) collate \"C\" as name)";
  private static final String STATE =
      "('{\"input\":\"' || r.name || '\",\"rest\":\"' || repeat('x', %d) || '\"}')::json";

  /// The gaps take further columns of the state, further parts, and the number of the step.
  private static final String STEP =
      NAMES
          +
"""
, s as (update floor_state as s set revision = revision + 1, changed = now()%s from r
  where s.type = 'three' and s.name = any(array[r.name]) returning s.type, s.name)%s
insert into floor_entry (type, name, number, tag, body, times, next)
select type, name, %d, 'STEP java.lang.String a', to_json(name || '+'), repeat('1', 17), 'STEP b' from s\
""";

  private static final List<String> STATEMENTS =
      List.of(
          NAMES
              + " select nextval('talma_epoch'), (select body from floor_state as s where s.type = 'three' and s.name = r.name) from r",
          NAMES
              + ", e as (insert into floor_entry (type, name, number, tag, body, times) select 'three', name, 0, 'INPUT java.lang.String input', to_json(name), repeat('1', 17) from r"
              + " union all select 'three', name, 1, 'MESSAGE !strict WorkflowType.strict() ', 'null'::json, repeat('1', 17) from r)"
              + " insert into floor_state (type, name, epoch, revision, wake, changed, body, label, has_work) select 'three', name, 1, 1, now(), now(), %s, 'RUNNING', true from r"
                  .formatted(STATE.formatted(300)),
          STEP.formatted("", "", 2),
          STEP.formatted("", "", 3),
          STEP.formatted(
              ", wake = null, label = 'DONE', has_work = false, body = " + STATE.formatted(340),
              ", e as (insert into floor_ended (type, name, label, at) select type, name, 'DONE', now() from s)",
              4));

  private record Waiting(String name, CompletableFuture<String> result) {}

  private final BlockingQueue<Waiting> waiting = new LinkedBlockingQueue<>();
  private final Queue<Connection> idle = new ConcurrentLinkedQueue<>();

  /// @param url leads to a database that has Talma's tables
  JdbcWorkflows(String url) throws SQLException {
    for (int i = 0; i < CONNECTIONS; i++) {
      Connection connection = DriverManager.getConnection(url);
      idle.add(connection);
      try (var statement = connection.createStatement()) {
        for (String table : List.of("state", "entry", "ended")) {
          statement.execute(
              "create table if not exists floor_%1$s (like talma_%1$s including all)"
                  .formatted(table));
        }
        statement.execute(
            "alter table floor_state set (fillfactor = 80); set plan_cache_mode = force_generic_plan");
        for (String off :
            List.of(
                "enable_seqscan",
                "enable_bitmapscan",
                "enable_hashjoin",
                "enable_mergejoin",
                "enable_material",
                "jit")) {
          statement.execute("set " + off + " = off");
        }
      }
    }
  }

  @Override
  public String run(String name) {
    var result = new CompletableFuture<String>();
    waiting.add(new Waiting(name, result));
    while (!waiting.isEmpty()) {
      Connection connection = idle.poll();
      if (connection == null) {
        break;
      }
      List<Waiting> group = new ArrayList<>();
      waiting.drainTo(group, NewWorkflows.CALLERS / CONNECTIONS);
      try {
        write(connection, group.stream().map(Waiting::name).toArray(String[]::new));
        group.forEach(each -> each.result.complete(each.name + "+++"));
      } catch (SQLException e) {
        group.forEach(each -> each.result.completeExceptionally(e));
      }
      idle.add(connection);
    }
    return result.join();
  }

  private static void write(Connection connection, String[] names) throws SQLException {
    if (names.length == 0) {
      return; // another caller has taken the group
    }
    for (String sql : STATEMENTS) {
      try (var statement = connection.prepareStatement(sql)) {
        statement.setObject(1, names);
        statement.execute();
      }
    }
  }

  @Override
  public String countOfResults() {
    return "select count(*) from floor_state where label = 'DONE'";
  }

  @Override
  public void close() {
    try {
      for (Connection each : idle) {
        each.close();
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
