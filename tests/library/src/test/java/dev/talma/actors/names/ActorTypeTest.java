package dev.talma.actors.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.SystemClosedException;
import dev.talma.TargetStoppedException;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Contract;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.Journal;
import dev.talma.actors.contract.Puppet;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.Counters;
import dev.talma.observation.DeadLetter.Reason;
import dev.talma.testkit.Gate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests named actors: a lookup starts the actor if it is not running.
@BothStyles
class ActorTypeTest extends StyledContract {
  private static final int CALLERS = 16;
  private static final int ROUNDS = 30;

  private ActorType<Cue> type(String name) {
    return ActorType.of(name, Cue.class, () -> puppet(name));
  }

  @Test
  @Tag("N-5")
  void lookupStartsNamedActorThatIsNotRunning() {
    ActorRef<Cue> cart = system.actor(type("cart"), "7");
    settled(cart);
    journal.expect("cart starts");
    assertEquals(cart, system.find(cart.path()).orElseThrow());
  }

  private static Actor<Cue> echo() {
    return Actor.handler(() -> (cue, ctx) -> new Puppet("echo", new Journal()).handle(cue, ctx));
  }

  private static Actor<Cue> echoOf(String name) {
    return Actor.handler(() -> (cue, ctx) -> new Puppet(name, new Journal()).handle(cue, ctx));
  }

  /// Each factory in this test must compile without a cast.
  @Test
  @Tag("N-9")
  void factoryOfTypeMayTakeNameOfActor() {
    ActorType<Cue> plain = ActorType.of("plain", Cue.class, ActorTypeTest::echo);
    ActorType<Cue> named = ActorType.of("named", Cue.class, ActorTypeTest::echoOf);
    ActorType<Cue> noted =
        ActorType.of(
            "noted",
            Cue.class,
            name -> {
              journal.add("made for " + name);
              return echoOf(name);
            });
    for (ActorType<Cue> type : List.of(plain, named, noted)) {
      settled(system.actor(type, "7"));
    }
    journal.expect("made for 7");
  }

  @Test
  @Tag("N-9")
  void exceptionNamesTypeWhoseFactoryReturnsNull() {
    ActorType<Cue> broken = ActorType.of("broken", Cue.class, name -> null);
    assertSays(
        assertThrows(NullPointerException.class, () -> system.actor(broken, "7")),
        "\"broken\"",
        "7");
  }

  @Test
  @Tag("N-5")
  void lookupReturnsRunningNamedActor() {
    ActorType<Cue> cart = type("cart");
    ActorRef<Cue> first = system.actor(cart, "7");
    assertSame(first, system.actor(cart, "7"));
    settled(first);
    journal.expect("cart starts");
    assertEquals(1, system.counters().started());
  }

  @Test
  @Tag("N-5")
  void differentNamesAndTypesGiveDifferentActors() {
    ActorType<Cue> cart = type("cart");
    List<ActorRef<Cue>> all =
        List.of(
            system.actor(cart, "7"),
            system.actor(cart, "8"),
            system.actor(type("order"), "7"),
            system.spawn("7", puppet("plain")),
            system.spawn("cart", puppet("plain")));
    assertEquals(all.size(), all.stream().distinct().count());
    assertEquals(all.size(), all.stream().map(ActorRef::path).distinct().count());
  }

  @Test
  @Tag("N-5")
  void concurrentLookupsStartOneActor() throws InterruptedException {
    ActorType<Cue> cart = type("cart");
    for (int round = 0; round < ROUNDS; round++) {
      String name = "cart-" + round;
      CountDownLatch together = new CountDownLatch(CALLERS);
      List<CompletableFuture<ActorRef<Cue>>> got = new ArrayList<>();
      for (int i = 0; i < CALLERS; i++) {
        CompletableFuture<ActorRef<Cue>> ref = new CompletableFuture<>();
        got.add(ref);
        Thread.ofVirtual()
            .start(() -> {
              together.countDown();
              try {
                together.await();
                ref.complete(system.actor(cart, name));
              } catch (InterruptedException | RuntimeException e) {
                ref.completeExceptionally(e);
              }
            });
      }
      assertEquals(1, got.stream().map(Contract::value).distinct().count());
      settled(value(got.getFirst()));
    }
    assertEquals(ROUNDS, journal.of("cart starts").size());
    assertEquals(ROUNDS, system.counters().started());
  }

  @Test
  @Tag("N-5")
  void messageAfterCrashStartsNewActor() {
    ActorType<Cue> cart = type("cart");
    ActorRef<Cue> first = system.actor(cart, "7");
    first.send(Cue.crash("on purpose"));
    awaitEnd(first);
    settled(first);
    assertSame(first, system.actor(cart, "7"));
    assertEquals(2, system.counters().started());
    assertEquals(0, deadLetters(Reason.NO_PROCESS).size());
  }

