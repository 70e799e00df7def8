import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.sql.SQLException;
import org.postgresql.ds.PGSimpleDataSource;

record Order(String item) {}

record Approved(String by) {}

record Receipt(String item, String approvedBy) {}

Receipt checkOut(Order order, Workflow flow) {
  return new Receipt(order.item(), flow.receive(Approved.class).by());
}

void main() throws SQLException, InterruptedException {
  var checkouts =
      WorkflowType.resilient("checkout", Order.class, Receipt.class, this::checkOut)
          .withMessages(Approved.class)
          .withSqlStart()
          .withSqlMessages(Approved.class);
  var database = new PGSimpleDataSource();
  database.setUrl(System.getenv("DATABASE_URL"));
  try (var _ =
          ActorSystem.create(
              "shop", s -> s.withStore(Stores.postgres(database)).withTypes(checkouts.actors()));
      var connection = database.getConnection();
      var sql = connection.createStatement()) {
    // From here on, this is plain SQL, which any other program could run.
    sql.execute(
        """
        select talma_start('checkout', 'order-1', '{"item": "tea"}');
        select talma_deliver('checkout', 'order-1', 'mail 17', 'Approved', '{"by": "sales"}');
        """);
    String query =
        """
        select result from talma_workflows
        where type = 'checkout' and name = 'order-1' and phase = 'DONE'
        """;
    while (true) {
      try (var row = sql.executeQuery(query)) {
        if (row.next()) {
          IO.println(row.getString("result"));
          return;
        }
      }
      Thread.sleep(100);
    }
  }
}
