package dev.talma.otp;

import static dev.talma.otp.Shop.CARTS;
import static dev.talma.otp.Shop.COUNTER;
import static dev.talma.otp.Shop.DB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.otp.Shop.Cart;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the examples in the documentation of supervisors.
class SupervisedShopTest {

  private static ActorRef<Supervisor.Message> start(TestSystem system) {
    var shop =
        Supervisor.start(
            system,
            "shop",
            Supervisor.spec(Strategy.ONE_FOR_ONE)
                .withIntensity(3, Duration.ofSeconds(5))
                .withChild(COUNTER)
                .withChild(CARTS)
                .withChild(DB));
    return shop;
  }

  @Test
  void treeOfTheDocumentationStartsRestartsAndStops() {
    try (var system = TestSystem.create("demo", s -> s.toleratingCrashes())) {
      var shop = start(system);
      ActorRef<Counter.Message> counter = Supervisor.child(system, shop, COUNTER);
      int five = counter.ask(new Counter.Message.Add(5));
      counter.kill();
      system.settle();
      int zero = counter.ask(new Counter.Message.Get()); // another actor, the same reference
      assertEquals(5, five);
      assertEquals(0, zero);
      ActorRef<Cart> carts = Supervisor.child(system, shop, CARTS);
      carts.send(new Cart.Put("tea"));
      assertEquals(List.of("tea"), carts.ask(new Cart.Items()));
      assertEquals(1, counter.ask(new Counter.Message.Get()));
      assertTrue(system.find("/shop/db/cache").isPresent());
      GenServer.stop(shop);
      assertFalse(carts.isAlive());
    }
  }

  @Test
  void callsOfTheDocumentationControlChildren() {
    try (var system = TestSystem.create("demo")) {
      var shop = start(system);
      for (ChildInfo child : Supervisor.whichChildren(shop)) {
        String line = child.id() + " " + child.state() + " " + child.type();
        assertTrue(line.contains("RUNNING"), line);
      }
      Supervisor.terminateChild(shop, "carts");
      ActorRef<?> again = Supervisor.restartChild(shop, "carts");
      Supervisor.terminateChild(shop, "carts");
      Supervisor.deleteChild(shop, "carts");
      ActorRef<Cart> carts = Supervisor.startChild(shop, CARTS);
      assertFalse(again.isAlive());
      assertTrue(carts.isAlive());
      switch (Supervisor.tryStartChild(shop, CARTS.withId("more-carts"))) {
        case StartResult.Started<Cart>(ActorRef<Cart> ref) -> ref.send(new Cart.Put("milk"));
        case StartResult.Ignored<Cart>() -> {}
        case StartResult.Failed<Cart>(var reason) -> throw new AssertionError(reason);
      }
      assertThrows(ChildException.class, () -> Supervisor.startChild(shop, CARTS));
      assertTrue(Supervisor.startChild(shop, Shop.orders()).isAlive());
      assertTrue(
          Supervisor.startChild(shop, ChildSpec.supervisor("more", Shop.patient())).isAlive());
      assertTrue(
          Supervisor.startChild(shop, ChildSpec.supervisor("upload", Shop.upload())).isAlive());
    }
  }

  @Test
  @Tag("SU-18")
  void getChildSpecReturnsSpecOfChild() {
    try (var system = TestSystem.create("demo")) {
      var shop = start(system);
      ChildSpec<?> carts = Supervisor.getChildSpec(shop, "carts");
      assertSame(CARTS, carts);
      var unknown =
          assertThrows(ChildException.class, () -> Supervisor.getChildSpec(shop, "unknown"));
      assertEquals(ChildException.Problem.NOT_FOUND, unknown.problem());
    }
  }

  @Test
  void oneForAllRestartsPlainActorsTogether() {
    try (var system = TestSystem.create("demo", s -> s.toleratingCrashes())) {
      Actor<String> loop =
          (mailbox, ctx) -> {
            for (String message : mailbox) {
              throw new IllegalStateException(message);
            }
          };
      var sup = Supervisor.start(system, "sup", Shop.pair(loop, loop));
      ActorRef<?> reader = system.find("/sup/reader").orElseThrow();
      ActorRef<String> writer = Supervisor.child(system, sup, ChildSpec.actor("writer", loop));
      writer.send("on purpose");
      system.awaitStopped(reader);
      system.settle();
      assertEquals(2, Supervisor.countChildren(sup).active());
    }
  }

  @Test
  void sessionsOfTheDocumentationWork() {
    try (var system = TestSystem.create("demo")) {
      var sessions =
          DynamicSupervisor.start(
              system, "sessions", DynamicSupervisor.spec().withMaxChildren(10_000));
      ActorRef<Counter.Message> session =
          DynamicSupervisor.startChild(sessions, COUNTER.withRestart(RestartType.TEMPORARY));
      DynamicSupervisor.terminateChild(sessions, session);
      assertFalse(session.isAlive());
    }
  }

  /// A child looks for its sibling.
  static int count(Context<?> ctx) {
    ActorRef<Counter.Message> counter = Supervisor.sibling(ctx, Shop.COUNTER);
    return counter.ask(new Counter.Message.Get());
  }
}
