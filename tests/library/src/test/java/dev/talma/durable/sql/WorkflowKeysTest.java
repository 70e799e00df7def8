package dev.talma.durable.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.admin.InputIndexes;
import dev.talma.durable.ActionLog;
import dev.talma.durable.Index;
import dev.talma.durable.StoreAdmin;
import dev.talma.store.Rehearsal;
import dev.talma.store.Stores;
import dev.talma.workflow.WorkflowQuery;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The view `talma_workflow_keys`, and the cost of a page. `-Dtalma.workflows=1000000` sets the size.
@Tag("gate")
class WorkflowKeysTest extends OnPostgres {
  private static final int SIZE = Integer.getInteger("talma.workflows", 6_000);
  private static final String KEYS =
      "select name || ' ' || key from talma_workflow_keys order by 1";
  private static final Index<String> CUSTOMER = Index.of("customer", String.class, Set::of);
  private static final WorkflowQuery ANN = WorkflowQuery.all().withKey(CUSTOMER, "ann");
  private static final WorkflowType<String, String> PLAIN =
      WorkflowType.resilient("order", String.class, String.class, (customer, _) -> customer);
  private static final WorkflowType<String, String> ORDERS = PLAIN.withIndex(CUSTOMER);

  private void order(WorkflowType<String, String> type, String name, String customer) {
    assertEquals(customer, type.on(system, name).start(customer).result(PATIENCE));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("WQ-2")
  void viewShowsTheKeysOfAllStartsOnlyToAGrantedRole(boolean isFromScript) throws SQLException {
    sql(
        "alter default privileges in schema "
            + source.getCurrentSchema()
            + " grant select on tables to public");
    if (isFromScript) {
      sql(Stores.postgresSql());
    }
    var type = ORDERS.withSqlStart();
    start(type.actors());
    order(type, "1", "007");
    sql("select talma_start('order', '2', '\"it''s\"')");

    awaitRows(KEYS, "1 customer=007", "2 customer=it's");
    assertRefused(caller(), KEYS, "permission denied");
    assertRefused(source, "delete from talma_workflow_keys", "cannot delete from view");
  }

  /// Copies the workflow `0`. Ann has every second order, and the other customers have 100 each.
  private void copyOrders(int count) throws SQLException {
    sql(
        """
        create table copies as select n::text as name, 1700000000000 + n * 7919::bigint %% %1$d as start,
          case when n %% 2 = 0 then 'ann' else 'c' || n / 200 end as customer from generate_series(1, %1$d) as n;
        insert into talma_state (type, name, epoch, revision, changed, body, label)
          select type, c.name, epoch, revision, changed, body, label from talma_state, copies as c;
        insert into talma_entry (type, name, number, tag, body, times)
          select type, c.name, 1, tag, to_json(customer), start || ' 0 0' from talma_entry, copies as c where number = 1\
        """
            .formatted(count));
  }

  @Test
  @Tag("WQ-3")
  void newIndexIsFilledBeyondTheFirstPage() throws SQLException {
    start(PLAIN.actors());
    order(PLAIN, "0", "ann");
    assertEquals(List.of(), Rehearsal.of(source, ORDERS.actors()).run().findings());
    copyOrders(450);
    assertRefused(source, KEYS, "does not exist");

    start(ORDERS.actors());

    assertEquals(226, ORDERS.find(system, ANN.withLimit(Integer.MAX_VALUE)).entries().size());
    assertEquals(
        226, ORDERS.find(system, ANN.withPhases(Phase.DONE).withLimit(999)).entries().size());
  }

  @Test
  @Tag("WQ-7")
  void slowListsLeaveConnectionsForCommits() throws Exception {
    var mails = WorkflowType.resilient("mail", String.class, String.class, (to, _) -> to);
    start(ORDERS.actors(), mails.actors());
    order(ORDERS, "0", "ann");
    ActionLog actions =
        system.settings().store().orElseThrow().admin().orElseThrow().actions().orElseThrow();
    String blocked =
        "select count(*) from pg_stat_activity where application_name = current_schema and wait_event_type = 'Lock' and query like '%order by at desc%'";
    try (var threads = Executors.newVirtualThreadPerTaskExecutor();
        var lock = source.getConnection()) {
      lock.setAutoCommit(false);
      sql(lock, "lock table talma_action");
      var lists =
          IntStream.range(0, 8)
              .mapToObj(_ -> threads.submit(() -> actions.last(Optional.empty(), 9)))
              .toList();
      awaitRows(blocked, "2");
      var found = threads.submit(() -> ORDERS.find(system, ANN).entries().size());

      order(mails, "1", "bob");

      awaitRows(blocked, "2");
      assertFalse(found.isDone());
      lock.rollback();
      assertEquals(1, found.get());
      for (var each : lists) {
        assertEquals(List.of(), each.get());
      }
    }
  }

  @Test
  @Tag("WQ-1")
  @Tag("long")
  void pagesOfAKeyAndAPhaseAreCompleteOnBothRoutes() throws SQLException {
    start(PLAIN.actors());
    order(PLAIN, "0", "bob");
    copyOrders(2_000);
    start(ORDERS.actors());
    assertEquals(50, ORDERS.find(system, ANN).entries().size());
    for (String others : List.of("1000", "6", "2")) {
      sql(
          "update talma_state set label = case when name::int %% %s = 1 or name::int %% 14 = 2 then 'FAILED' else 'DONE' end"
              .formatted(others));
      String expected = "select name from copies where name::int % 14 = 2 order by ";
      try (StoreAdmin admin = Stores.admin(source)) {
        InputIndexes store = InputIndexes.of(admin).orElseThrow();
        var failed = selection("ann", "FAILED");
        for (int limit : List.of(5, 50, 500)) {
          assertEquals(
              sql(expected + "start desc limit " + limit),
              store.newest(failed, InputIndexes.Period.always(), "", limit).stream()
                  .map(it -> it.row().actor().name())
                  .toList());
          assertEquals(
              sql(expected + "name limit " + limit),
              store.byName(failed, "", limit).stream().map(it -> it.actor().name()).toList());
        }
      }
    }
  }

  @Test
  @Tag("WQ-5")
  @Tag("long")
  @Timeout(value = 15, unit = TimeUnit.MINUTES) // for the full size
  void pageForAKeyReadsRowsInProportionToItsSize() throws Exception {
    start(ORDERS.actors());
    order(ORDERS, "0", "ann");
    assertEquals(1, ORDERS.find(system, ANN).entries().size());
    stop();
    for (String table : List.of("state", "entry", "index")) {
      sql("alter table talma_" + table + " set (autovacuum_enabled = false)");
    }
    copyOrders(SIZE);
    sql(
        """
        insert into talma_index select 'order', name, 'customer', customer from copies;
        insert into talma_index select 'order', name, 'customer=' || customer,
          to_char(timestamp 'epoch' + start * interval '1 ms', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"') from copies;
        update talma_state set label = 'STUCK' where name in ('2', '3', '4')\
        """);

    assertPagesReadFewRows(); // as after an import
    sql("analyze talma_state, talma_entry, talma_index");
    assertPagesReadFewRows();
    String query =
        Files.readString(Path.of("../../docs/guides/find-workflows.md"))
            .split("```sql\n", -1)[1]
            .split("```", -1)[0];
    assertReads("the SQL of the manual", 50, () -> sql(query).size());

    // 250 orders of other customers wait, and 5 of Ann.
    sql(
        "update talma_state set label = 'WAITING' where name::int between 11 and 510 and (name::int % 2 = 1 or name::int % 100 = 0)");
    long before = counters()[0];
    assertEquals(5, page(selection("ann", "WAITING"), InputIndexes.Period.always()));
    long rows = counters()[0] - before;
    assertTrue(rows < 3_000, "the open orders have read " + rows + " rows");
  }

  private void assertPagesReadFewRows() throws Exception {
    var always = InputIndexes.Period.always();
    var half =
        new InputIndexes.Period(Instant.MIN, Instant.ofEpochMilli(1_700_000_000_000L + SIZE / 2));
    assertReads("first page", 50, () -> page(selection("ann"), always));
    assertReads("page in the middle", 50, () -> page(selection("ann"), half));
    assertReads("small customer", 50, () -> page(selection("c7"), always));
    assertReads("unknown customer", 0, () -> page(selection("nobody"), always));
    assertReads("frequent phase", 50, () -> page(selection("ann", "DONE"), always));
    assertReads("rare phase", 2, () -> page(selection("ann", "STUCK"), always));
    assertReads("by name", 50, () -> withIndexes(it -> it.byName(selection("c7"), "", 50).size()));
  }

  private static InputIndexes.Selection selection(String customer, String... phases) {
    return new InputIndexes.Selection(
        "order", List.of("customer=" + customer), Set.of(phases), "", InputIndexes.Period.always());
  }

  /// Makes the two calls of `find` without a system, whose background jobs would read rows, too.
  private int page(InputIndexes.Selection selection, InputIndexes.Period started) {
    return withIndexes(store ->
        store
            .contents(
                store.newest(selection, started, "", 50).stream()
                    .map(it -> it.row().actor())
                    .toList())
            .size());
  }

  private int withIndexes(ToIntFunction<InputIndexes> call) {
    try (StoreAdmin store = Stores.admin(source)) {
      return call.applyAsInt(InputIndexes.of(store).orElseThrow());
    }
  }

  private void assertReads(String what, int size, Callable<Integer> page) throws Exception {
    long[] before = counters();
    assertEquals(size, page.call(), what);
    long[] after = counters();
    long rows = after[0] - before[0];
    long buffers = after[1] - before[1];
    String result = "%,d workflows, %s: %d rows, %d buffers".formatted(SIZE, what, rows, buffers);
    IO.println(result);
    assertTrue(rows >= size && rows <= 12L * size + 20 && buffers <= 40L * size + 100, result);
  }

  /// {@return the read rows and buffers} A session reports them when it ends.
  private long[] counters() throws SQLException {
    awaitRows("select count(*) from pg_stat_activity where application_name = current_schema", "1");
    // Before PostgreSQL 15, the reports arrive later, but in their order.
    sql("create table if not exists reports (n int); insert into reports values (1)");
    awaitRows(
        "select pg_stat_get_tuples_inserted('reports'::regclass) = count(*) from reports", "t");
    String sums =
        """
        select unnest(array[sum(pg_stat_get_tuples_returned(oid)), sum(pg_stat_get_blocks_fetched(oid))]) from pg_class
        where relnamespace = current_schema::regnamespace and relname ~ '^talma_(state|entry|index)'\
        """;
    return sql(sums).stream().mapToLong(Long::parseLong).toArray();
  }
}
