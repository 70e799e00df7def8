package dev.talma.actors.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorScope;
import dev.talma.ActorType;
import dev.talma.NameTakenException;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Contract;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.spi.PlainText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the names and paths of actors.
@BothStyles
class NameTest extends StyledContract {

  @Test
  @Tag("N-1")
  void pathConsistsOfNamesFromTopToActor() {
    ActorRef<Cue> shop = start("shop");
    ActorRef<Cue> cart = startChild(shop, "cart-7");
    assertEquals("shop", shop.name());
    assertEquals("/shop", shop.path());
    assertEquals("cart-7", cart.name());
    assertEquals("/shop/cart-7", cart.path());
    assertEquals("contract:/shop/cart-7", cart.toString());
  }

  @Test
  @Tag("N-1")
  void runningActorIsFoundByItsPath() {
    ActorRef<Cue> shop = start("shop");
    ActorRef<Cue> cart = startChild(shop, "cart-7");
    ActorRef<Cue> unnamed = system.spawn(puppet("unnamed"));
    try (ActorScope scope = system.scope()) {
      ActorRef<Cue> scoped = scope.spawn("scoped", puppet("scoped"));
      for (ActorRef<Cue> each : List.of(shop, cart, unnamed, scoped)) {
        assertEquals(Optional.of(each), system.find(each.path()), each.path());
      }
    }
    for (String nowhere : List.of("/", "/other", "/shop/other", "/shop/", "/shop/cart-7/below")) {
      assertEquals(Optional.empty(), system.find(nowhere), nowhere);
    }
    cart.stop();
    awaitEnd(cart);
    assertEquals(Optional.empty(), system.find("/shop/cart-7"));
    assertSays(
        assertThrows(IllegalArgumentException.class, () -> system.find("shop")), "begins with /");
  }

  @Test
  @Tag("N-2")
  void unnamedActorsGetUniqueNames() {
    Set<String> names = new HashSet<>();
    for (int i = 0; i < 100; i++) {
      ActorRef<Cue> unnamed = system.spawn(puppet("unnamed"));
      assertTrue(unnamed.name().startsWith("$"), unnamed.name());
      names.add(unnamed.name());
    }
    assertEquals(100, names.size());
  }

  @Test
  @Tag("N-2")
  void spawnWithNameOfRunningSiblingIsRefused() {
    ActorRef<Cue> holder = start("name");
    ActorRef<Cue> parent = start("parent");
    ActorRef<Cue> child =
        startChild(parent, "name"); // the name is free for children of another owner
    long started = system.counters().started();
    NameTakenException taken =
        assertThrows(NameTakenException.class, () -> system.spawn("name", puppet("second")));
    assertSays(
        taken,
        "\"name\"",
        "contract:/name",
        "nothing was started",
        "another name",
        "actor(type, name)");
    NameTakenException below =
        in(
            parent,
            ctx ->
                assertThrows(NameTakenException.class, () -> ctx.spawn("name", puppet("second"))));
    assertSays(below, "contract:/parent/name");
    in(
        parent,
        ctx ->
            assertThrows(
                NameTakenException.class, () -> ctx.spawnLinked("name", puppet("second"))));
    in(
        parent,
        ctx ->
            assertThrows(
                NameTakenException.class,
                () -> ctx.spawnMonitored("name", puppet("second"), _ -> Cue.note("down"))));
    settled(holder);
    settled(child);
    assertEquals(started, system.counters().started());
    assertEquals(List.of(), journal.of("second"));
  }

  @Test
  @Tag("N-2")
  @Tag("N-3")
  void nameStaysTakenUntilItsActorHasEnded() {
    ActorRef<Cue> holder = start("name");
    var gate = hold(holder);
    holder.stop();
    assertSays(
        assertThrows(NameTakenException.class, () -> system.spawn("name", puppet("second"))),
        "contract:/name, which is still stopping",
        "Down",
        "leave the name out");
    gate.open();
    awaitEnd(holder);
    ActorRef<Cue> heir = start("name");
    assertNotEquals(holder, heir);
    assertFalse(holder.isAlive());
    holder.send(Cue.note("for the former one"));
    settled(heir);
    assertEquals(List.of(), journal.of("name: "));
  }

  @Test
  @Tag("N-2")
  void onlyOneOfManyConcurrentSpawnsWithSameNameSucceeds() {
    AtomicInteger succeeded = new AtomicInteger();
    AtomicInteger refused = new AtomicInteger();
    inParallel(
        20,
        () -> {
          try {
            system.spawn("name", puppet("name"));
            succeeded.incrementAndGet();
          } catch (NameTakenException taken) {
            refused.incrementAndGet();
          }
        });
    assertEquals(1, succeeded.get());
    assertEquals(19, refused.get());
  }

