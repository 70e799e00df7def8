package dev.talma.upgrade;

import dev.talma.cluster.Cluster;
import dev.talma.observer.ObserverPage;
import dev.talma.store.Stores;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.postgresql.ds.PGSimpleDataSource;

/// A node with a page, for the present code and for that of the last release.
final class ObservedNode {
  static final WorkflowType<String, String> ORDERS =
      WorkflowType.resilient(
          "order",
          String.class,
          String.class,
          (item, flow) -> {
            flow.run("authorize", _ -> {}, StepOptions.undo((_, _) -> {}));
            flow.run("capture", _ -> {});
            flow.run(
                "ship",
                _ -> {
                  throw new IOException("no road");
                },
                Retry.upTo(1).thenWaitForHelp());
            return item;
          });

  private ObservedNode() {}

  static Cluster join(String name, String url) {
    return join(name, url, ORDERS);
  }

  static Cluster join(String name, String url, WorkflowType<String, String> orders) {
    var database = new PGSimpleDataSource();
    database.setUrl(url);
    database.setUser("postgres");
    return Cluster.join(c ->
        c.withNode(name)
            .withPostgres(database)
            .withBind("127.0.0.1", 0)
            .withTypes(orders.actors())
            .withSystem(s ->
                s.withStore(Stores.postgres(database)).withAskTimeout(Duration.ofSeconds(30))));
  }

  /// {@return the reply of a node} Both texts have `'` for `"`.
  static String ask(ObserverPage page, String node, String question) {
    var call =
        new ObserverPage.Call(
            "POST", "/ask?node=" + node, _ -> Optional.empty(), question.replace('\'', '"'));
    return page.serve(call, new ObserverPage.Visitor("", "127.0.0.1", true, Map.of()))
        .body()
        .replace('"', '\'');
  }

  /// Joins as `old`, and passes each line of its input to the node `new`.
  static void main(String[] url) {
    try (Cluster node = join("old", url[0])) {
      ObserverPage page = ObserverPage.of(node);
      for (String line = IO.readln(); line != null; line = IO.readln()) {
        IO.println(ask(page, "new", line));
      }
    }
  }
}
