package dev.talma.actors.cooperation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Cancellable;
import dev.talma.Context;
import dev.talma.NameTakenException;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.Member;
import dev.talma.cluster.MemberEvent;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests `Cluster.offer` and `Cluster.at`. Each test uses its own names in one cluster.
@Tag("gate")
@Tag("C-69")
class OfferTest {
  sealed interface Cache {}

  record Where() implements Cache, Request<Cache, String> {}

  record Crash() implements Cache {}

  record Unlisted() {}

  /// Sends to the offers of this name, and asks them.
  record Call(String name) implements Request<Call, List<String>> {}

  private static final List<ActorType<Call>> CALLERS =
      Variant.allTypes("caller", Call.class, _ -> {}, OfferTest::call);

  private static DevelopmentCluster cluster;
  private static Cluster near;
  private static Cluster far;

  private final AtomicInteger handled = new AtomicInteger();

  @BeforeAll
  static void start() {
    var store = new MemoryStore();
    cluster =
        DevelopmentCluster.start(
            2,
            settings ->
                settings
                    .withMessages(Cache.class)
                    .withTypes(CALLERS.toArray(ActorType<?>[]::new))
                    .withSystem(system -> system.withStore(store)));
    near = cluster.node(0);
    far = cluster.node(1);
  }

  @AfterAll
  static void close() {
    cluster.close();
  }

  private static void call(Call call, Context<Call> ctx) {
    var node = (Cluster) ctx.system();
    var all = node.members().stream().flatMap(it -> node.at(it, call.name, Cache.class).stream());
    List<String> replies = new ArrayList<>();
    for (ActorRef<Cache> cache : all.toList()) {
      cache.send(new Where());
      replies.add(cache.ask(new Where()));
    }
    ctx.save(ctx.saved(Integer.class).orElse(0) + 1);
    ctx.reply(call, replies);
  }

  private void handle(Cache message, Context<Cache> ctx) {
    handled.incrementAndGet();
    switch (message) {
      case Where where -> ctx.reply(where, ctx.system().name());
      case Crash _ -> throw new IllegalStateException("planned");
    }
  }

  private Actor<Cache> cache() {
    return Variant.HANDLER.actor(_ -> {}, this::handle);
  }

  private Actor<Cache> offering(Variant variant, String name) {
    return variant.actor(
        ctx -> ((Cluster) ctx.system()).offer(name, Cache.class, ctx.self()), this::handle);
  }

  private static Member member(Cluster node) {
    return node.members().stream().filter(it -> it.id().equals(node.id())).findAny().orElseThrow();
  }

  private static ActorRef<Cache> await(Cluster seeker, Member member, String name) {
    Await.until(name + " is offered", () -> seeker.at(member, name, Cache.class).isPresent());
    return seeker.at(member, name, Cache.class).orElseThrow();
  }

  private static void awaitNone(Member member, String name) {
    Await.until(name + " is not offered", () -> near.at(member, name, Cache.class).isEmpty());
  }

  @Test
  void eachKindOfActorReachesTheServiceOfEachNode() {
    var updates = new AtomicInteger();
    Cancellable listener = near.onMember(MemberEvent.Updated.class, _ -> updates.incrementAndGet());
    for (Cluster node : cluster.nodes()) {
      node.offer("each", Cache.class, node.spawn("each", cache()));
      assertTrue(node.at(member(node), "each", Cache.class).isPresent(), "at once on its own node");
    }
    var _ = await(far, member(near), "each");
    assertEquals("/each", await(near, member(far), "each").path());
    for (ActorType<Call> type : CALLERS) {
      assertEquals(List.of(near.name(), far.name()), near.actor(type, "x").ask(new Call("each")));
    }
    Await.until("all sends have arrived", () -> handled.get() == 4 * CALLERS.size());
    Await.until("the listener was told", () -> updates.get() > 0);
    listener.cancel();
  }

  @ParameterizedTest
  @EnumSource(names = {"HANDLER", "LOOP"})
  void offerSurvivesARestartAndEndsWithTheActor(Variant variant) {
    String name = "restart " + variant;
    Member member = member(far);
    ActorRef<Cache> actor = far.spawn(offering(variant, name));
    ActorRef<Cache> found = await(near, member, name);
    found.send(new Crash());
    assertEquals(far.name(), found.ask(new Where()));
    assertEquals(Optional.of(found), near.at(member, name, Cache.class));

    actor.stop();
    awaitNone(member, name);
    var _ = far.spawn(offering(variant, name));
    assertEquals(far.name(), await(near, member, name).ask(new Where()));
  }