  private static void inParallel(int threads, Runnable work) {
    CompletableFuture<String> go = new CompletableFuture<>();
    List<CompletableFuture<Void>> all = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      CompletableFuture<Void> done = new CompletableFuture<>();
      all.add(done);
      Thread.ofVirtual()
          .start(() -> {
            try {
              go.join();
              work.run();
              done.complete(null);
            } catch (Throwable t) {
              done.completeExceptionally(t);
            }
          });
    }
    go.complete("go");
    all.forEach(Contract::value);
  }

  private static final List<String> TEXTS =
      List.of(
          "visits",
          "00:1A:2B:3C:4D:5E",
          "ada@example.com",
          "Müller, Straße 7",
          "👩‍🚀 orbit",
          "a/b//c",
          "/",
          "100%",
          "%2F",
          "a+b c",
          "$7",
          " ",
          "two\nlines\r\u0085\u2028\u2029and\u0000more",
          "half \ud83d",
          "x".repeat(255));

  @Test
  @Tag("N-1")
  void actorHasAnyTextAsItsNameAndIsFoundByItsPath() {
    ActorRef<Cue> parent = start("parent");
    try (ActorScope scope = system.scope()) {
      for (String text : TEXTS) {
        for (ActorRef<Cue> ref :
            List.of(
                system.spawn(text, puppet("top")),
                scope.spawn(text, puppet("scoped")),
                in(parent, ctx -> ctx.spawn(text, puppet("child"))))) {
          assertEquals(text, ref.name());
          assertEquals(1, (ref.path() + "x").lines().count(), ref.path());
          assertEquals(Optional.of(ref), system.find(ref.path()), ref.path());
        }
        assertSays(
            assertThrows(NameTakenException.class, () -> system.spawn(text, puppet("second"))),
            '"' + PlainText.of(text) + '"');
      }
    }
    assertEquals("/half an hour", system.spawn("half an hour", puppet("time")).path());
  }

  @Test
  @Tag("N-1")
  void nameThatLooksLikePathOfAnotherActorIsNoConflict() {
    ActorRef<Cue> named = system.actor(device(), "7");
    ActorRef<Cue> unnamed = system.spawn(puppet("unnamed"));
    ActorRef<Cue> child = startChild(start("a"), "b");
    for (ActorRef<Cue> other : List.of(named, unnamed, child)) {
      String path = other.path().substring(1);
      ActorRef<Cue> alike = system.spawn(path, puppet("alike"));
      assertEquals(path, alike.name());
      assertEquals(Optional.of(alike), system.find(alike.path()));
      assertEquals(Optional.of(other), system.find(other.path()));
    }
  }

  // --- named actors

  private ActorType<Cue> device() {
    return ActorType.of("device", Cue.class, name -> puppet(name));
  }

  @Test
  @Tag("N-8")
  void nameOfNamedActorMayBeAnyText() {
    ActorType<Cue> device = device();
    for (String text : TEXTS) {
      ActorRef<Cue> ref = system.actor(device, text);
      assertEquals(text, ref.name());
      assertEquals(text, in(ref, ctx -> ctx.self().name()));
      assertEquals(List.of(text + " starts"), journal.of(text + " starts"));
    }
    assertEquals(TEXTS.size(), system.counters().started());
  }

  @Test
  @Tag("N-8")
  void pathOfNamedActorHasTypeAndNameAndFindsActor() {
    ActorType<Cue> device = device();
    for (String text : TEXTS) {
      ActorRef<Cue> ref = system.actor(device, text);
      assertTrue(ref.path().startsWith("/device:"), ref.path());
      assertEquals(1, (ref.path() + "x").lines().count(), ref.path());
      assertEquals(Optional.of(ref), system.find(ref.path()), ref.path());
    }
    assertEquals("/device:00:1A:2B:3C:4D:5E", system.actor(device, TEXTS.get(1)).path());
    assertEquals("/device:a%2Fb%2F%2Fc", system.actor(device, "a/b//c").path());
  }

  @Test
  @Tag("N-8")
  void emptyOrTooLongNameOfNamedActorIsRefused() {
    ActorType<Cue> device = device();
    assertSays(
        assertThrows(NullPointerException.class, () -> system.actor(device, null)),
        "\"device\"",
        "null");
    for (String text : List.of("", "x".repeat(256))) {
      assertSays(
          assertThrows(IllegalArgumentException.class, () -> system.actor(device, text)),
          "\"device\"",
          "1 to 255 characters",
          "has " + text.length());
    }
    assertEquals(0, system.counters().started());
  }

  @Test
  @Tag("N-6")
  void refusedNameDoesNotRegisterItsActorType() {
    ActorType<Cue> cues = ActorType.of("same", Cue.class, () -> puppet("cues"));
    ActorType<String> texts =
        ActorType.of("same", String.class, () -> style.of((message, ctx) -> {}));
    assertThrows(IllegalArgumentException.class, () -> system.actor(cues, ""));
    assertTrue(system.actor(texts, "legal").isAlive());
  }
}
