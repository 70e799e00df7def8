package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests two nodes during an upgrade: one node does not have all actor types of the other node.
class UpgradeTest {
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final BlockingQueue<String> NEWS = new LinkedBlockingQueue<>();

  sealed interface Talk {
    record Host() implements Talk, Request<Talk, String> {}

    record News(String what) implements Talk {}

    /// Makes the actor send a message to another actor.
    record Tell(ActorRef<Talk> whom, Talk what) implements Talk {}

    /// Makes the actor send a message back to the sender of this message. The actor runs on the
    /// older node, which does not know the actor type of the sender.
    record Hello() implements Talk {}

    record HostOf(ActorRef<Talk> whom) implements Talk, Request<Talk, String> {}

    record Watch(ActorRef<Talk> whom) implements Talk, Request<Talk, Boolean> {}

    record Keep(Optional<ActorRef<Talk>> ref) implements Talk {}

    record Kept() implements Talk, Request<Talk, Optional<ActorRef<Talk>>> {}
  }

  /// A protocol that the older node does not have.
  sealed interface Fresh {
    record Hint() implements Fresh {}
  }

  static final ActorType<Fresh> FRESH =
      ActorType.of("fresh", Fresh.class, () -> (mailbox, _) -> mailbox.forEach(_ -> {}))
          .withConstantInitialState();
  static final ActorType<Talk> OLD =
      ActorType.of("old", Talk.class, UpgradeTest::talk).withConstantInitialState();
  static final ActorType<Talk> NEW =
      ActorType.of("new", Talk.class, UpgradeTest::talk).withConstantInitialState();
  static final ActorType<Talk> BACK =
      ActorType.of("back", Talk.class, UpgradeTest::talk)
          .withConstantInitialState()
          .withRole("back");

  static Actor<Talk> talk() {
    return (mailbox, ctx) -> {
      Optional<ActorRef<Talk>> kept = Optional.empty();
      for (var msg : mailbox) {
        switch (msg) {
          case Talk.Host it -> ctx.reply(it, ctx.system().name());
          case Talk.News(String what) -> NEWS.add(what);
          case Talk.Tell(var whom, var what) -> whom.send(what);
          case Talk.Hello() -> {
            @SuppressWarnings("unchecked") // all actors of this test have the same protocol
            ActorRef<Talk> sender = (ActorRef<Talk>) ctx.sender().orElseThrow();
            sender.send(new Talk.News("hello from " + ctx.system().name()));
          }
          case Talk.HostOf it -> {
            try {
              ctx.reply(it, it.whom().ask(new Talk.Host(), LONG));
            } catch (RequestFailedException e) {
              ctx.reply(it, String.valueOf(e.getMessage()));
            }
          }
          case Talk.Watch it -> {
            ctx.monitor(it.whom(), down -> new Talk.News(down.reason().getClass().getSimpleName()));
            ctx.reply(it, true);
          }
          case Talk.Keep(var ref) -> kept = ref;
          case Talk.Kept it -> ctx.reply(it, kept);
        }
      }
    };
  }

  private static Cluster upgraded;
  private static Cluster older;
  private static int count;

  @BeforeAll
  static void begin() throws InterruptedException {
    upgraded =
        Cluster.join(s ->
            s.withTiming(Timing.local())
                .withNode("upgraded")
                .withRoles("back")
                .withTypes(OLD, NEW, BACK, FRESH));
    older =
        Cluster.join(s ->
            s.withTiming(Timing.local())
                .withNode("older")
                .withSeeds(upgraded.address().toString())
                .withTypes(OLD));
    assertTrue(upgraded.awaitMembers(2, LONG));
    assertTrue(older.awaitMembers(2, LONG));
  }

  @AfterAll
  static void end() {
    older.close();
    upgraded.close();
  }

  /// {@return a reference to an actor on the given node} The upgraded node creates the reference.
  private static synchronized <M> ActorRef<M> on(Cluster node, ActorType<M> type) {
    while (true) {
      String name = "n" + count++;
      if (upgraded.owner(type, name).orElseThrow().id().equals(node.id())) {
        return upgraded.actor(type, name);
      }
    }
  }

  private static String next() throws InterruptedException {
    String next = NEWS.poll(20, TimeUnit.SECONDS);
    return next == null ? "nothing" : next;
  }

  @Test
  @Tag("C-29")
  void messageFromActorOfUnknownTypeArrivesAndCanBeAnswered() throws Exception {
    ActorRef<Talk> there = on(older, OLD);
    on(upgraded, NEW).send(new Talk.Tell(there, new Talk.News("heard")));
    assertEquals("heard", next());
    on(upgraded, NEW).send(new Talk.Tell(there, new Talk.Hello()));
    assertEquals("hello from older", next());
    on(upgraded, BACK).send(new Talk.Tell(there, new Talk.Hello()));
    assertEquals("hello from older", next());
  }

  @Test
  @Tag("C-10")
  void referenceToActorOfUnknownTypeWorks() throws Exception {
    ActorRef<Talk> there = on(older, OLD);
    for (ActorType<Talk> type : List.of(NEW, BACK)) {
      ActorRef<Talk> ref = on(upgraded, type);
      assertEquals("upgraded", there.ask(new Talk.HostOf(ref), LONG));
      there.send(new Talk.Keep(Optional.of(ref)));
      assertEquals(Optional.of(ref), there.ask(new Talk.Kept(), LONG));
      assertTrue(there.ask(new Talk.Watch(ref), LONG));
      assertEquals("upgraded", ref.ask(new Talk.Host(), LONG));
      ref.stop(ExitReason.shutdown("now"));
      assertEquals("Shutdown", next());
    }
  }

  @Test
  @Tag("C-29")
  void nodeWithoutActorTypeOwnsNoneOfItsNames() {
    for (int i = 0; i < 20; i++) {
      assertEquals("upgraded", upgraded.actor(NEW, "any-" + i).ask(new Talk.Host(), LONG));
      assertEquals(upgraded.id(), older.owner(FRESH, "any-" + i).orElseThrow().id());
    }
  }

  @Test
  @Tag("C-29")
  void askIsRefusedWhenNodeWithRoleLacksActorType() throws Exception {
    try (var front =
            Cluster.join(s -> s.withTiming(Timing.local()).withNode("front").withTypes(OLD, BACK));
        var behind =
            Cluster.join(s ->
                s.withTiming(Timing.local())
                    .withNode("behind")
                    .withRoles("back")
                    .withSeeds(front.address().toString())
                    .withTypes(OLD))) {
      assertTrue(front.awaitMembers(2, LONG));
      assertTrue(behind.awaitMembers(2, LONG));
      ActorRef<Talk> homeless = front.actor(BACK, "any");
      var thrown =
          assertThrows(
              ClusterUnavailableException.class, () -> homeless.ask(new Talk.Host(), LONG));
      assertTrue(
          thrown.getMessage().contains("the role back, which back/any needs"), thrown::getMessage);
    }
  }
}
