package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.ActorId;
import dev.talma.durable.Event;
import dev.talma.durable.Index;
import dev.talma.durable.Intervention;
import dev.talma.durable.Retries;
import dev.talma.durable.Store;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("setups")
@Tag("long")
class EraseTest extends DataTestBase {
  private static final String SECRET = "secret";

  sealed interface Person {
    record Add(String text) implements Person, Request<Person, String> {}

    record Read() implements Person, Request<Person, String> {}

    record Tell(String to, String text) implements Person, Request<Person, Done> {}

    record Letter(String text) implements Person {}

    record EraseSelf() implements Person, Request<Person, Done> {}
  }

  private final Gate gate = Gate.closed("letter", PATIENCE);
  private final List<String> letters = new CopyOnWriteArrayList<>();
  private volatile boolean refusesLetters = true;

  private final Index<String> start =
      Index.of("start", String.class, text -> Set.of(text.split(" ", 2)[0]));

  /// The actor with the name `loop` has the other style.
  private final ActorType<Person> people =
      ActorType.of(
              "person",
              Person.class,
              name -> name.equals("loop") ? loop() : Actor.stateful(() -> "", this::next))
          .withState(String.class)
          .durable()
          .withEvents(String.class)
          .withIndex(start)
          .withRequestComparison()
          .withRetries(new Retries(2, Backoff.between(Duration.ofHours(3), Duration.ofHours(3))));

  private Actor<Person> loop() {
    return (mailbox, ctx) -> {
      for (Person message : mailbox) {
        ctx.save(next(ctx.saved(String.class).orElse(""), message, ctx));
      }
    };
  }

  private String next(String state, Person message, Context<Person> ctx)
      throws InterruptedException {
    switch (message) {
      case Person.Add add -> {
        ctx.emit(add.text);
        ctx.remind("later", Duration.ofDays(10_000), new Person.Letter(add.text));
        ctx.reply(add, state + add.text);
        return state + add.text;
      }
      case Person.Letter(String text) when text.equals("block") -> gate.pass();
      case Person.Letter(String text) when text.startsWith("erase ") -> {
        letters.add("erased: " + ctx.system().erase(people, text.substring("erase ".length())));
      }
      case Person.Letter(String text) -> {
        if (refusesLetters) {
          throw new IllegalStateException(text);
        }
        letters.add(text);
        return state + text;
      }
      case Person.Tell tell -> {
        ctx.system().actor(people, tell.to).send(new Person.Letter(tell.text));
        ctx.reply(tell);
      }
      case Person.Read read -> ctx.reply(read, state);
      case Person.EraseSelf _ -> ctx.system().erase(people, ctx.self().name());
    }
    return state;
  }

  @BeforeEach
  void chooseTypes() {
    types = List.of(people);
  }

  private ActorRef<Person> person(String name) {
    return system().actor(people, name);
  }

  private String read(String name) {
    return person(name).ask(new Person.Read());
  }

  private static Intervention erasure(String name) {
    return Intervention.erase(new ActorId("person", name), "privacy");
  }

  private void parkLetter(String from, String to) {
    person(from).ask(new Person.Tell(to, "credit"));
    clock().jumpUntil(Duration.ofHours(1), () -> assertEquals(1, system().parkedWork().count()));
  }

  /// {@return the columns that have the secret}
  private List<String> traces() {
    return Stream.of(
            "state.body",
            "event.body",
            "entry.body",
            "index.key",
            "timer.message",
            "reply.reply",
            "reply.body",
            "message.message",
            "inbox.message",
            "failure.message",
            "failure.error")
        .filter(_ -> setup != Setup.MEMORY)
        .filter(place ->
            !sql("select 1 from talma_"
                    + place.replace(".", " where cast(")
                    + " as text) like '%secret%'")
                .isEmpty())
        .toList();
  }

