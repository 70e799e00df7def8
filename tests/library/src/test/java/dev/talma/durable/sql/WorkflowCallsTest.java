package dev.talma.durable.sql;

import static dev.talma.durable.sql.Shop.CHECKOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.ParkedWork;
import dev.talma.durable.Retries;
import dev.talma.durable.sql.Shop.Order;
import dev.talma.durable.sql.Shop.Receipt;
import dev.talma.store.Stores;
import dev.talma.testkit.Await;
import dev.talma.workflow.WorkflowType;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
class WorkflowCallsTest extends OnPostgres {
  private static String start(String name, String item) {
    return "select talma_start('checkout', '%s', '{\"item\": \"%s\"}');".formatted(name, item);
  }

  private static String approve(String name, String id, String by) {
    return "select talma_deliver('checkout', '%s', '%s', 'Approved', '{\"by\": \"%s\"}');"
        .formatted(name, id, by);
  }

  /// {@return actors that park a message after its first attempt}
  private static ActorType<?> impatient(WorkflowType<?, ?> type) {
    return type.actors().withRetries(new Retries(1, Retries.standard().backoff()));
  }

  private void awaitResult(String name, String expected) {
    awaitRows(
        "select concat_ws(' ', phase, result ->> 'item', result ->> 'approvedBy') from talma_workflows where type = 'checkout' and name = '%s'"
            .formatted(name),
        expected);
  }

  private ParkedWork.Item awaitParked(int count, String cause) {
    Await.untilPasses(PATIENCE, () -> assertEquals(count, system.parkedWork().count()));
    ParkedWork.Item last = system.parkedWork().list(count).getLast();
    assertTrue(last.error().contains(cause), last.error());
    return last;
  }

  @Test
  @Tag("SQ-2")
  void repeatedCallsTakeEffectOnce() throws SQLException {
    start(impatient(CHECKOUT));
    sql(start("a", "tea") + start("a", "tea"));
    awaitResult("a", "WAITING");
    CHECKOUT.on(system, "a").start(new Order("tea"));
    sql(approve("a", "mail 17", "sales") + approve("a", "mail 17", "sales"));
    awaitResult("a", "DONE tea sales");
    assertEquals(new Receipt("tea", "sales"), CHECKOUT.on(system, "a").result(PATIENCE));

    sql(start("a", "tea") + approve("a", "mail 17", "sales") + approve("a", "mail 18", "late"));
    awaitParked(1, "\"mail 18\" was not delivered. The workflow checkout:a has ended as DONE");
  }

  @Test
  @Tag("SQ-4")
  void refusedCallsAreParkedAndCanBeRetried() throws SQLException {
    start(impatient(CHECKOUT));
    sql(start("a", " "));
    awaitParked(1, "an order has an item");
    sql(approve("a", "early", "sales"));
    ParkedWork.Item early = awaitParked(2, "was not started");
    sql(start("a", "tea") + start("a", "coffee"));
    awaitParked(3, "was started with another input");
    sql(approve("a", "blank", " "));
    awaitParked(4, "somebody approves");
    awaitResult("a", "WAITING");
    assertTrue(system.parkedWork().retry(early.id()));
    awaitResult("a", "DONE tea sales");
  }

  @Test
  void startWithAnotherInputIsParkedWithoutARetry() throws SQLException {
    Duration day = Duration.ofDays(1);
    start(CHECKOUT.actors().withRetries(new Retries(2, Backoff.between(day, day))));
    sql(start("a", "tea") + start("a", "coffee") + approve("a", "mail", "sales"));
    awaitParked(1, "was started with another input");
    awaitResult("a", "DONE tea sales");
  }

  @Test
  @Tag("SQ-1")
  void startOvertakesTheMessagesThatWaitForIt() throws SQLException {
    Duration day = Duration.ofDays(1);
    start(CHECKOUT.actors().withRetries(new Retries(2, Backoff.between(day, day))));
    sql(approve("a", "1", "sales") + start("a", "tea"));
    awaitResult("a", "DONE tea sales");

    sql(approve("b", "1", "sales") + approve("b", "2", "legal"));
    awaitRows("select count(*) from talma_failure where name = 'b'", "1");
    sql(start("b", " ") + start("b", "tea"));
    awaitResult("b", "DONE tea sales");
    Await.untilPasses(PATIENCE, () -> assertEquals(2, system.parkedWork().count()));
    String errors = system.parkedWork().list(2).toString();
    assertTrue(errors.contains("an order has an item") && errors.contains("legal"), errors);
  }

  @Test
  @Tag("WF-46")
  void signalWithAUsedIdAndOtherContentIsParkedWithoutARetry() throws SQLException {
    Duration day = Duration.ofDays(1);
    start(CHECKOUT.actors().withRetries(new Retries(2, Backoff.between(day, day))));
    sql(start("a", "tea") + approve("a", "mail", "sales") + approve("a", "mail", "legal"));
    awaitParked(1, "has another message with this id");
    awaitResult("a", "DONE tea sales");
  }

  @Test
  void inputWhoseKeysMergeIsRefused() {
    start(
        impatient(
            WorkflowType.resilient("seats", Seats.class, String.class, (_, _) -> "")
                .withSqlStart()));
    assertRefused(
        source,
        "select talma_start('seats', 'a', '{\"guests\": {\"1\": \"ada\", \"01\": \"bob\"}}')",
        "only 1 of 2 keys differ");
  }

