package dev.talma.durable.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.Timing;
import dev.talma.observation.Problem;
import dev.talma.store.Projection;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("WF-32")
@Tag("long")
class NodesWithoutEngineTest extends Service {
  private final List<Cluster> nodes = new ArrayList<>();
  private final WorkflowType<String, String> order =
      WorkflowType.resilient(
              "order",
              String.class,
              String.class,
              (input, flow) -> {
                flow.run(
                    "charge",
                    _ -> {
                      effects.add(input);
                      release.await();
                    });
                return flow.receive(String.class) + " in " + flow.system().name();
              })
          .withMessages(String.class)
          .withStopTimeout(Duration.ofHours(1));

  @AfterEach
  void closeNodes() {
    release.countDown();
    nodes.reversed().forEach(Cluster::close);
  }

  private Cluster join(String name, UnaryOperator<ClusterSettings> change)
      throws InterruptedException {
    nodes.add(
        Cluster.join(c ->
            change.apply(
                c.withNode(name)
                    .withTiming(Timing.lan().withLease(Duration.ofSeconds(15)))
                    .withTypes(order.actors())
                    .withSystem(
                        s -> settings.apply(s.withStore(newStore()).withAskTimeout(PATIENCE))))));
    assertTrue(nodes.getLast().awaitReady(PATIENCE));
    return nodes.getLast();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void secondReplicaTakesNoStepAwayAndTakesOverAtTheClose(boolean isNode) throws Exception {
    Cluster first = join("a", c -> c);
    order.on(first, "1").start("tea");
    awaitEffects("tea");
    List<String> epoch = sql("select epoch from talma_state");
    var there = order.on(isNode ? join("b", c -> c) : start("b", order.actors()), "1");

    assertEquals(Phase.RUNNING, there.status().phase());
    assertEquals(epoch, sql("select epoch from talma_state"));

    first.terminate();
    awaitRows("select finishing from talma_instance where id > 0 and name like 'a%'", "{order:1}");
    there.deliver("1", "paid");
    release.countDown();
    assertEquals("paid in b", there.result(PATIENCE));
    assertEquals(List.of("tea"), effects);
  }

  @Test
  void workflowsMoveToAJoiningNodeAndBack() throws Exception {
    Cluster first = join("a", c -> c);
    List<String> names = startWaitingOrders(first);
    Cluster second = join("b", c -> c.withSeeds(first.address().toString()));
    assertTrue(first.awaitMembers(2, PATIENCE) && second.awaitMembers(2, PATIENCE));
    List<String> moved = ownedBy(second, names);

    assertEquals("paid in b", pay(first, moved.getFirst()));
    assertEquals(Phase.WAITING, order.on(first, moved.getLast()).status().phase());
    second.close();
    assertEquals("paid in a", pay(first, moved.getLast()));
  }

  @Test
  void workflowsMoveBetweenTwoSuchNodesThatAThirdHasUnited() throws Exception {
    Cluster first = join("a", c -> c);
    List<String> names = startWaitingOrders(first);
    Cluster second = join("b", c -> c);
    join("c", c -> c.withSeeds(first.address().toString(), second.address().toString()));
    assertTrue(first.awaitMembers(3, PATIENCE) && second.awaitMembers(3, PATIENCE));

    assertEquals("paid in b", pay(second, ownedBy(second, names).getFirst()));
  }

  @Test
  void separateClustersAreAProblemButMembersAreNot() throws Exception {
    var time = new VirtualTime();
    settings = s -> s.withTimeSource(time);
    Cluster first = join("first", c -> c.withPostgres(source));
    join("member", c -> c.withPostgres(source));
    Await.until(
        "two announcements",
        PATIENCE,
        () -> {
          time.advance(Duration.ofSeconds(1));
          return !sql("select 1 from pg_tables where schemaname = current_schema and tablename = 'talma_instance'")
                  .isEmpty()
              && sql("select 1 from talma_instance").size() == 2;
        });
    join("stranger", c -> c.withPostgres(source).withClusterName("other"));

    String detail =
        Await.value(
            "the problem",
            PATIENCE,
            () -> {
              time.advance(Duration.ofSeconds(1));
              return first.problems().now().stream()
                  .filter(it -> it.kind().equals(Problem.Kind.SECOND_INSTANCE))
                  .map(Problem::detail)
                  .findAny()
                  .orElse("");
            },
            it -> !it.isEmpty());

    assertTrue(detail.contains("stranger#") && !detail.contains("member#"), detail);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void nodeAnnouncesItsIdleTypesButNoneThatItOnlyReadsOrSendsTo(boolean hasEngine)
      throws Exception {
    var time = new VirtualTime();
    settings = s -> s.withTimeSource(time);
    Function<String, ActorType<String>> durable =
        name ->
            ActorType.of(
                    name,
                    String.class,
                    () -> Actor.<String, String>stateful(() -> "", (_, it, _) -> it))
                .withState(String.class)
                .durable()
                .withEvents(String.class);
    var sales =
        Projection.sql("sales", durable.apply("product"), String.class, source, (_, _) -> {});
    var mails = durable.apply("mail").withRole("mailer");
    Cluster node =
        join(
            "reports",
            c ->
                (hasEngine ? c.withPostgres(source) : c)
                    .withTypes(order.actors(), sales.actors(), mails));
    sales.awaitCurrent(node, PATIENCE);
    sql("update talma_instance set types = '{}'");

    Await.untilPasses(
        PATIENCE,
        () -> {
          time.advance(Duration.ofSeconds(1));
          assertEquals(
              Collections.nCopies(hasEngine ? 1 : 2, "order"),
              sql(
                  "select t from talma_instance, unnest(types) as t where t in ('order', 'product', 'mail')"));
        });
  }

  private List<String> startWaitingOrders(Cluster node) {
    release.countDown();
    List<String> names = IntStream.range(0, 60).mapToObj(Integer::toString).toList();
    names.forEach(name -> order.on(node, name).start(name));
    awaitRows("select distinct label from talma_state", "WAITING");
    return names;
  }

  private List<String> ownedBy(Cluster node, List<String> names) {
    return names.stream()
        .filter(name -> node.owner(order.actors(), name).orElseThrow().id().equals(node.id()))
        .toList();
  }

  private String pay(Cluster node, String name) {
    order.on(node, name).deliver("1", "paid");
    return order.on(node, name).result(PATIENCE);
  }
}
