package dev.talma.durable.application;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.workflow.Limit;
import dev.talma.workflow.NotDeliveredException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowType;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/// A service without a cluster. It starts orders, and calls those of all replicas, until its input ends.
final class Replica {
  static final Limit BANK = Limit.of("bank").withMaxRunning(6);

  private Replica() {}

  /// Each attempt has a row. Its lock, which ends with the process, shows a second attempt at once.
  static WorkflowType<Integer, Integer> orders(DataSource source, int replica) {
    return WorkflowType.resilient(
            "order",
            Integer.class,
            Integer.class,
            (number, flow) -> {
              for (String step : List.of("reserve", "charge", "ship")) {
                flow.run(
                    step,
                    key -> {
                      try (Connection connection = source.getConnection();
                          Statement sql = connection.createStatement()) {
                        sql.execute(
                            "insert into attempt values ('%1$s', %2$d, pg_try_advisory_lock(hashtextextended('%1$s', 0)))"
                                .formatted(key, replica));
                        sql.execute("select pg_sleep(0.3), pg_advisory_unlock_all()");
                      }
                    },
                    StepOptions.limit(BANK));
              }
              return number;
            })
        .withMessages(String.class);
  }

  public static void main(String[] args) throws Exception {
    System.setOut(System.err); // no process reads the output
    var source = new PGSimpleDataSource();
    source.setUrl(args[0]);
    var orders = orders(source, Integer.parseInt(args[1]));
    var stop = new CountDownLatch(1);
    try (var system =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(Stores.postgres(source))
                    .withTypes(orders.actors(), BANK.actors())
                    .withAskTimeout(Service.PATIENCE))) {
      var load =
          new FutureTask<>(() -> {
            while (!stop.await(50, TimeUnit.MILLISECONDS)) {
              int number =
                  Integer.parseInt(Service.sql(source, "select nextval('number')").getFirst());
              orders.on(system, "o" + number).start(number);
              for (int earlier = Math.max(1, number - 3); earlier < number; earlier++) {
                call(orders.on(system, "o" + earlier).start(earlier), number);
              }
              int oldest = Math.max(1, number - 5); // its end paces the load
              assertEquals(
                  oldest, orders.on(system, "o" + oldest).start(oldest).result(Service.PATIENCE));
            }
            return true;
          });
      Thread.ofPlatform().start(load);
      System.in.readAllBytes();
      stop.countDown();
      load.get();
    }
  }

  private static void call(WorkflowHandle<Integer, Integer> order, int number) {
    try {
      order.deliver("note " + number, order.status().detail());
    } catch (NotDeliveredException refused) {
      assertEquals(NotDeliveredException.Reason.TOO_LATE, refused.reason());
    }
  }
}
