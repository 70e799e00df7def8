package dev.talma.durable.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.Transactions;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.observation.Problem;
import dev.talma.store.Stores;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.Limit;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.sql.Connection;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
class SecondInstanceTest extends Service {
  private final WorkflowType<String, String> order =
      WorkflowType.resilient(
              "order",
              String.class,
              String.class,
              (input, flow) -> {
                flow.progress(1);
                flow.run(
                    "charge",
                    _ -> {
                      effects.add(input + " in " + flow.system().name());
                      if (input.equals("slow")) {
                        release.await();
                      }
                    });
                return flow.receive(String.class) + " in " + flow.system().name();
              })
          .withMessages(String.class)
          .withProgress(Integer.class)
          .withStopTimeout(Duration.ofHours(1));

  private ActorSystem startWithSlowOrder(ActorType<?>... types) {
    ActorSystem old = start("old", types);
    order.on(old, "1").start("slow");
    awaitEffects("slow in old");
    return old;
  }

  @Test
  @Tag("WF-32")
  void callsOfAnotherInstanceTakeNoStepAway() {
    startWithSlowOrder(order.actors());
    List<String> epoch = sql("select epoch from talma_state");
    var there = order.on(start("new", order.actors()), "1");
    assertEquals(Phase.RUNNING, there.status().phase());
    assertEquals(Optional.of(1), there.progress(Integer.class));
    assertEquals(Optional.empty(), there.cause());
    there.start("slow");
    assertThrows(IllegalStateException.class, () -> there.start("another input"));
    there.deliver("1", "paid");
    release.countDown();
    assertEquals("paid in old", there.result(PATIENCE));
    assertEquals(List.of("slow in old"), effects);
    assertEquals(epoch, sql("select epoch from talma_state"));
  }

  @Test
  @Tag("long")
  void cancellationAndStoredMessagesReachTheHolder() {
    startWithSlowOrder(order.actors());
    var parent =
        WorkflowType.resilient(
            "parent", String.class, String.class, (name, flow) -> flow.await(order, name));
    ActorSystem next = start("new", order.actors(), parent.actors());
    var waiting = parent.on(next, "p").start("1");
    awaitRows(
        "select json_array_length(body -> 'recipients') from talma_state where type = 'order'",
        "1");
    assertEquals(Cancellation.PENDING, order.on(next, "1").cancel(Duration.ZERO));
    assertEquals(Phase.WAITING, waiting.status().phase());
    release.countDown();
    awaitRows("select label from talma_state where type = 'order'", "CANCELLED");
    assertEquals(List.of("slow in old"), effects);
  }

  @Test
  @Tag("long")
  void closingInstanceKeepsOnlyItsRunningSteps() {
    ActorSystem old = startWithSlowOrder(order.actors());
    order.on(old, "2").start("fast");
    awaitRows("select label from talma_state where name = '2'", "WAITING");
    ActorSystem next = start("new", order.actors());
    Thread.ofVirtual().start(old::close);
    awaitRows("select finishing from talma_instance where name like 'old%'", "{order:1}");
    order.on(next, "1").deliver("1", "paid");
    order.on(next, "2").deliver("1", "paid");
    assertEquals("paid in new", order.on(next, "2").result(PATIENCE));
    release.countDown();
    assertEquals("paid in new", order.on(next, "1").result(PATIENCE));
    assertEquals(List.of("slow in old", "fast in old"), effects);
  }

