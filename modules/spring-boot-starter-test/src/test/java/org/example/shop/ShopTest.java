package org.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.talma.Done;
import dev.talma.durable.Event;
import dev.talma.durable.OwnTransaction;
import dev.talma.spring.ActorRefs;
import dev.talma.spring.WorkflowRefs;
import dev.talma.spring.test.TalmaTest;
import dev.talma.store.Projection;
import dev.talma.testkit.TestSystem;
import dev.talma.workflow.Retry;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// The application names a database that the test must not use.
@TalmaTest(properties = "spring.config.name=application,shop")
@Tag("long")
class ShopTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @Autowired ActorRefs<Order> orders;
  @Autowired WorkflowRefs<String, Done> checkouts;
  @Autowired Projection report;
  @Autowired Sales sales;
  @Autowired TestSystem system;
  @Autowired DataSource source;
  @Autowired JdbcClient sql;
  @Autowired TransactionTemplate transaction;

  private final AtomicInteger calls = new AtomicInteger();

  @RepeatedTest(2)
  void orderReachesReportThroughItsWorkflow() {
    orders.get("1").ask(new Order.Place("tea"));
    system.settle();
    report.awaitCurrent(system, Duration.ofSeconds(30));
    assertThat(sales.count()).isEqualTo(1);

    assertThat(checkouts.get("1").result(PATIENCE)).isEqualTo(Done.DONE);
    assertThat(orders.events(Order.Sold.class, "1", 0, 9))
        .extracting(Event::value)
        .containsExactly(new Order.Sold("tea"));
  }

  @RepeatedTest(2)
  void generatedIdsStayUniqueAfterEarlierTest() {
    IntStream.range(0, 70).forEach(_ -> sales.save(new Sale("tea")));
    assertThat(sales.count()).isEqualTo(70);
  }

  @Test
  void workflowStartsOnlyAfterCommit() {
    transaction.executeWithoutResult(status -> {
      checkouts.startInTransaction("1", "tea");
      status.setRollbackOnly();
    });
    transaction.execute(_ -> checkouts.startInTransaction("2", "tea")).result(PATIENCE);
    assertThat(checkouts.list(Phase.DONE, "", 9)).containsExactly("2");
  }

  /// Writes with JPA and with JDBC. The first call fails afterwards.
  private Done writeUnreliably() throws IOException {
    sales.save(new Sale("jpa"));
    sql.sql("insert into sale (id, item) values (?, 'jdbc')")
        .param(-calls.incrementAndGet())
        .update();
    if (calls.get() == 1) {
      throw new IOException("on purpose");
    }
    return Done.DONE;
  }

  private List<String> items() {
    return sql.sql("select item from sale where item <> 'tea' order by item")
        .query(String.class)
        .list();
  }

  private void project(int events, Projection.Sql<Event<Order.Sold>> code) {
    IntStream.range(0, events).forEach(_ -> orders.get("1").ask(new Order.Confirm("tea")));
    Projection.sql("other", orders.type(), Order.Sold.class, source, code)
        .awaitCurrent(system, PATIENCE);
  }

  private void step(OwnTransaction.Work<Done> code) {
    var job =
        WorkflowType.resilient(
                "job",
                String.class,
                Done.class,
                (_, flow) -> flow.transaction("write", Done.class, source, code))
            .on(system, "1")
            .start("in");
    system.advance(Duration.ofMinutes(1));
    job.result(PATIENCE);
  }

  @Test
  void failedEventRollsBackRepositoryAndJdbcClient() {
    project(1, (_, _) -> writeUnreliably());
    assertThat(items()).containsExactly("jdbc", "jpa");
  }

  @Test
  void eventSeesEntitiesOfEarlierEventsInItsPage() {
    project(9, (_, _) -> sales.save(new Sale("" + items().size())));
    assertThat(String.join("", items())).isEqualTo("012345678");
  }

  @Test
  void failedStepRollsBackRepositoryAndJdbcClient() {
    step(_ -> writeUnreliably());
    assertThat(items()).containsExactly("jdbc", "jpa");
  }

  @Test
  void listenerAfterCommitCannotFailTheStep() {
    var job =
        WorkflowType.resilient(
            "job",
            String.class,
            Long.class,
            (_, flow) ->
                flow.transaction(
                    "write",
                    Long.class,
                    Retry.upTo(1),
                    source,
                    _ -> {
                      TransactionSynchronizationManager.registerSynchronization(
                          new TransactionSynchronization() {
                            @Override
                            public void afterCommit() {
                              throw new IllegalStateException("on purpose");
                            }
                          });
                      return sales.save(new Sale("jpa")).id;
                    }));
    assertThat(sales.existsById(job.on(system, "1").start("in").result(PATIENCE))).isTrue();
  }
}