  @Test
  @SuppressWarnings("unchecked") // a node with other code can send anything
  void onlyTheOfferedActorAndProtocolAreReachable() {
    far.offer("narrow", Where.class, far.spawn("hidden", cache()));
    Await.until("the offer", () -> near.at(member(far), "narrow", Where.class).isPresent());
    assertEquals(Optional.empty(), near.at(member(far), "narrow", Cache.class));
    assertEquals(Optional.empty(), near.at(member(far), "hidden", Where.class));
    assertEquals(Optional.empty(), near.at(member(near), "narrow", Where.class));

    ActorRef<?> narrow = near.at(member(far), "narrow", Where.class).orElseThrow();
    ((ActorRef<Cache>) narrow).send(new Crash());
    assertEquals(far.name(), ((ActorRef<Cache>) narrow).ask(new Where()));
    assertEquals(1, handled.get());
  }

  @Test
  void secondProtocolUnderOneNameIsRejectedAndKeepsTheFirstOffer() {
    ActorRef<Cache> actor = far.spawn(cache());
    far.offer("twice", Cache.class, actor);
    assertThrows(NameTakenException.class, () -> far.offer("twice", Where.class, actor));
    assertEquals(Optional.of(actor), far.at(member(far), "twice", Cache.class));
  }

  @Test
  void cancelEndsOnlyItsOwnOfferAndKeepsFoundReferences() {
    ActorRef<Cache> actor = far.spawn(cache());
    Cancellable first = far.offer("cancelled", Cache.class, actor);
    ActorRef<Cache> found = await(near, member(far), "cancelled");
    first.cancel();
    awaitNone(member(far), "cancelled");
    assertEquals(far.name(), found.ask(new Where()));

    far.offer("cancelled", Cache.class, actor);
    first.cancel();
    assertEquals(found, await(near, member(far), "cancelled"));
  }

  @Test
  void actorThatHasEndedTakesNoName() {
    ActorRef<Cache> actor = far.spawn(cache());
    actor.stop();
    actor.onExit().join();
    far.offer("ended", Cache.class, actor);
    assertEquals(Optional.empty(), far.at(member(far), "ended", Cache.class));
  }

  @Test
  void wrongOfferIsRejectedWithAdvice() {
    ActorRef<Cache> actor = far.spawn(cache());
    far.offer("taken", Cache.class, actor);
    ActorRef<Cache> remote = await(near, member(far), "taken");
    ActorRef<Call> named = near.actor(CALLERS.getFirst(), "x");

    assertThrows(
        NameTakenException.class, () -> far.offer("taken", Cache.class, far.spawn(cache())));
    assertRejected("that has spawned it", () -> near.offer("remote", Cache.class, remote));
    assertRejected("that has spawned it", () -> near.offer("remote", Cache.class, actor));
    assertRejected("actor(type, name)", () -> near.offer("named", Call.class, named));
    assertRejected("1 to 255", () -> far.offer("", Cache.class, actor));
    assertRejected("withMessages", () -> near.at(member(far), "taken", Unlisted.class));
    assertEquals(Optional.of(actor), far.at(member(far), "taken", Cache.class));
  }

  @Test
  void offerBeyondTheSizeOfAMembersStateChangesNothing() {
    ActorRef<Cache> actor = far.spawn(cache());
    List<Cancellable> offers = new ArrayList<>();
    assertRejected(
        "4 KiB",
        () -> {
          while (offers.size() < 1_000) {
            offers.add(far.offer("many-" + offers.size(), Cache.class, actor));
          }
        });
    assertEquals(Optional.empty(), far.at(member(far), "many-" + offers.size(), Cache.class));
    offers.forEach(Cancellable::cancel);
    far.offer("room again", Cache.class, actor);
    assertEquals(far.name(), await(near, member(far), "room again").ask(new Where()));
  }

  private static void assertRejected(String advice, Executable call) {
    var rejected = assertThrows(IllegalArgumentException.class, call);
    assertTrue(rejected.getMessage().contains(advice), rejected::getMessage);
  }

  @Test
  void clientFindsOffersButMakesNone() {
    far.offer("early", Cache.class, far.spawn(cache()));
    try (Cluster client = cluster.add(ClusterSettings::withClient)) {
      far.offer("late", Cache.class, far.spawn(cache()));
      assertEquals(far.name(), await(client, member(far), "early").ask(new Where()));
      assertEquals(far.name(), await(client, member(far), "late").ask(new Where()));
      ActorRef<Cache> own = client.spawn(cache());
      assertThrows(IllegalStateException.class, () -> client.offer("own", Cache.class, own));
      cluster.leave(client);
    }
  }

  @Test
  @Tag("long")
  void laterMemberFindsOffersAndItsOwnEndWithIt() {
    far.offer("before", Cache.class, far.spawn(cache()));
    for (boolean crashes : List.of(false, true)) {
      Cluster later = cluster.add();
      Member member = member(later);
      assertEquals(far.name(), await(later, member(far), "before").ask(new Where()));
      later.offer("later", Cache.class, later.spawn(cache()));
      ActorRef<Cache> found = await(near, member, "later");
      if (crashes) {
        cluster.crash(later);
        cluster.awaitMembers();
      } else {
        cluster.leave(later);
      }
      awaitNone(member, "later");
      assertThrows(AskException.class, () -> found.ask(new Where()));
    }
  }
}
