package dev.talma.actors.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.AskException;
import dev.talma.ExitReason;
import dev.talma.NoProcessException;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Contract;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.News;
import dev.talma.actors.contract.SystemContract;
import dev.talma.actors.contract.Whisper;
import dev.talma.observation.DeadLetter;
import dev.talma.observation.DeadLetter.Reason;
import dev.talma.observation.SystemEvent;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.SystemMessages;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests references from `ActorSystem.via`, which look up their actor at each use.
@BothStyles
class ViaTest extends SystemContract {
  private final AtomicReference<Optional<ActorRef<Cue>>> registry =
      new AtomicReference<>(Optional.empty());
  private ActorRef<Cue> via;

  @BeforeEach
  void makeTheReference() {
    via = system.via("the service", registry::get);
  }

  private ActorRef<Cue> register(String name) {
    ActorRef<Cue> ref = startHeeding(name);
    registry.set(Optional.of(ref));
    return ref;
  }

  private static Cue.Question who() {
    return Cue.question((question, ctx) -> ctx.reply(question, ctx.self().name()));
  }

  @Test
  @Tag("Z-1")
  void longChainOfViaReferencesWorksAndCircleIsRefused() {
    ActorRef<Cue> actor = start("actor");
    ActorRef<Cue> last = actor;
    for (int i = 0; i < 50_000; i++) {
      ActorRef<Cue> next = last;
      last = system.via("step", () -> Optional.of(next));
    }
    assertEquals("here", last.ask(Cue.echo("here")));
    AtomicReference<ActorRef<Cue>> self = new AtomicReference<>();
    self.set(system.via("circle", () -> Optional.of(self.get())));
    Contract.assertSays(
        assertThrows(IllegalStateException.class, () -> self.get().send(Cue.note("lost"))),
        "circle",
        "lead back to it");
  }

  @Test
  @Tag("Z-1")
  void viaReferenceLooksUpItsActorAtEachUse() {
    for (String name : List.of("first", "second")) {
      ActorRef<Cue> ref = register(name);
      assertEquals(name, via.ask(who()));
      assertEquals(name, via.ask(who(), AGES));
      assertEquals(name, value(via.askAsync(who())));
      assertEquals(name, value(via.askAsync(who(), AGES)));
      Whisper.Question whisper =
          Whisper.question(
              (question, ctx) -> BehaviourContext.of(ctx).replySystem(question, ctx.self().name()));
      assertEquals(name, SystemMessages.ask(via, whisper, AGES));
      assertEquals(name, value(SystemMessages.askAsync(via, whisper, AGES)));
      via.send(Cue.note("sent"));
      SystemMessages.send(via, Whisper.act(ctx -> journal.add(ctx.self().name() + ": whispered")));
      settled(ref);
      assertEquals(List.of(name + ": sent", name + ": whispered"), journal.of(name + ":"));
      assertEquals(name, via.name());
      assertEquals("/" + name, via.path());
      assertEquals(0, via.waiting());
      assertTrue(via.isAlive());
    }
    assertEquals("contract:via the service", via.toString());
  }

  @Test
  @Tag("Z-1")
  void stopAndKillReachActorThatLookupFinds() throws Exception {
    ActorRef<Cue> first = register("first");
    assertFalse(via.awaitTermination(Duration.ZERO));
    via.stop(ExitReason.shutdown("enough"));
    awaitEnd(first);
    assertTrue(via.awaitTermination(Duration.ZERO));
    ActorRef<Cue> second = register("second");
    via.kill();
    awaitEnd(second);
    assertFalse(via.isAlive());
  }

  @Test
  @Tag("Z-1")
  void askOfActorToItselfThroughViaReferenceIsRefused() {
    ActorRef<Cue> actor = register("actor");
    AskException refused =
        in(actor, _ -> assertThrows(AskException.class, () -> via.ask(who(), AGES)));
    assertSays(refused, "contract:/actor");
  }

  // --- lookups without a result