  @Test
  @Tag("DA-23")
  void nothingStaysAndErasedIdIsRefused() {
    person("a").askOnce("first", new Person.Add(SECRET));
    person("b").askOnce("first", new Person.Add("kept"));
    person("a").ask(new Person.Tell("c", SECRET));
    person("b").ask(new Person.Tell("a", SECRET));
    clock().jumpUntil(Duration.ofHours(1), () -> assertEquals(2, system().parkedWork().count()));
    if (setup != Setup.MEMORY) {
      sql(
          "insert into talma_inbox (type, name, sent, message) values ('person', 'a', '2026-01-01T00:00:00.000000Z', '{\"type\":\"Letter\",\"text\":\"secret\"}')");
      assertContains("reply.body", traces());
    }

    assertTrue(erasure("a").withOverride().carryOut(system()));
    assertEquals(List.of(), traces());
    assertEquals(0, system().parkedWork().count());
    assertEquals(List.of(), system().find(people, start, SECRET, "", 9));
    assertFalse(system().erase(people, "a"));
    assertContains(
        "erased",
        assertThrows(
            AskException.class, () -> person("a").askOnce("first", new Person.Add(SECRET))));
    assertEquals("kept", person("b").askOnce("first", new Person.Add("kept")));
    assertEquals("new", person("a").askOnce("second", new Person.Add("new")));
    assertEquals(
        List.of(2L),
        system().events(people, String.class, "a", 0, 9).stream().map(Event::number).toList());
  }

  @Test
  @Tag("DA-23")
  void messagesInTheMemoryOfTheirSenderAreNotHandledLater() {
    person("b").ask(new Person.Tell("a", SECRET));
    person("b").ask(new Person.Tell("a", SECRET));
    Store store = system().settings().store().orElseThrow();
    Await.untilPasses(
        PATIENCE,
        () -> assertEquals(1, store.failures(List.of(new ActorId("person", "b"))).size()));
    assertTrue(system().erase(people, "a"));
    refusesLetters = false;
    person("b").ask(new Person.Tell("a", "later"));
    time.advance(Duration.ofHours(4));
    clock()
        .jumpUntil(
            Duration.ofSeconds(10),
            () -> assertEquals(0, store.lastMessage(new ActorId("person", "b"))));
    assertEquals(List.of("later"), letters);
    assertEquals("later", read("a"));
    assertEquals(List.of(), traces());
  }

  @Test
  @Tag("DA-23")
  void parkedMessageFromTheActorRejectsTheErasureUntilItIsRetried() {
    person("a").ask(new Person.Add("kept"));
    parkLetter("a", "b");
    String id = system().parkedWork().list(1).getFirst().id();

    var rejection = assertThrows(IllegalStateException.class, () -> system().erase(people, "a"));
    assertContains("person:a was not erased, because its stored message to person:b", rejection);
    assertContains(id, rejection);
    assertContains(id, erasure("a").attempt(system()));
    assertEquals("kept", read("a"));

    refusesLetters = false;
    assertTrue(system().parkedWork().retry(id));
    assertTrue(system().erase(people, "a"));
    assertEquals("credit", read("b"));
  }

  @Test
  @Tag("DA-23")
  void waitingMessageFromTheActorRejectsTheErasureAndStillArrives() {
    person("loop").ask(new Person.Tell("b", "credit"));
    Store store = system().settings().store().orElseThrow();
    var sender = new ActorId("person", "loop");
    Await.untilPasses(PATIENCE, () -> assertEquals(1, store.failures(List.of(sender)).size()));

    assertThrows(IllegalStateException.class, () -> store.erase(sender, time.now(), _ -> false));
    assertContains(
        "Wait until the receiver has handled it",
        assertThrows(IllegalStateException.class, () -> system().erase(people, "loop")));
    refusesLetters = false;
    clock().jumpUntil(Duration.ofHours(1), () -> assertEquals(List.of("credit"), letters));
    assertEquals("credit", read("b"));
  }

