package dev.talma.durable.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.Retry;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Commits of the program's database that a workflow has not seen yet.
@Tag("long")
class LateCommitsTest extends OnPostgres {
  record Paid() {}

  private final VirtualTime time = new VirtualTime(Instant.now());

  private void open(WorkflowType<?, ?> type) {
    system =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(Stores.postgres(source))
                    .withTypes(type.actors())
                    .withTimeSource(time)
                    .withAskTimeout(Duration.ofDays(9)));
  }

  private static boolean isPaid(boolean races, Workflow flow) {
    if (!races) {
      return flow.receive(Paid.class, Duration.ofHours(1)).isPresent();
    }
    var paid = flow.message(Paid.class);
    return flow.any(paid, flow.timer("late", Duration.ofHours(1))).equals(paid);
  }

  @Test
  @Tag("WF-8")
  void onlyMessagesFromBeforeTheTimeoutWinAfterADowntime() throws SQLException {
    var type =
        WorkflowType.resilient("order", Boolean.class, Boolean.class, LateCommitsTest::isPaid)
            .withMessages(Paid.class)
            .withSqlMessages(Paid.class);
    open(type);
    awaitKnown(type.actors());
    IntStream.range(0, 20).forEach(i -> type.on(system, "" + i).start(i % 2 == 0));
    Await.until("all wait", PATIENCE, () -> type.list(system, Phase.WAITING, "", 99).size() == 20);
    stop();
    sql("select talma_deliver('order', i::text, 'event', 'Paid') from generate_series(0, 19) i");
    sql("update talma_inbox set sent = sent + interval '2 hours' where name::int >= 16");
    time.advance(Duration.ofHours(3));
    open(type);
    Await.until(
        "all are done",
        PATIENCE,
        () -> {
          time.advance(Duration.ofMillis(10));
          return type.list(system, Phase.DONE, "", 99).size() == 20;
        });
    IntStream.range(0, 20)
        .forEach(i -> assertEquals(i < 16, type.on(system, "" + i).result(PATIENCE), "order " + i));
  }

  @Test
  @Tag("WF-22")
  void undoWaitsForACommitThatIsOnItsWay() throws SQLException {
    var key = new AtomicReference<String>();
    List<String> undone = new CopyOnWriteArrayList<>();
    var type =
        WorkflowType.resilient(
            "order",
            String.class,
            String.class,
            (_, flow) ->
                flow.transaction(
                    "debit",
                    String.class,
                    source,
                    connection -> {
                      key.set(sql(connection, "select id from talma_step").getFirst());
                      throw new SQLException("no answer");
                    },
                    Retry.upTo(1)
                        .thenWaitForHelp()
                        .<String>withUndo((_, debit) -> undone.add(debit.orElseThrow()))));
    start(type.actors());
    var order = type.on(system, "1").start("tea");
    Await.until("it is stuck", PATIENCE, () -> order.status().phase() == Phase.STUCK);
    try (Connection slow = source.getConnection()) { // stands for the attempt's session
      slow.setAutoCommit(false);
      sql(
          slow,
          "insert into talma_step (id, done, result) values ('%s', now(), '\"debit\"')"
              .formatted(key.get()));
      order.cancel();
      awaitRows(
          "select 1 from pg_stat_activity where application_name = current_schema and wait_event = 'transactionid' and query ~ 'talma_step'",
          "1");
      slow.commit();
    }
    assertEquals(Cancellation.CANCELLED, order.cancel(PATIENCE));
    assertEquals(List.of("debit"), undone);
  }
}
