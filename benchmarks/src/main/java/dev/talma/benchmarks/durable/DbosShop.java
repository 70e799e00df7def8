package dev.talma.benchmarks.durable;

import com.zaxxer.hikari.HikariDataSource;
import dev.dbos.transact.DBOS;
import dev.dbos.transact.StartWorkflowOptions;
import dev.dbos.transact.workflow.Workflow;
import java.time.Duration;
import java.util.function.BiConsumer;

/// The orders of [TalmaShop] on DBOS Transact, with 50 connections. DBOS has no actors, so it cannot
/// run the rest of a visit.
public final class DbosShop implements BiConsumer<String, String>, AutoCloseable {
  static final int CONNECTIONS = 50;

  private final HikariDataSource pool = new HikariDataSource();
  private final DBOS dbos;
  private final Orders proxy;

  /// The workflows, as DBOS needs them for its proxy.
  public interface Orders {
    /// {@return the payment, with a `+` from each step}
    String order();

    /// {@return the input, with a `+` from each step}
    ///
    /// @param input the input
    String shipment(String input);
  }

  /// The code of the workflows.
  public final class Steps implements Orders {
    private Steps() {}

    @Override
    @Workflow(name = "order")
    public String order() {
      String priced = dbos.runStep(() -> "+", "price");
      String payment = dbos.<String>recv("payment", Duration.ofMinutes(1)).orElseThrow();
      return proxy.shipment(payment + priced);
    }

    @Override
    @Workflow(name = "shipment")
    public String shipment(String input) {
      String packed = dbos.runStep(() -> input + "+", "pack");
      return dbos.runStep(() -> packed + "+", "send");
    }
  }

  DbosShop(String url) {
    dbos = DbosWorkflows.create(pool, url, CONNECTIONS);
    proxy = dbos.registerProxy(Orders.class, new Steps());
    dbos.launch();
  }

  @Override
  public void accept(String operation, String name) {
    var order = dbos.startWorkflow(() -> proxy.order(), new StartWorkflowOptions(name));
    dbos.send(name, name, "payment");
    String result = order.getResult();
    if (!result.equals(name + "+++")) {
      throw new IllegalStateException(name + " has the result " + result);
    }
  }

  @Override
  public void close() {
    dbos.shutdown();
    pool.close();
  }
}