  @Test
  @Tag("DA-23")
  void erasureWaitsForMessagesThatAreOnTheirWay() {
    refusesLetters = false;
    for (String name : List.of("a", "c", "d", "loop")) {
      person(name).ask(new Person.Add(SECRET));
      person(name).ask(new Person.Tell("b", "+"));
      assertTrue(system().erase(people, name));
    }
    assertEquals("++++", read("b"));
  }

  @Test
  @Tag("DA-23")
  void receiverErasesTheSenderOfTheMessageThatItHandles() {
    for (String janitor : List.of("b", "loop")) {
      letters.clear();
      person("a").ask(new Person.Add(SECRET));
      person("a").send(new Person.Tell(janitor, "erase a"));
      Await.untilPasses(PATIENCE, () -> assertEquals(List.of("erased: true"), letters));
      assertEquals("", read("a"));
    }
    assertEquals(List.of(), traces());
  }

  @Test
  @Tag("DA-23")
  void parkedMessagesToTheActorAreErasedAlsoIfItHasSentThem() {
    parkLetter("a", "a");
    assertTrue(system().erase(people, "a"));
    parkLetter("b", "a");
    assertTrue(system().erase(people, "a"));
    assertEquals(0, system().parkedWork().count());
  }

  @Test
  @Tag("DA-23")
  void blockedActorLosesItsMailbox() {
    refusesLetters = false;
    for (String name : List.of("a", "b", "c", "loop")) {
      person(name).ask(new Person.Add(SECRET));
      person(name).send(new Person.Letter("block"));
      person(name).send(new Person.Letter(SECRET));
      gate.awaitArrival();
      assertTrue(system().erase(people, name));
      assertEquals("", read(name));
    }
    assertEquals(List.of(), traces());
  }

  @Test
  @Tag("DA-23")
  void busyActorNeverShowsItsFormerState() throws InterruptedException {
    for (String name : List.of("a", "b", "c", "loop")) {
      ActorRef<Person> busy = person(name);
      busy.ask(new Person.Add(SECRET));
      var isOver = new AtomicBoolean();
      Thread load =
          Thread.startVirtualThread(() -> {
            while (!isOver.get()) {
              boolean _ = busy.askAsync(new Person.Add(" ")).handle((_, _) -> true).join();
            }
          });
      try {
        assertTrue(system().erase(people, name));
        assertEquals("", busy.askOnce("read", new Person.Read()).strip());
      } finally {
        isOver.set(true);
      }
      assertTrue(load.join(PATIENCE));
    }
    assertEquals(List.of(), traces());
  }

  @Test
  @Tag("DA-23")
  void abandonedWorkflowIsErasedInTheMiddleOfItsStep() {
    WorkflowType<String, String> trips =
        WorkflowType.resilient(
            "trip",
            String.class,
            String.class,
            (city, flow) ->
                flow.step(
                    "book",
                    String.class,
                    _ -> {
                      gate.pass();
                      return city;
                    }));
    types = List.of(trips.actors());
    var trip = trips.on(system(), "a").start(SECRET);
    gate.awaitArrival();
    assertThrows(IllegalStateException.class, () -> system().erase(trips.actors(), "a"));
    trip.abandon();
    assertTrue(system().erase(trips.actors(), "a"));
    Await.untilPasses(PATIENCE, () -> assertEquals(0, gate.waiting()));
    assertEquals(WorkflowStatus.Phase.NOT_STARTED, trip.status().phase());
    assertEquals(List.of(), traces());
  }

  @Test
  @Tag("DA-23")
  void badCallsAreRefused() {
    assertThrows(IllegalArgumentException.class, () -> system().erase(people, ""));
    assertThrows(
        IllegalArgumentException.class,
        () -> system().erase(ActorType.of("plain", Order.class, Order::handler), "a"));
    assertContains(
        "cannot erase itself",
        assertThrows(AskException.class, () -> person("a").ask(new Person.EraseSelf())));
  }
}
