package dev.talma.observer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Restart;
import dev.talma.Selection;
import dev.talma.Stash;
import dev.talma.Supervision;
import dev.talma.observation.DeadLetter;
import dev.talma.observation.SystemEvent;
import dev.talma.observer.tables.ActorTables;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests, on virtual time, what an agent says about leaking, hot, hung and skipping actors.
@Tag("gate")
class OnCallAgentTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration AGES = Duration.ofDays(1);
  private static final Actor<String> IDLE = Actor.handler(() -> (_, _) -> {});

  private final TestSystem system =
      TestSystem.create("shop", s -> s.withVirtualTime().toleratingCrashes());
  private final ActorRef<Question> agent = system.spawn(Agent.OWN, Agent.create());
  private final Gate gate = system.gate("socket");
  private final Actor<String> hanging = Actor.handler(() -> (_, _) -> gate.pass());

  @AfterEach
  void close() {
    gate.open();
    system.close();
  }

  private Reply.Pulse pulse() {
    return assertInstanceOf(Reply.Pulse.class, agent.ask(new Question.Pulse(List.of()), AGES));
  }

  private ActorTables tablesAfter(Duration time) {
    system.advance(time);
    return pulse().tables().orElseThrow();
  }

  private ActorControl.Effects effects(ActorRef<?> actor) {
    Reply details = agent.ask(new Question.Details(actor.path()), AGES);
    return assertInstanceOf(Reply.Details.class, details).effects().orElseThrow();
  }

  static final class Connection implements Handler<String> {
    @Override
    public void init(Context<String> ctx) {
      ctx.timers().startAtFixedRate("ping", "ping", Duration.ofMillis(100));
    }

    @Override
    public void handle(String line, Context<String> ctx) {}
  }

  static final class Room implements Handler<String> {
    private final List<String> history;

    Room(List<String> history) {
      this.history = history;
    }

    @Override
    public void handle(String line, Context<String> ctx) {
      history.add(line);
    }
  }

  @Test
  @Tag("V-22")
  void typesCountTimersAndStashedMessagesAndNameTheirHandlers() {
    system.spawn(Actor.handler(Connection::new));
    system.spawn(Actor.handler(Connection::new));
    system.spawn(Actor.handler(() -> new Room(new ArrayList<>())));
    Actor<String> stashing =
        (mailbox, ctx) -> {
          Stash<String> stash = Stash.of(ctx, 10);
          mailbox.forEach(_ -> stash.stash());
        };
    ActorRef<String> upload =
        system.actor(ActorType.of("upload", String.class, () -> stashing), "a");
    assertEquals(Optional.empty(), tablesAfter(Duration.ZERO).types().getFirst().rate());
    List.of("one", "two", "three").forEach(upload::send);

    String here = OnCallAgentTest.class.getName();
    assertEquals(
        List.of(
            new ActorTables.OfType(
                here,
                3,
                Map.of(Connection.class.getName(), 2, Room.class.getName(), 1),
                Optional.of(20.0)),
            new ActorTables.OfType("upload", 1, Map.of(here, 1), Optional.of(3.0))),
        tablesAfter(SECOND).types());
    assertEquals(List.of(), pulse().loads(), "the load has neither timers nor stashed messages");
  }

  @Test
  @Tag("V-22")
  void loopWithABacklogHasARateBeforeItReportsItsMessages() {
    Actor<String> loop = (mailbox, ctx) -> hanging.run(mailbox, ctx);
    ActorRef<String> audit = system.spawn(loop);
    IntStream.range(0, 10).forEach(_ -> audit.send("line"));
    ActorTables _ = tablesAfter(Duration.ZERO);
    for (int i = 1; i <= 4; i++) {
      gate.letOnePass();
      gate.awaitPassed(i);
    }
    assertEquals(Optional.of(4.0), tablesAfter(SECOND).types().getFirst().rate());
  }

  @Test
  @Tag("V-22")
  void actorThatIsAlwaysInAMessageIsBusierThanOneWithManyMessages() {
    system.spawn("connection", Actor.handler(Connection::new));
    system.spawn("hot", hanging).send("find");
    system.spawn("idle", IDLE);
    assertEquals(Optional.empty(), tablesAfter(SECOND).busiest());
    ActorTables _ = tablesAfter(SECOND);
    Await.untilPasses(() ->
        assertEquals(
            List.of("/hot 0.0", "/connection 10.0"),
            tablesAfter(SECOND).busiest().orElseThrow().stream()
                .map(it -> it.path() + " " + it.rate())
                .toList()));
  }

  @Test
  @Tag("V-22")
  void largestActorsShowTheirGrowthAndListASharedCollectionOnce() {
    List<String> shared = new ArrayList<>(List.of("a", "b"));
    IntStream.range(0, 30)
        .forEach(i -> system.spawn("reader-" + i, Actor.handler(() -> new Room(shared))));
    ActorRef<String> room = system.spawn("room", Actor.handler(() -> new Room(new ArrayList<>())));
    room.send("first");
    ActorTables _ = tablesAfter(SECOND);
    IntStream.range(0, 5).forEach(_ -> room.send("more"));

    String handler = Room.class.getName();
    assertEquals(
        List.of(
            new ActorTables.Large("/room", handler, "history", 6, Optional.of(5.0), false),
            new ActorTables.Large("/reader-0", handler, "history", 2, Optional.of(0.0), true)),
        tablesAfter(SECOND).largest());
  }

  @Test
  @Tag("V-22")
  void lookKeepsOnlyTheActorsWithTheMostWork() {
    Actor<String> skipping = (mailbox, _) -> mailbox.receive(_ -> Selection.skip());
    IntStream.range(0, 1_500).forEach(_ -> system.spawn(skipping).send("one"));
    ActorRef<String> last = system.spawn("last", skipping);
    List.of("one", "two").forEach(last::send);
    system.settle();

    var snapshot =
        ActorsSnapshot.at(
            new ActorTree(system).top(), 0, null, ActorsSnapshot.MAX_COUNTED, _ -> {});
    assertEquals(ActorsSnapshot.MAX_KEPT, snapshot.busy().size());
    assertEquals(1_502, snapshot.waiting());
    assertEquals("/last", pulse().fullest().getFirst().path());
  }

  @Test
  void mailboxBeyondTheBudgetOfALookIsALowerBound() {
    ActorRef<String> audit = system.spawn("audit", hanging);
    IntStream.range(0, 12_000).forEach(_ -> audit.send("line"));
    system.settle();
    var snapshot = ActorsSnapshot.at(new ActorTree(system).top(), 0, null, 11_000, _ -> {});
    assertTrue(snapshot.isWaitingCut());
    assertEquals(
        "/audit has at least 11,000 waiting messages",
        new SystemDiagnostics()
            .after(snapshot, new RecentFailures(), system, StepDiagnostics.of(system))
            .getFirst()
            .title());
  }

  @Test
  void skippedMessagesAreNoOverloadAlsoWhileTheLoopHandlesAnother() {
    Actor<String> matcher =
        (mailbox, _) -> {
          while (true) {
            String _ =
                mailbox.receive(it -> it.equals("bid") ? Selection.take(it) : Selection.skip());
            gate.pass();
          }
        };
    ActorRef<String> actor = system.spawn("matcher", matcher);
    IntStream.range(0, 12_000).forEach(_ -> actor.send("heartbeat"));
    system.settle();
    Reply.Trouble idle = pulse().troubles().getFirst();
    assertEquals("/matcher has skipped 12,000 messages", idle.title());
    assertTrue(idle.detail().contains("OnCallAgentTest.java:"), idle.detail());

    actor.send("bid");
    system.advance(SECOND);
    assertEquals(
        List.of(idle.title()), pulse().troubles().stream().map(Reply.Trouble::title).toList());
  }

  @Test
  @Tag("V-9")
  void deadLettersNameTheirSendersAndAreGroupedByPath() {
    Reply.Pulse _ = pulse();
    ActorRef<String> gone = system.via("gone", Optional::empty); // a new reference for each letter
    Actor<String> room = Actor.handler(() -> (line, _) -> gone.send(line));
    try (var log = new LoggedErrors("dev.talma", Level.INFO)) {
      for (String name : List.of("r-1", "r-2")) {
        system.spawn(name, room).send("hello");
        system.settle();
      }
      assertEquals(
          "INFO Dead letter (NO_PROCESS): java.lang.String to shop:/gone, from shop:/r-1",
          log.lines("INFO Dead letter").getFirst());
    }
    assertEquals(
        List.of("/gone 2 [/r-2, /r-1]"),
        pulse().letters().stream()
            .map(it -> it.target() + " " + it.count() + " " + it.senders().orElseThrow())
            .toList());
  }

  @Test
  @Tag("V-9")
  void senderThatHasEndedSinceIsListedOnce() {
    ActorRef<String> gone = system.via("gone", Optional::empty);
    ActorRef<String> sender = system.spawn("room", IDLE);
    var failures = new RecentFailures();
    var letter =
        new SystemEvent.DeadLettered(
            new DeadLetter("hello", gone, Optional.of(sender), DeadLetter.Reason.NO_PROCESS));

    failures.deadLettered(letter, "shop");
    sender.stop();
    system.settle();
    failures.deadLettered(letter, "shop");

    assertEquals(Optional.of(List.of("/room")), failures.letters().getFirst().senders());
  }

  private static final Actor<String> BROKEN =
      Actor.handler(() ->
          (_, _) -> {
            throw new IllegalStateException("no user");
          });

  private List<String> titles() {
    return pulse().troubles().stream()
        .filter(it -> it.ended().isEmpty())
        .map(Reply.Trouble::title)
        .toList();
  }

  @Test
  void crashLoopStaysBesideItsBacklogAlsoDuringALongBackOff() {
    Restart policy = Restart.always().backoff(Backoff.between(SECOND, Duration.ofHours(1)));
    ActorRef<String> db = system.spawn("db", BROKEN.supervised(policy));
    IntStream.range(0, 12_000).forEach(_ -> db.send("row"));
    system.advanceThrough(Duration.ofSeconds(20));

    assertEquals(2, titles().size(), titles().toString());
    assertSays(titles().toString(), "/db has crashed at least", "waiting messages");
    for (int i = 0; i < 60; i++) { // the agent ends if nobody asks for 30 s
      system.advanceThrough(Duration.ofSeconds(20));
      Reply.Pulse _ = pulse();
    }

    Reply.Trouble backlog = pulse().troubles().getFirst();
    assertSays(backlog.detail(), "because the actor crashes", "no user");
    assertSays(backlog.advice(), "Fix the cause of its crashes");
  }

  @Test
  void crashesCountForEachTypeAndTwoOfThemAreNoProblem() {
    ActorType<String> sessions = ActorType.of("session", String.class, () -> BROKEN);
    system.actor(ActorType.of("bank", String.class, () -> BROKEN), "main").send("pay");
    List.of("a", "b").forEach(it -> system.actor(sessions, it).send("hi"));
    system.settle();
    assertEquals(List.of(), titles());

    IntStream.range(0, 18).forEach(i -> system.actor(sessions, "s" + i).send("hi"));
    system.advance(SECOND);

    assertEquals(
        List.of("Actors of the type session have crashed at least 20 times in the last minute"),
        titles());
    assertSays(pulse().troubles().getFirst().detail(), "no user");
  }

  @Test
  @Tag("V-24")
  void interruptIsOnlyForTheMessageThatThePageHasShown() {
    ActorRef<String> sms = system.spawn("sms", hanging.supervised(Supervision.resume()));
    List.of("first", "second", "third").forEach(sms::send);
    system.settle();
    var first =
        new Question.Interrupt("/sms", effects(sms).delivery().orElseThrow(), Optional.empty());

    assertEquals(
        Optional.of("/sms has left that code, and has kept its waiting messages. Dead letters: 1."),
        assertInstanceOf(Reply.Done.class, agent.ask(first, AGES)).effect());
    system.settle();
    assertInstanceOf(Reply.Failed.class, agent.ask(first, AGES));
    gate.open();
    system.settle();

    assertEquals(2, gate.passed());
    assertEquals(1, system.counters().crashes());
    assertEquals(Optional.empty(), effects(sms).delivery());
  }

  private ActorControl.Effects withTwoWaiting(ActorRef<String> actor) {
    List.of("current", "second", "third").forEach(actor::send);
    system.settle();
    return effects(actor);
  }

  private static void assertSays(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), text);
    }
  }

  @Test
  void effectsSayWhatIsLostAndWhetherTheActorComesBack() {
    var supervised = withTwoWaiting(system.spawn(hanging.supervised(Restart.always())));
    assertSays(supervised.interrupt(), "Waiting messages: 2.", "The actor comes back");
    assertSays(supervised.stop(), "Waiting messages: 2.", "It does not come back");
    assertSays(supervised.kill(), "would be lost: 2.", "It does not come back");

    var named =
        withTwoWaiting(system.actor(ActorType.of("mail", String.class, () -> hanging), "a"));
    assertSays(named.interrupt(), "would be lost: 2.", "comes back with its next message");
    assertSays(named.stop(), "Waiting messages: 2.", "without its state in memory");

    Actor<String> skipping = (mailbox, _) -> mailbox.receive(_ -> Selection.skip());
    assertSays(
        withTwoWaiting(system.spawn(skipping)).stop(),
        "Waiting messages: 3.",
        "the skipped ones are lost");

    var byCause =
        withTwoWaiting(
            system.spawn(hanging.supervised(Supervision.byCause(_ -> Supervision.stop()))));
    assertSays(byCause.interrupt(), "Waiting messages: 2.", "lost unless it restarts");

    ActorRef<String> stopping = system.spawn(hanging.supervised(Restart.always()));
    var _ = withTwoWaiting(stopping);
    stopping.stop();
    assertSays(effects(stopping).interrupt(), "would be lost: 2.", "no restart follows");
  }
}