  @Test
  @Tag("long")
  void searchesAndPollsLeaveARunningHandlerAlone() throws Exception {
    var alarm =
        ActorType.of(
                "alarm",
                String.class,
                () ->
                    Actor.<String, Integer>stateful(
                        () -> 0,
                        (count, message, ctx) -> {
                          if (message.equals("set")) {
                            ctx.remind("ring", Duration.ZERO, "ring");
                          } else {
                            effects.add(message + " in " + ctx.system().name());
                            release.await();
                          }
                          return count + 1;
                        }))
            .withState(Integer.class)
            .durable()
            .withAlwaysRunning("1");
    start("old", alarm).actor(alarm, "1").send("set");
    awaitEffects("ring in old");
    awaitRows("select count(*) from talma_timer", "1");
    ActorSystem next = start("new", alarm);
    try (Connection connection = source.getConnection()) {
      connection.setAutoCommit(false);
      Transactions.of(next).send(connection, alarm, "1", "mail");
      connection.commit();
    }
    for (int beats = 0; beats < 3; beats++) {
      String query = "select seen from talma_instance where name like 'new%'";
      List<String> last = sql(query);
      Await.until("a heartbeat", () -> !sql(query).equals(last));
    }
    release.countDown();
    awaitEffects("ring in old", "mail in old");
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(
      strings = {"0, now()", "(select min(pid) from pg_stat_activity), now() - interval '9 s'"})
  void workOfADeadOrFrozenInstanceGoesOnWithoutACaller(String backendAndBeat) {
    ActorSystem old = startWithSlowOrder(order.actors());
    Thread.currentThread().interrupt();
    old.close();
    Thread.interrupted();
    awaitRows("select count(*) from talma_instance", "0");
    sql(
        "insert into talma_instance select holder, 'old', '{order}', null, "
            + backendAndBeat
            + " from talma_state");
    start("new", order.actors());
    awaitEffects("slow in old", "slow in new");
    assertEquals(List.of("new"), sql("select left(name, 3) from talma_instance"));
  }

  @Test
  @Tag("long")
  void instancesThatStayNameEachOther() {
    var time = new VirtualTime();
    settings = s -> s.withTimeSource(time);
    ActorSystem old = start("old", order.actors());
    ActorSystem next = start("new", order.actors());
    ActorSystem unrelated =
        start(
            "third",
            WorkflowType.resilient("mail", String.class, String.class, (it, _) -> it).actors());
    new ClockDriver(time)
        .jumpUntil(
            Duration.ofSeconds(1),
            () ->
                assertTrue(
                    problemOf(old).contains("new (process")
                        && problemOf(next).contains("old (process"),
                    "both problems"));
    assertTrue(problemOf(old).contains("talma.cluster.engine"));
    assertEquals("", problemOf(unrelated));
    old.close();
    Await.until("the end of the problem", () -> problemOf(next).isEmpty());
  }

  record Count() implements Request<Count, Integer> {}

  @Test
  @Tag("long")
  void instancesShareALimitAndAnActor() {
    Limit limit = Limit.of("bank").withMaxRunning(3);
    var places = new Semaphore(3);
    var counter =
        ActorType.of(
                "counter",
                Count.class,
                () ->
                    Actor.<Count, Integer>stateful(
                        () -> 0,
                        (count, request, ctx) -> {
                          ctx.reply(request, count + 1);
                          return count + 1;
                        }))
            .withState(Integer.class)
            .durable();
    var payment =
        WorkflowType.resilient(
            "payment",
            Integer.class,
            Integer.class,
            (_, flow) -> {
              flow.run(
                  "pay",
                  _ -> {
                    effects.add("within the limit: " + places.tryAcquire());
                    release.await();
                    places.release();
                  },
                  StepOptions.limit(limit));
              return flow.ask("count", counter, "all", new Count());
            });
    List<ActorSystem> both =
        Stream.of("old", "new")
            .map(it -> start(it, payment.actors(), limit.actors(), counter))
            .toList();
    var payments =
        IntStream.range(0, 40)
            .mapToObj(i -> payment.on(both.get(i % 2), "p" + i).start(i))
            .toList();
    both.forEach(
        it -> Await.until("the backlog", PATIENCE, () -> limit.status(it).waiting() == 37));
    release.countDown();
    assertEquals(
        IntStream.rangeClosed(1, 40).boxed().toList(),
        payments.stream().map(it -> it.result(PATIENCE)).sorted().toList());
    assertEquals(Collections.nCopies(40, "within the limit: true"), effects);
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(booleans = {false, true})
  void limitServesANewTypeAndSurvivesItsRollback(boolean rollsBack) {
    Limit limit = Limit.of("bank").withMaxRunning(2);
    Workflow.Body<String, String> body =
        (input, flow) -> {
          flow.run("pay", _ -> release.await(), StepOptions.limit(limit));
          return input;
        };
    var payment = WorkflowType.resilient("payment", String.class, String.class, body);
    var refund = WorkflowType.resilient("refund", String.class, String.class, body);
    ActorSystem old = start("old", payment.actors(), limit.actors());
    payment.on(old, "1").start("a");
    payment.on(old, "2").start("b");
    Await.until("both permits", () -> limit.status(old).running() == 2);
    ActorSystem next = start("new", payment.actors(), refund.actors(), limit.actors());
    refund.on(next, "1").start("c");
    awaitRows("select label from talma_state where type = 'refund'", "WAITING");
    if (rollsBack) {
      next.close();
    }
    release.countDown();
    if (!rollsBack) {
      assertEquals("c", refund.on(next, "1").result(PATIENCE));
    }
    assertEquals("d", payment.on(old, "3").start("d").result(PATIENCE));
  }

  private static String problemOf(ActorSystem system) {
    return system.problems().now().stream()
        .filter(it -> it.kind().equals(Problem.Kind.SECOND_INSTANCE))
        .map(Problem::detail)
        .findAny()
        .orElse("");
  }

  @Test
  @Tag("long")
  void nodeOfAClusterHoldsNothing() {
    try (var cluster =
        DevelopmentCluster.start(
            1,
            c ->
                c.withTypes(order.actors())
                    .withSystem(
                        s -> s.withStore(Stores.postgres(source)).withAskTimeout(PATIENCE)))) {
      order.on(cluster.node(0), "1").start("fast");
      assertEquals(List.of(), sql("select 1 from talma_instance"));
    }
  }
}
