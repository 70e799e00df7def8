package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Backoff;
import dev.talma.ExitReason;
import dev.talma.Restart;
import dev.talma.SystemSettings;
import dev.talma.observation.ActorSnapshot;
import dev.talma.remote.EndListener;
import dev.talma.remote.Gateway;
import dev.talma.remote.RoutableEnvelope;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests signals that reach a local actor through a reference that could also lead to another node,
/// such as the reference to a named actor.
class ByRouteTest {
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final Duration SOON = Duration.ofSeconds(20);

  private final Gateway gateway =
      Gateway.open(
          "by-route", SystemSettings.defaults().withTimeSource(new VirtualTime()), Alone::new);
  private final BlockingQueue<Object> heard = new LinkedBlockingQueue<>();

  @AfterEach
  void close() {
    gateway.local().close();
  }

  private ActorRef<String> ref(String path, Consumer<RoutableEnvelope> carrier) {
    return gateway.<String>ref(path, new Carrier(carrier)).ref();
  }

  private ActorRef<String> routeTo(ActorRef<String> actor) {
    return ref(
        "/there",
        envelope -> assertTrue(envelope.passOn(actor), () -> "refused: " + envelope.kind()));
  }

  private Object next() throws InterruptedException {
    Object next = heard.poll(20, TimeUnit.SECONDS);
    return next == null ? "nothing" : next;
  }

  // --- stop

  private ActorRef<String> pausing() {
    Actor<String> crashing =
        (mailbox, _) -> {
          for (var msg : mailbox) {
            throw new IllegalStateException(msg);
          }
        };
    Restart restart = Restart.always().backoff(Backoff.fixed(LONG));
    ActorRef<String> actor = gateway.local().spawn(crashing.supervised(restart));
    actor.send("crash");
    long end = System.nanoTime() + SOON.toNanos();
    while (gateway.local().snapshot().children().stream()
        .noneMatch(each -> each.state() == ActorSnapshot.State.RESTARTING)) {
      assertTrue(System.nanoTime() - end < 0, "the actor does not wait for its restart");
      Thread.onSpinWait();
    }
    return actor;
  }

  @Test
  @Tag("C-15")
  void stopEndsWaitForRestart() throws Exception {
    ActorRef<String> actor = pausing();
    routeTo(actor).stop(ExitReason.shutdown("enough"));
    assertTrue(actor.awaitTermination(SOON));
    assertEquals(Optional.of(ExitReason.shutdown("enough")), actor.exitReason());
  }

  @Test
  @Tag("C-15")
  void stopThatWasHeldEndsWaitForRestart() throws Exception {
    ActorRef<String> actor = pausing();
    ref("/there", envelope -> assertTrue(gateway.deliver(actor, envelope))).stop();
    assertTrue(actor.awaitTermination(SOON));
  }

  // --- moves

  /// {@return a reference that stands for the next actor of the name, and records all messages and
  /// signals}
  private ActorRef<String> successor() {
    return ref(
        "/next",
        envelope ->
            heard.add(
                envelope.kind() == RoutableEnvelope.Kind.MESSAGE
                    ? envelope.message()
                    : envelope.kind()));
  }

  private ActorRef<String> waiting(CountDownLatch entered, CountDownLatch open) {
    return gateway
        .local()
        .spawn((mailbox, ctx) -> {
          for (var _ : mailbox) {
            entered.countDown();
            open.await();
          }
          ctx.save("state");
        });
  }

  private ActorRef<String> departed() throws Exception {
    CountDownLatch ended = new CountDownLatch(1);
    ActorRef<String> actor = waiting(new CountDownLatch(1), new CountDownLatch(0));
    Runnable _ = gateway.watch(actor, new Ended(ended));
    gateway.depart(actor, successor(), successor(), "moved", true, Duration.ZERO, _ -> {});
    assertTrue(ended.await(20, TimeUnit.SECONDS));
    return actor;
  }

  private record Ended(CountDownLatch latch) implements EndListener {
    @Override
    public void onEnded(ExitReason reason) {}

    @Override
    public void onMoved() {
      latch.countDown();
    }
  }

  @Test
  @Tag("C-19")
  void killDuringMoveReachesSuccessorAfterWaitingMessages() throws Exception {
    CountDownLatch entered = new CountDownLatch(1);
    CountDownLatch open = new CountDownLatch(1);
    CountDownLatch ended = new CountDownLatch(1);
    ActorRef<String> actor = waiting(entered, open);
    ActorRef<String> byName = routeTo(actor);
    actor.send("in hand");
    assertTrue(entered.await(20, TimeUnit.SECONDS));
    actor.send("waits");
    Runnable _ = gateway.watch(actor, new Ended(ended));
    gateway.depart(
        actor,
        successor(),
        successor(),
        "moved",
        true,
        Duration.ZERO,
        state -> {
          byName.kill(); // the actor has ended, but its name does not lead to the next actor yet
          heard.add(state);
        });
    open.countDown();
    assertEquals(Optional.of("state"), next());
    assertEquals("waits", next());
    assertEquals(RoutableEnvelope.Kind.KILL, next());
    assertTrue(ended.await(20, TimeUnit.SECONDS), "the end of the actor is not reported");
  }

  @Test
  @Tag("C-19")
  void killAfterMoveReachesSuccessor() throws Exception {
    ActorRef<String> actor = departed();
    routeTo(actor).kill();
    assertEquals(RoutableEnvelope.Kind.KILL, next());
    actor.kill();
    assertEquals(RoutableEnvelope.Kind.KILL, next());
  }

  @Test
  @Tag("C-19")
  void killBeforeMoveEndsActor() throws Exception {
    CountDownLatch entered = new CountDownLatch(1);
    ActorRef<String> actor = waiting(entered, new CountDownLatch(1));
    actor.send("in hand");
    assertTrue(entered.await(20, TimeUnit.SECONDS));
    gateway.depart(actor, successor(), successor(), "moved", true, Duration.ZERO, heard::add);
    routeTo(actor).kill();
    assertTrue(actor.awaitTermination(SOON));
    assertEquals(Optional.of(ExitReason.killed()), actor.exitReason());
    assertEquals(List.of(), List.copyOf(heard));
  }

  @Test
  @Tag("C-19")
  void linkToMovedActorGivesNormalExit() throws Exception {
    ActorRef<String> byName = routeTo(departed());
    ActorRef<String> linking =
        gateway
            .local()
            .spawn((mailbox, ctx) -> {
              ctx.trapExits(exit -> exit.reason().toString());
              ctx.link(byName);
              for (var msg : mailbox) {
                heard.add(msg);
              }
            });
    assertEquals(ExitReason.normal().toString(), next());
    assertTrue(linking.isAlive());
  }

  @Test
  @Tag("C-19")
  void remoteLinkToMovedActorGivesNormalExit() throws Exception {
    ActorRef<String> actor = departed();
    ActorRef<String> far = ref("/far", envelope -> heard.add(envelope.reason()));
    assertTrue(
        gateway.deliver(
            actor, gateway.signal(RoutableEnvelope.Kind.LINK, Optional.of(far), Optional.empty())));
    assertEquals(ExitReason.normal(), next());
  }
}