  /// In this test, the actor ends after each request. Meanwhile, the test looks the actor up by its
  /// name and sends more requests.
  @Test
  @Tag("N-7")
  void asksToEndingNamedActorReachNextActorOfThatName() {
    ActorType<Cue> room =
        ActorType.of(
            "room",
            Cue.class,
            () ->
                style.of((cue, ctx) -> {
                  new Puppet("room", journal).handle(cue, ctx);
                  ctx.stopNow();
                }));
    List<CompletableFuture<String>> guests = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      guests.add(system.actor(room, "7").askAsync(Cue.echo("welcome"), AGES));
    }
    guests.forEach(guest -> assertEquals("welcome", value(guest)));
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("N-7")
  void messagesBehindStopGoToNextActorInOrder() {
    ActorType<Cue> cart = type("cart");
    ActorRef<Cue> first = system.actor(cart, "7");
    Gate gate = hold(first);
    first.stop();
    first.send(Cue.note("1"));
    first.send(Cue.note("2"));
    gate.open();
    settled(first); // so the next actor runs before the wait for the first one begins
    awaitEnd(first);
    first.send(Cue.note("3"));
    settled(system.actor(cart, "7"));
    journal.expect("cart starts", "cart cleans up", "cart starts", "cart: 1", "cart: 2", "cart: 3");
  }

  @Test
  @Tag("N-7")
  void messagesOfSenderStayInOrderWhileActorsOfNameEnd() {
    List<Integer> seen = Collections.synchronizedList(new ArrayList<>());
    ActorType<Cue> cart = type("cart");
    AtomicBoolean sent = new AtomicBoolean();
    var stops =
        CompletableFuture.runAsync(() -> {
          while (!sent.get()) {
            system.actor(cart, "7").stop();
            Thread.yield();
          }
        });
    List<Integer> expected = IntStream.range(0, 20_000).boxed().toList();
    for (Integer i : expected) {
      system.actor(cart, "7").send(Cue.act(_ -> seen.add(i)));
    }
    sent.set(true);
    assertNull(value(stops));
    settled(system.actor(cart, "7"));
    assertEquals(expected, seen);
  }

  @Test
  @Tag("N-7")
  void actorThatNeverReadsItsMailboxIsNotStartedAgainAndAgain() {
    ActorType<Cue> useless = ActorType.of("useless", Cue.class, () -> (mailbox, ctx) -> {});
    system.actor(useless, "7").send(Cue.note("lost"));
    awaitCount(1L, Counters::deadLettersTotal);
    assertTrue(system.counters().started() <= 2, "a late message may start one more actor");
  }

  @Test
  @Tag("N-5")
  void lookupAfterEndNoticeStartsNewActor() {
    ActorType<Cue> cart = type("cart");
    ActorRef<Cue> witness = start("witness");
    ActorRef<Cue> first = system.actor(cart, "7");
    CompletableFuture<ActorRef<Cue>> second = new CompletableFuture<>();
    tell(
        witness,
        ctx -> ctx.monitor(first, down -> Cue.act(_ -> second.complete(system.actor(cart, "7")))));
    first.kill();
    assertEquals(first, value(second));
    settled(value(second));
  }

  @Test
  @Tag("N-5")
  void lookupAfterFailedAskReturnsNewActor() {
    ActorType<Cue> cart =
        ActorType.of(
            "cart",
            Cue.class,
            () -> style.of((cue, ctx) -> new Puppet("cart", journal).handle(cue, ctx)));
    for (int i = 0; i < 300; i++) {
      Cue.Question crash =
          Cue.question((_, _) -> {
            throw new IllegalStateException("on purpose");
          });
      ActorRef<Cue> first = system.actor(cart, "7");
      assertThrows(TargetStoppedException.class, () -> first.ask(crash));
      assertFalse(first.isAlive());
      assertEquals("here", system.actor(cart, "7").ask(Cue.echo("here")));
    }
  }

  @Test
  @Tag("N-6")
  void typesWithSameNameAndDifferentMessagesAreRefused() {
    system.actor(type("cart"), "7");
    ActorType<String> other =
        ActorType.of("cart", String.class, () -> style.of((message, ctx) -> {}));
    for (String name : List.of("7", "8")) {
      IllegalStateException refused =
          assertThrows(IllegalStateException.class, () -> system.actor(other, name));
      assertSays(refused, "\"cart\"", Cue.class.getName(), String.class.getName());
    }
    assertEquals(1, system.counters().started());
  }

  @Test
  @Tag("N-6")
  void twoTypeObjectsWithSameNameFindSameActor() {
    ActorRef<Cue> first = system.actor(type("cart"), "7");
    assertSame(first, system.actor(type("cart"), "7"));
  }

  @Test
  @Tag("N-6")
  void illegalNameOfTypeIsRefused() {
    for (String name : List.of("", "a/b", "a:b", "a b")) {
      assertThrows(IllegalArgumentException.class, () -> type(name));
    }
  }

  @Test
  @Tag("CL-2")
  void closedSystemStartsNoNamedActor() {
    ActorType<Cue> cart = type("cart");
    system.close();
    assertThrows(SystemClosedException.class, () -> system.actor(cart, "7"));
  }
}