  @Test
  @Tag("Z-2")
  void viaReferenceBehavesLikeEndedActorWhenLookupFindsNone() throws Exception {
    ActorRef<Cue> sender = start("sender");
    assertFalse(via.isAlive());
    assertTrue(via.awaitTermination(Duration.ZERO));
    assertEquals(0, via.waiting());
    assertEquals("the service", via.name());
    assertEquals("/the service", via.path());
    via.stop();
    via.kill();
    Cue note = Cue.note("lost");
    tell(sender, _ -> via.send(note));
    DeadLetter letter = system.deadLetters().expect(note, Reason.NO_PROCESS);
    assertEquals(Optional.of(sender), letter.sender());
    assertEquals("/the service", letter.target().path());
    assertFalse(letter.target().isAlive());
    Whisper whisper = Whisper.note(journal, "lost");
    SystemMessages.send(via, whisper);
    system.deadLetters().expect(whisper, Reason.NO_PROCESS);
  }

  @Test
  @Tag("Z-2")
  void asksFailAtOnceWhenLookupFindsNoActor() {
    assertSays(assertThrows(NoProcessException.class, () -> via.ask(who(), AGES)), "the service");
    failure(NoProcessException.class, via.askAsync(who(), AGES));
    Whisper.Question whisper = Whisper.echo("x");
    assertThrows(NoProcessException.class, () -> SystemMessages.ask(via, whisper, AGES));
    failure(NoProcessException.class, SystemMessages.askAsync(via, whisper, AGES));
    assertEquals(4, deadLetters(Reason.NO_PROCESS).size());
  }

  @Test
  @Tag("Z-2")
  void monitorAndLinkGiveNoProcessWhenLookupFindsNoActor() {
    ActorRef<Cue> actor = start("actor");
    tell(actor, ctx -> ctx.monitor(via, News::note));
    journal.awaitLine("actor: down the service no process");
    var notice = witness(actor);
    tell(actor, ctx -> ctx.link(via));
    assertEquals("down actor no process", News.of(value(notice)));
  }

  @Test
  @Tag("Z-2")
  void lookupThatFindsNoActorStartsNoActor() {
    long started = system.counters().started();
    long live = system.counters().live();
    via.send(Cue.note("lost"));
    deadLetters(Reason.NO_PROCESS);
    assertEquals(started, system.counters().started());
    assertEquals(live, system.counters().live());
    assertEquals(List.of(), system.snapshot().children());
    assertEquals(Optional.empty(), system.find("/the service"));
  }

  // --- links and monitors, which stay with the actor that the lookup found first

  @Test
  @Tag("Z-3")
  void monitorStaysWithActorThatLookupFound() {
    ActorRef<Cue> first = register("first");
    ActorRef<Cue> watcher = start("watcher");
    assertSame(first, in(watcher, ctx -> BehaviourContext.of(ctx).resolve(via)));
    tell(watcher, ctx -> ctx.monitor(via, News::note));
    ActorRef<Cue> second = register("second");
    second.stop();
    awaitEnd(second);
    settled(watcher);
    assertEquals(List.of(), journal.of("watcher:"));
    first.stop();
    journal.awaitLine("watcher: down first shutdown");
  }

  @Test
  @Tag("Z-3")
  void linkStaysWithFoundActorAndUnlinkLooksUpAgain() {
    ActorRef<Cue> first = register("first");
    ActorRef<Cue> linked = start("linked");
    tell(linked, ctx -> ctx.link(via));
    ActorRef<Cue> second = register("second");
    tell(linked, ctx -> ctx.link(via));
    tell(linked, ctx -> ctx.unlink(via));
    second.stop();
    awaitEnd(second);
    settled(linked);
    var notice = witness(linked);
    first.stop(ExitReason.shutdown("first"));
    assertEquals("down linked shutdown first", News.of(value(notice)));
  }

