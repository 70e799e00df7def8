package dev.talma.durable.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskTimeoutException;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Failed asks and ended actors leave no memory behind.
class LeftoversTest {
  record Pay(String text) implements Request<Pay, Integer> {}

  private final MemoryStore store = new MemoryStore();
  private final List<WeakReference<Object>> watched = new CopyOnWriteArrayList<>();

  private <T> T watch(T object) {
    watched.add(new WeakReference<>(object));
    return object;
  }

  private void awaitCollected() {
    assertFalse(watched.isEmpty());
    Await.until(
        "all are collected",
        () -> {
          System.gc();
          return watched.stream().allMatch(each -> each.get() == null);
        });
  }

  @Test
  @Tag("D-6")
  void blockedActorKeepsOnlyItsSendsInTheirOrder() {
    var begun = new CompletableFuture<Done>();
    var open = new CountDownLatch(1);
    List<String> handled = new CopyOnWriteArrayList<>();
    try (var system = ActorSystem.create("blocked")) {
      ActorRef<Pay> actor =
          system.spawn((mailbox, _) -> {
            begun.complete(Done.DONE);
            open.await();
            mailbox.forEach(pay -> handled.add(pay.text));
          });
      begun.join();
      for (String name : Jobs.names(20)) {
        actor.send(new Pay(name));
        assertThrows(
            AskTimeoutException.class, () -> actor.ask(new Pay("late"), Duration.ofMillis(1)));
      }
      Await.until("the requests are gone", () -> actor.waiting() == 20);
      open.countDown();
    }
    assertEquals(Jobs.names(20), handled);
  }

  @Test
  @Tag("OV-1")
  void namesWhoseAskersHaveGoneDoNotWaitForTheStore() {
    var type =
        ActorType.of(
                "order",
                Pay.class,
                () ->
                    Actor.<Pay, Integer>stateful(
                        () -> 0,
                        (n, pay, ctx) -> {
                          ctx.reply(pay, n);
                          return n + 1;
                        }))
            .withState(Integer.class)
            .durable();
    try (var system = ActorSystem.create("outage", s -> s.withStore(store).withTypes(type))) {
      store.hold();
      for (int lane = 0; lane < store.lanes(); lane++) {
        int before = lane;
        system.actor(type, "first" + lane).send(new Pay(""));
        Await.until("a further call hangs", () -> store.waiting() > before);
      }
      for (String name : Jobs.names(1_000)) {
        var _ = system.actor(type, name).askAsync(new Pay(""), Duration.ofMillis(200));
      }
      system.actor(type, "n7").send(new Pay(""));
      Await.until("most have ended", () -> system.counters().live() <= 110);
      store.release();
      assertEquals(1, system.actor(type, "n7").ask(new Pay("")));
      assertEquals(0, system.actor(type, "n8").ask(new Pay("")));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("DU-16")
  void referenceDoesNotKeepTheStateOfItsEndedActor(boolean isLoop) throws InterruptedException {
    var type =
        ActorType.of(
                "document",
                Pay.class,
                () -> {
                  Pay state = watch(new Pay("state"));
                  return isLoop
                      ? (Actor<Pay>)
                          (mailbox, ctx) -> {
                            var _ = ctx.saved(Pay.class);
                            ctx.save(state);
                            mailbox.forEach(pay -> ctx.reply(pay, 1));
                          }
                      : Actor.<Pay, Pay>stateful(
                          () -> new Pay(""),
                          (_, pay, ctx) -> {
                            ctx.reply(pay, 1);
                            return state;
                          });
                })
            .withState(Pay.class)
            .durable();
    try (var system = ActorSystem.create("kept", s -> s.withStore(store))) {
      ActorRef<Pay> kept = system.actor(type, "d");
      assertEquals(1, kept.ask(new Pay("")));
      kept.stop();
      assertTrue(kept.awaitTermination(Duration.ofSeconds(30)));
      awaitCollected();
      assertEquals(1, kept.ask(new Pay("")));
    }
  }
}
