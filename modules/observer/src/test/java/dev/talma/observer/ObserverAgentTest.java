package dev.talma.observer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.observer.Reply.Crash;
import dev.talma.observer.Reply.Details;
import dev.talma.observer.Reply.Pulse;
import dev.talma.observer.Reply.Row;
import dev.talma.observer.Reply.Rows;
import dev.talma.observer.Reply.Step;
import dev.talma.observer.Reply.Trouble;
import dev.talma.observer.Reply.Trouble.Kind;
import dev.talma.store.MemoryStore;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests what an agent sees, on virtual time.
@Tag("gate")
class ObserverAgentTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration AGES = Duration.ofDays(1);

  record Text(String text) implements Request<Text, Integer> {}

  private static final ActorType<Text> COUNTER =
      ActorType.of(
              "counter",
              Text.class,
              () -> Actor.stateful(() -> 0, (length, text, _) -> length + text.text().length()))
          .withState(Integer.class)
          .durable();

  /// Replies after a second.
  private static final ActorType<Object> SLOW =
      ActorType.of(
          "slow",
          Object.class,
          () ->
              Actor.handler(() ->
                  (message, ctx) -> {
                    if (message instanceof Runnable reply) {
                      reply.run();
                      return;
                    }
                    ReplyTo<Integer> asker = ctx.deferReply((Wait) message);
                    var _ = ctx.schedule((Runnable) () -> asker.reply(1), SECOND);
                  }));

  record Wait() implements Request<Object, Integer> {}

  private final AtomicBoolean isStoreDown = new AtomicBoolean();

  private final TestSystem system =
      TestSystem.create(
          "shop",
          s -> s.withVirtualTime().toleratingCrashes().withSystem(y -> y.withStore(store())));

  private final ActorRef<Question> agent = system.spawn(Agent.OWN, Agent.create());

  /// {@return a store that other tools cannot read while it is down}
  private Store store() {
    Store store = new MemoryStore();
    return (Store)
        Proxy.newProxyInstance(
            Store.class.getClassLoader(),
            new Class<?>[] {Store.class},
            (_, method, arguments) -> {
              if (method.getName().equals("read") && isStoreDown.get()) {
                throw new StoreException("no connection", new IOException());
              }
              return method.invoke(store, arguments);
            });
  }

  @AfterEach
  void closeSystem() {
    system.close();
  }

  private <T extends Reply> T ask(Class<T> type, Request<Question, Reply> question) {
    return assertInstanceOf(type, agent.ask(question, AGES));
  }

  private Pulse pulse() {
    return ask(Pulse.class, new Question.Pulse(List.of()));
  }

  /// Starts an actor that waits at a gate while it handles each message.
  private ActorRef<Text> blocked(String name, Gate gate) {
    return system.spawn(name, Actor.<Text>handler(() -> (_, _) -> gate.pass()));
  }

  private static List<Kind> kinds(Pulse pulse) {
    return pulse.troubles().stream().map(Trouble::kind).toList();
  }

  @Test
  void actorThatIsLongInOneMessageIsTrouble() {
    Gate gate = system.gate("bank");
    ActorRef<Text> actor = blocked("payments", gate);
    actor.send(new Text("pay"));
    gate.awaitArrival();
    assertEquals(List.of(), kinds(pulse()));
    // the clock moves only while all actors are idle, so the snapshots get their own times
    ActorsSnapshot first = snapshotAt(Duration.ZERO, null);
    assertEquals(List.of(), troubles(snapshotAt(Duration.ofSeconds(4), first)));
    Trouble stuck = troubles(snapshotAt(Duration.ofSeconds(9), first)).getFirst();
    assertEquals(Kind.STUCK, stuck.kind());
    assertEquals("/payments has been in one message for at least 9 s", stuck.title());
    assertTrue(stuck.detail().startsWith("It handles ObserverAgentTest.Text, at "), stuck.detail());
    gate.open();
  }

  @Test
  void actorThatWaitsForStuckActorIsNoTroubleOfItsOwn() {
    Gate gate = system.gate("bank");
    ActorRef<Text> asked = blocked("asked", gate);
    ActorRef<Text> asker =
        system.spawn("asker", Actor.<Text>handler(() -> (text, _) -> asked.ask(text, AGES)));
    asker.send(new Text("pay"));
    gate.awaitArrival();
    ActorsSnapshot first = snapshotAt(Duration.ZERO, null);
    system.await(
        "the ask is visible",
        () ->
            snapshotAt(SECOND, first).busy().values().stream()
                .anyMatch(it -> it.awaits().isPresent()));
    List<Trouble> troubles = troubles(snapshotAt(Duration.ofSeconds(9), first));
    assertEquals(List.of("/asked"), troubles.stream().flatMap(t -> t.actors().stream()).toList());
    assertTrue(troubles.getFirst().detail().contains("1 actor waits for its reply"));
    gate.open();
  }

  @Test
  void growingMailboxIsTrouble() {
    Gate gate = system.gate("press");
    ActorRef<Text> actor = blocked("reports", gate);
    ActorsSnapshot first = snapshotAt(Duration.ZERO, null);
    for (int i = 0; i < 3_001; i++) {
      actor.send(new Text("sale"));
    }
    gate.awaitArrival();
    Trouble flooded = troubles(snapshotAt(SECOND, first)).getFirst();
    assertEquals("/reports has 3,000 waiting messages", flooded.title());
    assertEquals(
        "The mailbox grows by 3,000 messages per second. Most of them are ObserverAgentTest.Text.",
        flooded.detail());
    actor.kill();
    gate.open();
  }

  private ActorsSnapshot snapshotAt(Duration time, ActorsSnapshot before) {
    return ActorsSnapshot.at(
        new ActorTree(system).top(), time.toNanos(), before, ActorsSnapshot.MAX_COUNTED, _ -> {});
  }

  private List<Trouble> troubles(ActorsSnapshot snapshot) {
    return new SystemDiagnostics()
        .after(snapshot, new RecentFailures(), system, StepDiagnostics.of(system));
  }

  @Test
  void crashesShowCauseAndMessagesBefore() {
    ActorRef<Text> broken =
        system.spawn(
            "broken",
            Actor.<Text>handler(() ->
                (text, _) -> {
                  throw new IllegalStateException(text.text());
                }));
    ActorRef<Text> before =
        system.spawn("before", Actor.<Text>handler(() -> (text, _) -> broken.send(text)));
    Pulse _ = pulse(); // from now on, the agent listens
    before.send(new Text("on purpose"));
    // The agent's listeners are no actors of the program, so settle does not wait for them.
    system.await(
        "the agent has heard of the crash and its dead letter",
        () -> {
          Pulse heard = pulse();
          return !heard.crashed().isEmpty() && !heard.letters().isEmpty();
        });
    Pulse pulse = pulse();
    Crash crash = pulse.crashed().getFirst();
    assertEquals("/broken", crash.path());
    assertEquals("java.lang.IllegalStateException: on purpose", crash.cause());
    assertEquals(List.of(new Step("shop:/before", Text.class.getName())), crash.history());
    assertEquals("CRASHED", pulse.letters().getFirst().reason());
    assertEquals(1, pulse.deadLetters().get("CRASHED"));
  }

  @Test
  void crashBeforeFirstQuestionIsShownAndItsActorHasDetails() {
    agent.stop();
    system.awaitStopped(agent);
    Actor<Text> broken =
        Actor.handler(() ->
            (text, _) -> {
              throw new IllegalStateException(text.text());
            });
    system.spawn("broken", broken).send(new Text("early"));
    system.settle();
    ActorRef<Question> later = system.spawn(Agent.OWN, Agent.create());
    Pulse pulse = assertInstanceOf(Pulse.class, later.ask(new Question.Pulse(List.of()), AGES));
    assertEquals(
        List.of("java.lang.IllegalStateException: early"),
        pulse.crashed().stream().map(Crash::cause).toList());
    assertInstanceOf(Details.class, later.ask(new Question.Details("/broken"), AGES));
  }

  @Test
  void pulseHasRatesAndLatenciesOfEachType() {
    Pulse _ = pulse();
    ActorRef<Object> slow = system.actor(SLOW, "a");
    for (int i = 0; i < 10; i++) {
      var _ = slow.askAsync(new Wait(), AGES);
    }
    system.advance(Duration.ofSeconds(5));
    Rates.OfType load =
        pulse().loads().stream()
            .filter(it -> it.actorType().equals("slow"))
            .findAny()
            .orElseThrow();
    assertEquals(2, load.asks());
    assertEquals(2, load.handled());
    assertEquals(0, load.failed());
    assertEquals(1_100, load.median().orElseThrow(), 100);
  }

  @Test
  void treeIsReadInParts() {
    system.spawn(
        "parent",
        Actor.parent(ctx -> {
          for (int i = 0; i < 5; i++) {
            ctx.spawn("child-" + i, Actor.<Text>handler(() -> (_, _) -> {}));
          }
        }));
    system.settle();
    Rows top = ask(Rows.class, new Question.Children("/", 0, 10));
    assertEquals(List.of("/parent"), top.rows().stream().map(Row::path).toList());
    assertEquals(5, top.rows().getFirst().children());
    Rows part = ask(Rows.class, new Question.Children("/parent", 3, 10));
    assertEquals(
        List.of("/parent/child-3", "/parent/child-4"),
        part.rows().stream().map(Row::path).toList());
    assertEquals(5, part.total());
    Rows found = ask(Rows.class, new Question.Search("CHILD-", 2));
    assertEquals(2, found.rows().size());
    assertEquals(5, found.total());
    Reply _ = ask(Reply.Failed.class, new Question.Children("/nobody", 0, 10));
  }

  @Test
  void detailsShowMessageTimersAndWaitingMessages() {
    Gate gate = system.gate("gate");
    ActorRef<Text> actor =
        system.spawn(
            "actor",
            Actor.<Text>handler(() ->
                (text, ctx) -> {
                  ctx.timers().start("reminder", text, AGES);
                  gate.pass();
                }));
    actor.send(new Text("first"));
    actor.send(new Text("second"));
    gate.awaitArrival();
    Details details = ask(Details.class, new Question.Details("/actor"));
    assertEquals("Text[text=first]", details.message());
    assertEquals(Map.of(Text.class.getName(), 1), details.waiting());
    assertEquals("reminder", details.timers().getFirst().key());
    assertTrue(details.stack().stream().anyMatch(line -> line.contains("ObserverAgentTest")));
    gate.open();
  }

  @Test
  void detailsShowStoredStateAlsoOfActorThatDoesNotRun() {
    ActorRef<Text> counter = system.actor(COUNTER, "a/b");
    counter.send(new Text("four"));
    system.settle();
    Details running = ask(Details.class, new Question.Details(counter.path()));
    assertEquals(Optional.of("4"), running.stored().flatMap(stored -> stored.state()));
    assertEquals("counter", running.row().orElseThrow().code());
    counter.stop();
    system.awaitStopped(counter);
    Details ended = ask(Details.class, new Question.Details(counter.path()));
    assertEquals(Optional.empty(), ended.row());
    assertEquals(Optional.of("4"), ended.stored().orElseThrow().state());
  }

  /// A message whose text never comes.
  record Mute(CountDownLatch end) {
    @Override
    public String toString() {
      while (end.getCount() > 0) {
        LockSupport.park(); // ignores interrupts, like a lock
      }
      return "Mute";
    }
  }

  @Test
  void textThatBlocksDoesNotBlockAgent() {
    CountDownLatch end = new CountDownLatch(1);
    system
        .spawn("mute", Actor.<Mute>handler(() -> (mute, _) -> mute.end.await()))
        .send(new Mute(end));
    Await.untilPasses(() -> {
      Details details = ask(Details.class, new Question.Details("/mute"));
      assertEquals(Mute.class.getName() + " (its toString does not return)", details.message());
      assertTrue(details.stack().stream().anyMatch(line -> line.contains("ObserverAgentTest")));
    });
    end.countDown();
  }

  @Test
  void detailsSayThatStoreCannotBeRead() {
    ActorRef<Text> counter = system.actor(COUNTER, "a");
    counter.send(new Text("four"));
    system.settle();
    isStoreDown.set(true);
    Details details = ask(Details.class, new Question.Details(counter.path()));
    assertEquals("counter", details.row().orElseThrow().code());
    String failure = details.stored().orElseThrow().failure().orElseThrow();
    assertTrue(failure.contains("no connection"), failure);
  }

  @Test
  void agentSurvivesQuestionThatItCannotAnswer() {
    Reply _ = ask(Reply.Failed.class, new Question.Details("no path"));
    Reply _ = ask(Reply.Failed.class, new Question.Children("/", -1, 10));
    assertEquals(0, pulse().crashes());
  }

  @Test
  void agentDoesNotAnswerForLostNode() {
    Request<Question, Reply> question = new Question.Pulse(List.of());
    String lost = Agent.nameOn("lost-1", 7);
    assertInstanceOf(Reply.Failed.class, system.actor(Agent.TYPE, lost).ask(question, AGES));
    String own = Agent.nameOn("shop", 7);
    assertInstanceOf(Pulse.class, system.actor(Agent.TYPE, own).ask(question, AGES));
  }

  @Test
  void agentEndsIfNobodyAsks() {
    Pulse _ = pulse();
    system.advance(Duration.ofSeconds(29));
    Pulse _ = pulse();
    system.advance(Duration.ofSeconds(29));
    assertTrue(agent.isAlive());
    system.advance(SECOND);
    system.awaitStopped(agent);
    assertEquals(List.of(), system.snapshot().children());
  }

  record Watch(ActorRef<String> to) implements Subscribe<Watch, String> {}

  @Test
  @Tag("ST-17")
  void streamsAppearUnderTheWatchedType() {
    var _ = pulse();
    var feeds =
        ActorType.of(
            "feed",
            Watch.class,
            () ->
                Actor.handler(
                    () -> (watch, ctx) -> Subscribers.of(ctx, Watch.class).add(watch, "first")));
    system.probe(ActorStream.of(system, feeds, "news", Watch::new)).expect("first");
    system.advance(SECOND);
    List<Rates.OfType> loads = pulse().loads();
    assertEquals(
        List.of("feed 1"),
        loads.stream()
            .flatMap(
                it -> it.streams().stream().map(streams -> it.actorType() + " " + streams.open()))
            .toList());
    assertTrue(loads.stream().noneMatch(it -> it.actorType().startsWith("dev.talma.streams")));
    assertEquals(new Reply.Rows(List.of(), 0), agent.ask(new Question.Search("stream", 10)));
  }
}
