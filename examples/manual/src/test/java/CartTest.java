import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.TalmaExtension;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class CartTest {
  sealed interface Cart {
    record Add(int items) implements Cart, Request<Cart, Integer> {} // replies with the new count

    record Expire() implements Cart {}
  }

  // The code under test: a cart is emptied one hour after the last Add.
  static final ActorType<Cart> CART =
      ActorType.stateful(
              "cart",
              Cart.class,
              Integer.class,
              () -> 0,
              (count, message, ctx) ->
                  switch (message) {
                    case Cart.Add add -> {
                      ctx.remind("expire", Duration.ofHours(1), new Cart.Expire());
                      ctx.reply(add, count + add.items());
                      yield count + add.items();
                    }
                    case Cart.Expire _ -> 0;
                  })
          .durable();

  @RegisterExtension
  final TalmaExtension talma =
      TalmaExtension.with(test ->
          test.withVirtualTime().withSystem(s -> s.withStore(new MemoryStore()).withTypes(CART)));

  @Test
  void cartSurvivesARestart() {
    var store = new MemoryStore();
    try (var first =
        TestSystem.create("first", t -> t.withSystem(s -> s.withStore(store).withTypes(CART)))) {
      first.actor(CART, "ada").ask(new Cart.Add(2));
    }
    try (var second =
        TestSystem.create("second", t -> t.withSystem(s -> s.withStore(store).withTypes(CART)))) {
      assertEquals(3, second.actor(CART, "ada").ask(new Cart.Add(1)));
    }
  }

  @Test
  void cartSurvivesMoves(TestSystem system) {
    var cart = system.actor(TestActors.moving(CART), "ada");
    cart.ask(new Cart.Add(2));
    assertEquals(3, cart.ask(new Cart.Add(1)));
  }

  @org.junit.jupiter.api.Tag("long") // the manual omits this line, so it has no import
  @Test
  void cartSurvivesTheLossOfItsNode() {
    var store = new MemoryStore();
    try (var cluster =
        DevelopmentCluster.start(2, c -> c.withTypes(CART).withSystem(s -> s.withStore(store)))) {
      String name = nameOn(cluster.node(1)); // the nodes have the numbers 0 and 1
      cluster.node(0).actor(CART, name).ask(new Cart.Add(2));
      cluster.crash(cluster.node(1));
      cluster.awaitMembers();
      assertEquals(3, cluster.node(0).actor(CART, name).ask(new Cart.Add(1)));
    }
  }

  static String nameOn(Cluster node) {
    return IntStream.range(0, 1000)
        .mapToObj(i -> "customer-" + i)
        .filter(name -> node.owner(CART, name).orElseThrow().id().equals(node.id()))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void cartIsEmptiedAfterAnHour(TestSystem system) {
    var cart = system.actor(CART, "ada");
    assertEquals(2, cart.ask(new Cart.Add(2)));
    system.advanceThrough(Duration.ofHours(1));
    assertEquals(1, cart.ask(new Cart.Add(1)));
  }
}
