package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.durable.ActorId;
import dev.talma.durable.Store;
import dev.talma.durable.Transactions;
import dev.talma.durable.UnreadableStateException;
import dev.talma.jdbc.StoreDatabase;
import dev.talma.jdbc.StoreFeatures;
import dev.talma.testkit.Await;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// A cluster does not run the stored work of a cluster with another name.
@Tag("gate") // starts PostgreSQL
@ParameterizedClass
@EnumSource(
    value = DataTestBase.Setup.class,
    names = {"SQLITE_IN_CLUSTER", "POSTGRES"})
class DataOfAnotherClusterTest extends DataTestBase {
  private static final ActorType<Order> MAILS =
      ActorType.of("mail", Order.class, Order::loop).withState(Order.State.class).durable();

  private Cluster join(UnaryOperator<ClusterSettings> change) {
    return Cluster.join(
        c -> change.apply(c.withSystem(s -> s.withStore(stores.get()).withAskTimeout(PATIENCE))));
  }

  private Cluster join(String name, ActorType<?>... registered) {
    return join(c -> c.withClusterName(name).withTypes(registered));
  }

  private static List<String> notes(ActorSystem system, ActorType<Order> type) {
    return system.actor(type, "1").ask(new Order.Read()).notes();
  }

  private void run(String cluster) {
    try (Cluster node = join(cluster, Order.PLAIN)) {
      node.actor(Order.PLAIN, "1").ask(new Order.Change("paid"));
    }
  }

  /// A system without a cluster runs the types to which it sends. So the transaction commits only after
  /// the end of that system, which could otherwise handle the message.
  private void sendFromJob() throws SQLException {
    try (Connection connection = source.getConnection()) {
      connection.setAutoCommit(false);
      try (var job = ActorSystem.create("job", s -> s.withStore(stores.get()))) {
        Transactions.of(job).send(connection, Order.PLAIN, "1", new Order.Note("charge"));
      }
      connection.commit();
    }
  }

  @Test
  @Tag("DA-30")
  void stagingDoesNotStartOnTheWorkOfProductionUntilItIsAdopted() throws SQLException {
    run("production");
    sendFromJob();

    String message =
        assertThrows(IllegalStateException.class, () -> join("staging", Order.PLAIN, MAILS).close())
            .getMessage();
    assertContains("\"staging\" must not run the types [order]", message);
    assertContains("belong to the cluster \"production\"", message);
    assertEquals(List.of("1"), sql("select name from talma_inbox"));
    assertEquals(List.of("order"), sql("select type from talma_mark where kind = 'cluster'"));

    sql(message.substring(message.indexOf("delete from")));
    try (Cluster staging = join("staging", Order.PLAIN, MAILS)) {
      Await.untilPasses(
          PATIENCE, () -> assertEquals(List.of("charge"), notes(staging, Order.PLAIN)));
    }
    assertThrows(IllegalStateException.class, () -> run("production"));
  }

  @Test
  @Tag("DA-30")
  void storeRejectsTheTypeAtItsFirstUseIfTheStartHasNotReachedTheDatabase() {
    run("production");
    try (Store store = stores.get()) {
      StoreFeatures.of(store, StoreDatabase.class).orElseThrow().claim("staging", Set.of("order"));
      var order = List.of(new ActorId("order", "1"));
      assertThrows(UnreadableStateException.class, () -> store.due("order", time.now(), 9));
      assertThrows(UnreadableStateException.class, () -> store.load(order, time.now(), 9));

      sql("delete from talma_mark where kind = 'cluster'");
      assertTrue(store.load(order, time.now(), 9).getFirst().state().isPresent());
    }
  }

  @Test
  @Tag("DA-30")
  void singleSystemBecomesAClusterAndGetsANameAndBecomesSingleAgain() {
    try (var single = ActorSystem.create("shop", s -> s.withStore(stores.get()))) {
      single.actor(Order.PLAIN, "1").ask(new Order.Change("new"));
    }
    run(ClusterSettings.defaults().clusterName());
    run("it's production");
    run("it's production");
    try (var single =
        ActorSystem.create("shop", s -> s.withStore(stores.get()).withTypes(Order.PLAIN))) {
      assertEquals("paid", single.actor(Order.PLAIN, "1").ask(new Order.Read()).status());
    }
  }

  @Test
  @Tag("DA-30")
  void serviceWithOtherTypesSharesTheTables() {
    run("shop");
    try (Cluster post = join("post", MAILS, Order.PLAIN.withRole("shop"))) {
      assertEquals(List.of(), notes(post, MAILS));
    }
    run("shop");
  }

  @Test
  @Tag("DA-30")
  void clientClaimsNothing() {
    try (Cluster shop = join("shop", MAILS)) {
      String seed = shop.address().toString();
      join(c ->
              c.withClusterName("shop")
                  .withNode("client")
                  .withClient()
                  .withSeeds(seed)
                  .withTypes(Order.PLAIN))
          .close();
    }
    run("other");
  }
}
