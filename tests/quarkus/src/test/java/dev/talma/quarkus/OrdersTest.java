package dev.talma.quarkus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.postgres.PostgresServer;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(OrdersTest.Server.class)
class OrdersTest {
  @Inject Orders orders;
  @Inject Careless careless;
  @Inject ActorSystem system;
  @Inject DataSource source;

  public static final class Server implements QuarkusTestResourceLifecycleManager {
    private PostgresServer server;

    @Override
    public Map<String, String> start() {
      try {
        server = PostgresServer.startWithoutFlush();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return Map.of("quarkus.datasource.jdbc.url", server.url());
    }

    @Override
    public void stop() {
      server.close();
    }
  }

  @ApplicationScoped
  static class Careless {
    @Inject Orders orders;

    @Transactional
    String ship(String order, Workflow flow) {
      return orders.ship(order, flow);
    }
  }

  @BeforeEach
  void createTable() throws SQLException {
    try (Connection connection = source.getConnection();
        Statement sql = connection.createStatement()) {
      sql.execute(
          "create table if not exists history (id text, event text, primary key (id, event))");
    }
  }

  private String history(String order) throws SQLException {
    try (Connection connection = source.getConnection();
        Statement sql = connection.createStatement();
        ResultSet row =
            sql.executeQuery(
                "select string_agg(event, ' ' order by event) from history where id = '"
                    + order
                    + "'")) {
      row.next();
      return row.getString(1);
    }
  }

  @Test
  void workflowStartsWithTheCommitAndNotAfterARollback() throws SQLException {
    QuarkusTransaction.begin();
    orders.place(system, "dropped");
    QuarkusTransaction.rollback();
    orders.place(system, "kept");
    Await.until("the end", () -> orders.type().on(system, "kept").status().phase() == Phase.DONE);
    assertEquals("packed placed shipped", history("kept"));
    assertNull(history("dropped"));
    QuarkusTransaction.requiringNew()
        .run(
            () -> {
              assertEquals(List.of("kept"), orders.type().list(system, Phase.DONE, "", 10));
              assertEquals(List.of("kept"), system.names(orders.type().actors(), "", 10));
            });
  }

  @Test
  void transactionAroundTheFunctionLeavesItStuckWithAdvice() throws SQLException {
    var type = WorkflowType.resilient("careless", String.class, String.class, careless::ship);
    try (var own =
        ActorSystem.create("own", s -> s.withStore(new MemoryStore()).withTypes(type.actors()))) {
      var order = type.on(own, "1").start("careless");
      Await.until("the refusal", () -> order.status().phase() == Phase.STUCK);
      assertTrue(order.status().detail().contains("Move @Transactional"), order.status().detail());
    }
    assertNull(history("careless"));
  }
}
