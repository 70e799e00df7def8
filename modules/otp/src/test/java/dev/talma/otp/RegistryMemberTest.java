package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Overflow;
import dev.talma.Restart;
import dev.talma.otp.RegistryTest.Cart;
import dev.talma.testkit.Gate;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestSettings;
import dev.talma.testkit.TestSystem;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests registries with members and listeners that restart, with references that look up a name,
/// and with keys whose methods throw.
class RegistryMemberTest {
  private final TestSystem system = TestSystem.create("names", TestSettings::toleratingCrashes);
  private final UniqueRegistry<String, Cart> names = Registry.unique(system, "registry");
  private final DuplicateRegistry<String, Cart> groups = Registry.duplicate(system, "groups");

  @AfterEach
  void close() {
    system.close();
  }

  // --- references by name

  @Test
  @Tag("RG-16")
  void keyCannotLeadToItself() {
    assertThrows(NotRegisteredException.class, () -> names.register("anna", names.via("anna")));
    ActorRef<Cart> cart = system.spawn(RegistryTest.cart());
    names.register("anna", cart);
    names.register("berta", names.via("anna"));
    assertTrue(names.unregister("anna", cart));
    names.register("anna", names.via("berta"));
    assertEquals(Optional.of(cart), names.lookup("anna"));
    assertEquals(Optional.of(cart), names.lookup("berta"));
    cart.kill();
    system.awaitStopped(cart);
    assertEquals(0, names.count());
    system.settle();
    assertTrue(names.isEmpty());
  }

  @Test
  @Tag("RG-16")
  void keyRegisteredByLookupReferenceLeadsToTheActor() {
    ActorRef<Cart> cart = system.spawn(RegistryTest.cart());
    names.register("0", cart);
    for (int i = 1; i <= 5_000; i++) {
      names.register("" + i, names.via("" + (i - 1)));
    }
    assertEquals(Optional.of(cart), names.lookup("5000"));
    assertEquals(List.of(), names.via("5000").ask(new Cart.Items()));
    assertTrue(names.unregister("5000", names.via("17")));
    assertEquals(5_000, names.keys(names.via("42")).size());
  }

  // --- restarts

  @Test
  @Tag("RG-5")
  void restartedActorCanRegisterSameKeyAgain() {
    var runs = new AtomicInteger();
    Actor<Cart> member =
        (mailbox, ctx) -> {
          int run = runs.incrementAndGet();
          names.register("anna", ctx.self(), run);
          groups.register("shop", ctx.self(), run);
          for (Cart message : mailbox) {
            throw new IllegalStateException("on purpose " + message);
          }
        };
    ActorRef<Cart> ref = system.spawn(member.supervised(Restart.upTo(5)));
    for (int run = 1; run <= 3; run++) {
      system.settle();
      assertEquals(Optional.of(run), names.value("anna", Integer.class));
      assertEquals(List.of(run), groups.values("shop", Integer.class));
      ref.send(new Cart.Add("crash"));
    }
  }

  @Test
  @Tag("RG-12")
  void listenerThatSubscribesAgainGetsEachEventOnce() {
    Probe<RegistryEvent<String, Cart>> told = system.probe();
    Actor<RegistryEvent<String, Cart>> listener =
        (mailbox, ctx) -> {
          var former = names.listen(ctx.self());
          var _ = names.listen(ctx.self());
          former.cancel(); // an old subscription: has no effect
          for (var event : mailbox) {
            if (event.key().equals("crash")) {
              throw new IllegalStateException("on purpose");
            }
            told.ref().send(event);
          }
        };
    var _ = system.spawn(listener.supervised(Restart.upTo(5)));
    system.settle();
    ActorRef<Cart> cart = system.spawn(RegistryTest.cart());
    names.register("crash", cart);
    system.settle();
    names.register("anna", cart);
    told.expect(new RegistryEvent.Registered<>("anna", cart, Optional.empty()));
    told.expectNothing();
  }

  @Test
  @Tag("RG-12")
  void fullListenerDelaysNeitherRegistryNorOtherListeners() {
    Gate gate = system.gate("busy");
    Actor<RegistryEvent<String, Cart>> busy =
        Actor.<RegistryEvent<String, Cart>>handler(() -> (event, ctx) -> gate.pass())
            .bounded(1, Overflow.BLOCK);
    var _ = names.listen(system.spawn(busy));
    Probe<RegistryEvent<String, Cart>> other = system.probe();
    var _ = names.listen(other.ref());
    ActorRef<Cart> cart = system.spawn(RegistryTest.cart());
    for (int i = 0; i < 5; i++) {
      names.register("" + i, cart);
      other.expect(new RegistryEvent.Registered<>("" + i, cart, Optional.empty()));
    }
    assertEquals(names, Sys.getState(names.ref()));
    gate.open();
  }

  // --- keys

  /// A key whose methods throw as soon as `works` is false.
  private static final class Broken {
    private boolean works = true;

    @Override
    public int hashCode() {
      return value();
    }

    @Override
    public boolean equals(Object other) {
      return value() == 1 && other instanceof Broken;
    }

    @Override
    public String toString() {
      return "broken " + value();
    }

    private int value() {
      if (!works) {
        throw new IllegalStateException("on purpose");
      }
      return 1;
    }
  }

  @Test
  @Tag("RG-14")
  void keysWhoseHashCodeThrowsAreRemovedWithTheirMembers() {
    DuplicateRegistry<Broken, Cart> registry = Registry.duplicate(system, "broken");
    Probe<RegistryEvent<Broken, Cart>> listener = system.probe();
    var _ = registry.listen(listener.ref());
    List<Broken> keys = List.of(new Broken(), new Broken());
    List<ActorRef<Cart>> carts =
        List.of(system.spawn(RegistryTest.cart()), system.spawn(RegistryTest.cart()));
    for (int i = 0; i < 2; i++) {
      assertTrue(registry.register(keys.get(i), carts.get(i)));
    }
    keys.forEach(key -> key.works = false);
    assertThrows(IllegalStateException.class, () -> registry.register(keys.get(0), carts.get(1)));
    carts.forEach(ActorRef::kill);
    carts.forEach(system::awaitStopped);
    system.settle();
    assertTrue(registry.isEmpty());
    assertEquals(List.of(), system.crashes().all());
    assertFalse(registry.ref().isEnding());
  }
}