  record Seats(Map<Integer, String> guests) {}

  @Test
  @Tag("SQ-4")
  void refusalLeavesARunningStepAlone() throws SQLException {
    var attempts = new AtomicInteger();
    var gate = new CountDownLatch(1);
    var slow =
        WorkflowType.resilient(
                "checkout",
                Order.class,
                Receipt.class,
                (order, flow) -> {
                  assertTrue(flow.tryCloseInbox());
                  flow.run(
                      "pack",
                      _ -> {
                        attempts.incrementAndGet();
                        gate.await();
                      });
                  return new Receipt(order.item(), "nobody");
                })
            .withMessages(Shop.Approved.class)
            .withSqlStart()
            .withSqlMessages(Shop.Approved.class);
    start(impatient(slow));
    sql(start("a", "tea"));
    Await.until("the step runs", PATIENCE, () -> attempts.get() == 1);
    sql(approve("a", "late", "sales"));
    awaitParked(1, "has closed its inbox");
    gate.countDown();
    awaitResult("a", "DONE tea nobody");
    assertEquals(1, attempts.get());
  }

  @Test
  @Tag("SQ-7")
  void messageFollowsAFork() throws SQLException {
    var patient =
        WorkflowType.resilient(
                "checkout",
                Order.class,
                Receipt.class,
                (order, flow) -> {
                  flow.run("pack", _ -> {});
                  return new Receipt(order.item(), flow.receive(Shop.Approved.class).by());
                })
            .withMessages(Shop.Approved.class)
            .withSqlMessages(Shop.Approved.class);
    start(impatient(patient));
    assertRefused(source, start("a", "tea"), "talma_start knows no type \"checkout\"");
    var origin = patient.on(system, "a").start(new Order("tea"));
    awaitResult("a", "WAITING");
    origin.withOverride().fork("b", "pack");
    sql(approve("a", "mail", "sales"));
    awaitResult("b", "DONE tea sales");
    sql(approve("a", "second mail", "sales"));
    awaitParked(1, "checkout:b has ended");
  }

  @Test
  @Tag("SQ-3")
  void mistakeFailsTheCall() {
    start(CHECKOUT.actors());
    assertRefused(source, "select talma_start('checkout', 'a', '{\"itm\": 1}')", "are: item");
    assertRefused(
        source, "select talma_deliver('checkout', 'a', '1', 'Rejected')", "It takes: Approved");
    assertRefused(source, approve("a", "", "sales"), "an id has 1 to 255");
    assertRefused(source, "select talma_send('checkout', 'a', 'Abandon')", "knows no type");
  }

  @Test
  @Tag("SQ-8")
  void viewShowsFailuresAndOnlyTypesThatSqlMayUse() throws SQLException {
    var secret = WorkflowType.resilient("secret", String.class, String.class, (text, _) -> text);
    start(CHECKOUT.actors(), secret.actors());
    assertEquals("x", secret.on(system, "s").start("x").result(PATIENCE));
    CHECKOUT.on(system, "a").start(new Order("tea")).deliver("no", new Shop.Rejected());
    awaitResult("a", "FAILED");
    assertEquals(
        List.of("a"), sql(caller(), "select name from talma_workflows where detail ~ 'rejected'"));
    assertEquals(List.of("a"), sql("select name from talma_workflows"));

    // A function of the caller gets no hidden row, however cheap it says that it is.
    try (Connection curious = as("caller_" + source.getCurrentSchema()).getConnection()) {
      sql(
          curious,
          """
          create function pg_temp.sees(text) returns boolean language plpgsql immutable cost 1e-45 as $$
          begin if $1 in ('secret', 's', 'DONE', '"x"') then raise 'saw %', $1; end if; return true; end $$;
          create function pg_temp.pair(text, text) returns boolean language plpgsql immutable as $$
          begin return pg_temp.sees($1); end $$;
          create operator pg_temp.<<< (function = pg_temp.pair, leftarg = text, rightarg = text, restrict = scalarltsel);
          set enable_nestloop = off\
          """);
      sql("analyze talma_state");
      assertEquals(
          List.of("a"),
          sql(curious, "select name from talma_workflows where name operator(pg_temp.<<<) 'x'"));
      for (String cost : List.of("0.0025", "0")) {
        sql(curious, "set cpu_operator_cost = " + cost);
        for (String column : List.of("type", "name", "phase", "result::text")) {
          assertEquals(
              List.of("a"),
              sql(curious, "select name from talma_workflows where pg_temp.sees(" + column + ")"));
        }
      }
    }
  }

  @Test
  @Tag("SQ-1")
  void workflowsStartOnceThroughACrash() throws SQLException {
    try (var cluster =
        DevelopmentCluster.start(
            2,
            node ->
                node.withSystem(s -> s.withStore(Stores.postgres(source)).withAskTimeout(PATIENCE))
                    .withTypes(CHECKOUT.actors()))) {
      awaitKnown(CHECKOUT.actors());
      sql(
          """
          select talma_start('checkout', 'n' || i, '{"item": "tea"}') from generate_series(1, 30) as i;
          select talma_deliver('checkout', 'n' || i, '1', 'Approved', '{"by": "sales"}') from generate_series(1, 30) as i\
          """);
      cluster.crash(cluster.node(0));
      awaitRows("select count(*) from talma_workflows where phase = 'DONE'", "30");
      assertEquals(0, cluster.node(0).parkedWork().count());
    }
  }
}
