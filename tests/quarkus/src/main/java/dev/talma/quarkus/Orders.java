package dev.talma.quarkus;

import dev.talma.ActorSystem;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

/// Stores an order, and ships it in a workflow.
@ApplicationScoped
class Orders {
  @Inject DataSource source;

  private final WorkflowType<String, String> type =
      WorkflowType.resilient("order", String.class, String.class, this::ship);

  WorkflowType<String, String> type() {
    return type;
  }

  @Transactional
  void place(ActorSystem system, String order) throws SQLException {
    note(order, "placed");
    try (Connection connection = source.getConnection()) {
      type.on(system, order).start(connection, order);
    }
  }

  String ship(String order, Workflow flow) {
    flow.run("pack", _ -> note(order, "packed"));
    flow.sleep("carrier", Duration.ofMillis(10));
    return flow.transaction(
        "ship", String.class, source, connection -> insert(connection, order, "shipped"));
  }

  @Transactional
  void note(String order, String event) throws SQLException {
    try (Connection connection = source.getConnection()) {
      String _ = insert(connection, order, event);
    }
  }

  private static String insert(Connection connection, String order, String event)
      throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("insert into history values (?, ?) on conflict do nothing")) {
      insert.setString(1, order);
      insert.setString(2, event);
      insert.executeUpdate();
    }
    return event;
  }
}