  @Test
  @Tag("Z-3")
  void subscriptionStaysWithActorThatLookupFound() {
    CompletableFuture<SystemEvent> seen = new CompletableFuture<>();
    ActorRef<SystemEvent> subscriber =
        system.spawn("subscriber", style.<SystemEvent>of((event, _) -> seen.complete(event)));
    AtomicReference<Optional<ActorRef<SystemEvent>>> found =
        new AtomicReference<>(Optional.of(subscriber));
    ActorRef<SystemEvent> listening = system.via("listening", found::get);
    system.subscribe(SystemEvent.Started.class, listening);
    found.set(Optional.empty());
    system.subscribe(
        SystemEvent.Started.class, listening); // the lookup finds no actor, so this has no effect
    ActorRef<Cue> started = start("started");
    assertEquals(new SystemEvent.Started(started), value(seen));
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("Z-3")
  void routerKeepsTheActorThatItHasFoundUntilThatActorEnds() {
    ActorRef<Cue> first = register("first");
    ActorRef<Cue> router = system.spawn("router", Router.group(List.of(via), Routing.roundRobin()));
    assertEquals("first", router.ask(who(), AGES));
    register("second");
    assertEquals("first", router.ask(who(), AGES));
    first.stop();
    awaitEnd(first);
    assertEquals("second", router.ask(who(), AGES));
  }

  // --- forwarding and senders

  @Test
  @Tag("Z-1")
  void messageCanBeForwardedToViaReference() {
    ActorRef<Cue> middle = start("middle");
    register("receiver");
    Cue.Question passOn = Cue.question((_, ctx) -> ctx.forward(who(), via));
    assertEquals("receiver", middle.ask(passOn, AGES));
    registry.set(Optional.empty());
    assertThrows(NoProcessException.class, () -> middle.ask(passOn, AGES));
  }

  @Test
  @Tag("Z-1")
  void viaReferenceCanLeadToAnotherViaReference() {
    ActorRef<Cue> outer = system.via("outer", () -> Optional.of(via));
    ActorRef<Cue> watcher = start("watcher");
    assertFalse(outer.isAlive());
    assertSays(assertThrows(NoProcessException.class, () -> outer.ask(who(), AGES)), "the service");
    ActorRef<Cue> first = register("first");
    assertEquals("first", outer.ask(who(), AGES));
    assertEquals("first", outer.name());
    assertTrue(outer.isAlive());
    assertSame(first, in(watcher, ctx -> BehaviourContext.of(ctx).resolve(outer)));
  }

  // --- mistakes

  @Test
  @Tag("Z-4")
  void exceptionInLookupReachesCallerAndNothingIsSent() {
    ActorRef<Cue> broken =
        system.via(
            "broken",
            () -> {
              throw new IllegalStateException("the registry is closed");
            });
    ActorRef<Cue> actor = start("actor");
    Cue note = Cue.note("x");
    List<Consumer<ActorRef<Cue>>> uses =
        List.of(
            ref -> ref.send(note),
            ref -> ref.trySend(note),
            ref -> ref.ask(who()),
            ref -> ref.askAsync(who()),
            ref -> SystemMessages.send(ref, Whisper.echo("x")),
            ref -> SystemMessages.ask(ref, Whisper.echo("x"), AGES),
            ref -> SystemMessages.askAsync(ref, Whisper.echo("x"), AGES),
            ActorRef::stop,
            ActorRef::kill,
            ActorRef::isAlive,
            ActorRef::waiting,
            ActorRef::name,
            ActorRef::path,
            ref -> tell(actor, ctx -> ctx.monitor(ref, News::note)),
            ref -> tell(actor, ctx -> ctx.link(ref)),
            ref -> tell(actor, ctx -> ctx.unlink(ref)),
            ref -> tell(actor, ctx -> ctx.forward(note, ref)));
    for (Consumer<ActorRef<Cue>> use : uses) {
      assertSays(
          assertThrows(IllegalStateException.class, () -> use.accept(broken)),
          "the registry is closed");
    }
    ActorRef<SystemEvent> listening =
        system.via(
            "broken",
            () -> {
              throw new IllegalStateException("the registry is closed");
            });
    assertThrows(IllegalStateException.class, () -> system.subscribe(SystemEvent.class, listening));
    String answer =
        actor.ask(
            Cue.question((question, ctx) -> {
              assertThrows(IllegalStateException.class, () -> ctx.forward(who(), broken));
              ctx.reply(question, "instead");
            }),
            AGES);
    assertEquals("instead", answer);
    assertEquals("contract:via broken", broken.toString());
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @SuppressWarnings("NullAway") // the mistake
  @Tag("Z-4")
  void lookupThatReturnsNullIsNamedInException() {
    ActorRef<Cue> broken = system.via("broken", () -> null);
    assertSays(
        assertThrows(NullPointerException.class, () -> broken.send(Cue.note("x"))),
        "the lookup of contract:via broken");
    assertThrows(NullPointerException.class, broken::isAlive);
  }
}
