package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.AskTimeoutException;
import dev.talma.cluster.NodeId;
import dev.talma.durable.ActorId;
import dev.talma.durable.Attachments;
import dev.talma.durable.Change;
import dev.talma.durable.Event;
import dev.talma.durable.EventChange;
import dev.talma.durable.Remarks;
import dev.talma.durable.Store;
import dev.talma.observation.Problem;
import dev.talma.store.Projection;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("setups")
class EventsTest extends DataTestBase {
  private volatile String failsAt = "";
  private volatile Thread applier;

  @BeforeEach
  void createTable() {
    sql("create table seen (line text)");
  }

  private List<String> events(String name) {
    return system().events(type(), Order.Changed.class, name, 0, 100).stream()
        .map(EventsTest::line)
        .toList();
  }

  private static String line(Event<Order.Changed> event) {
    return event.name() + event.number() + " " + event.value().status();
  }

  private Projection lines(String name) {
    return Projection.sql(
        name,
        Order.TYPE,
        Order.Changed.class,
        source,
        (event, connection) -> {
          applier = Thread.currentThread();
          sql(connection, "insert into seen values (?)", line(event));
          if (event.value().status().equals(failsAt)) {
            throw new IllegalStateException("no " + failsAt);
          }
        });
  }

  private List<String> seen() {
    return sql("select line from seen order by line");
  }

  @Test
  @Tag("DA-8")
  void eventsAreStoredWithTheirStateAndNumbersAreNeverUsedAgain() {
    change("a", "open", "paid");
    assertThrows(AskException.class, () -> order("a").ask(new Order.Crash()));
    change("a", "sent");
    assertEquals(List.of("a1 open", "a2 paid", "a3 sent"), events("a"));
    assertEquals(
        List.of(new Event<>("a", 2, time.now(), new Order.Changed("paid"))),
        system().events(type(), Order.Changed.class, "a", 1, 1));
    change("b", "open");
    order("a").ask(new Order.Erase());
    assertEquals(List.of(), events("a"));
    crash();
    change("a", "again");
    assertEquals(List.of("a4 again"), events("a"));
    assertEquals(List.of("b1 open"), events("b"));
    assertThrows(
        IllegalArgumentException.class, () -> system().events(type(), String.class, "a", 0, 1));
  }

  @Test
  @Tag("DA-9")
  void projectionAppliesEachEventOnceThroughCrashes() {
    change("a", "open");
    order("a").ask(new Order.Erase());
    change("b", "open");
    crash();
    Projection lines = lines("lines");
    types = List.of(Order.TYPE, lines.actors());
    change("a", "paid", "sent");
    lines.awaitCurrent(system(), PATIENCE);
    assertEquals(List.of("a2 paid", "a3 sent", "b1 open"), seen());
    change("b", "paid");
    if (cluster == null) {
      crash();
    } else {
      NodeId owner = cluster.node(0).owner(lines.actors(), "driver").orElseThrow().id();
      cluster.crash(
          cluster.nodes().stream()
              .filter(node -> node.id().equals(owner))
              .findFirst()
              .orElseThrow());
      cluster.awaitMembers();
    }
    change("b", "sent");
    Await.untilPasses(
        PATIENCE,
        () -> assertEquals(List.of("a2 paid", "a3 sent", "b1 open", "b2 paid", "b3 sent"), seen()));
  }

  @Test
  @Tag("DA-9")
  void killedProjectionEndsItsThreadAndNextOneGoesOn() throws InterruptedException {
    Projection lines = lines("lines");
    types = List.of(Order.TYPE, lines.actors());
    change("a", "open");
    lines.awaitCurrent(system(), PATIENCE);
    Thread first = applier;
    ActorRef<?> driver = system().actor(lines.actors(), "driver");
    driver.kill();
    assertTrue(first.join(PATIENCE), "the killed projection still runs");
    // The clock stands still, so only a message starts the next driver. A killed actor drops its
    // messages.
    assertTrue(driver.awaitTermination(PATIENCE));
    change("a", "paid");
    lines.awaitCurrent(system(), PATIENCE);
    assertEquals(List.of("a1 open", "a2 paid"), seen());
  }

  @Test
  @Tag("DA-10")
  @Tag("long")
  void failingEventStopsOnlyItsProjectionUntilItIsSkipped() {
    failsAt = "bad";
    Projection lines = lines("lines");
    Projection notes =
        Projection.sending(
            "notes",
            Order.TYPE,
            Order.Changed.class,
            (event, ctx) -> ctx.system().actor(type(), "log").send(new Order.Note(line(event))));
    types = List.of(Order.TYPE, lines.actors(), notes.actors());
    change("a", "open", "bad", "sent");
    notes.awaitCurrent(system(), PATIENCE);
    awaitNotes("log", "a1 open", "a2 bad", "a3 sent");
    Await.untilPasses(
        PATIENCE,
        () -> assertContains("at the event 2 of order:a", lines.status(system()).failure()));
    assertEquals(List.of("a1 open"), seen());
    assertEquals(2, lines.status(system()).behind());
    assertContains(
        "no bad",
        assertThrows(AskTimeoutException.class, () -> lines.awaitCurrent(system(), Duration.ZERO)));
    Await.untilPasses(PATIENCE, () -> assertContains("lagging_projection", problems()));

    long position = lines.status(system()).failure().orElseThrow().position().orElseThrow();
    assertFalse(lines.skip(system(), position + 1));
    assertTrue(lines.skip(system(), position));
    lines.awaitCurrent(system(), PATIENCE);
    assertEquals(List.of("a1 open", "a3 sent"), seen());
    assertFalse(lines.skip(system(), position));
    Await.untilPasses(PATIENCE, () -> assertEquals(List.of(), problems()));
  }

  private List<Problem> problems() {
    return problems(Problem.Kind.LAGGING_PROJECTION);
  }

  @Test
  @Tag("DA-11")
  void sendingProjectionRepeatsNoMessageAfterItsFailure() {
    failsAt = "bad";
    Projection notes =
        Projection.sending(
            "notes",
            Order.TYPE,
            Order.Changed.class,
            (event, ctx) -> {
              ctx.system().actor(type(), "log").send(new Order.Note(line(event)));
              assertNotEquals(failsAt, event.value().status());
            });
    change("a", "open", "bad", "sent");
    crash();
    types = List.of(Order.TYPE, notes.actors());
    ActorSystem _ = system();
    clock()
        .advanceUntil(
            Duration.ofSeconds(1),
            () -> assertEquals(List.of("a1 open"), order("log").ask(new Order.Read()).notes()));
    crash();
    failsAt = "";
    notes.awaitCurrent(system(), PATIENCE);
    awaitNotes("log", "a1 open", "a2 bad", "a3 sent");
  }

  @Test
  @Tag("DA-12")
  @Tag("long")
  void retentionPassesNoRegisteredProjection() {
    failsAt = "bad";
    Projection lines = lines("lines");
    ActorType<Order> limited = Order.TYPE.withEventRetention(Duration.ofDays(1));
    types = List.of(limited, lines.actors());
    change("a", "open", "bad", "sent");
    Await.untilPasses(PATIENCE, () -> assertEquals(List.of("a1 open"), seen()));
    time.advance(Duration.ofDays(1));
    clock()
        .jumpUntil(
            Duration.ofMinutes(2), () -> assertEquals(List.of("a2 bad", "a3 sent"), events("a")));
    crash();
    types = List.of(limited);
    clock()
        .jumpUntil(
            Duration.ofMinutes(2),
            () -> assertContains("does not run: lines", problems(Problem.Kind.BLOCKED_RETENTION)));
    Projection.unregister(system(), limited, "lines");
    clock().jumpUntil(Duration.ofMinutes(2), () -> assertEquals(List.of(), events("a")));
    clock()
        .jumpUntil(
            Duration.ofMinutes(2),
            () -> assertEquals(List.of(), problems(Problem.Kind.BLOCKED_RETENTION)));
    crash();
    Projection late = lines("late");
    types = List.of(limited, late.actors());
    change("a", "again");
    for (int run = 0; run < 2; run++) {
      crash();
      Await.untilPasses(
          PATIENCE,
          () -> assertContains("up to position 3", problems(Problem.Kind.LAGGING_PROJECTION)));
      assertContains("acceptGap", late.status(system()).failure());
      assertEquals(List.of("a1 open"), seen());
    }
    assertTrue(late.acceptGap(system()));
    late.awaitCurrent(system(), PATIENCE);
    assertEquals(List.of("a1 open", "a4 again"), seen());
    Await.untilPasses(
        PATIENCE, () -> assertEquals(List.of(), problems(Problem.Kind.LAGGING_PROJECTION)));
    assertFalse(late.acceptGap(system()));
  }

  @Test
  @Tag("DA-12")
  @Tag("long")
  void onlyAProjectionThatNeedsTheDeletedEventsWaitsForAcceptGap() {
    ActorType<Order> limited = Order.TYPE.withEventRetention(Duration.ofDays(1));
    Projection old = lines("old");
    types = List.of(limited, old.actors());
    change("a", "open");
    old.awaitCurrent(system(), PATIENCE);
    time.advance(Duration.ofDays(1));
    clock().jumpUntil(Duration.ofMinutes(2), () -> assertEquals(List.of(), events("a")));
    crash();
    Projection fresh = lines("fresh").fromNow();
    Projection notes =
        Projection.sending(
            "notes",
            limited,
            Order.Changed.class,
            (event, ctx) -> ctx.system().actor(type(), "log").send(new Order.Note(line(event))));
    types = List.of(limited, old.actors(), fresh.actors(), notes.actors());
    assertFalse(fresh.acceptGap(system()));
    assertFalse(old.acceptGap(system()));
    change("a", "paid");
    old.awaitCurrent(system(), PATIENCE);
    fresh.awaitCurrent(system(), PATIENCE);
    assertEquals(List.of("a1 open", "a2 paid", "a2 paid"), seen());

    Await.untilPasses(
        PATIENCE, () -> assertContains("acceptGap", notes.status(system()).failure()));
    assertEquals(0, notes.status(system()).position());
    assertTrue(notes.acceptGap(system()));
    awaitNotes("log", "a2 paid");
  }

  @Test
  @Tag("DA-19")
  @Tag("long")
  void projectionFromNowLeavesOutOnlyEventsBeforeItsFirstStart() {
    change("a", "old", "old", "old");
    time.advance(Duration.ofSeconds(6));
    change("a", "recent");
    crash();
    time.advance(Duration.ofSeconds(1));
    Projection lines = lines("lines").fromNow();
    Projection notes =
        Projection.sending(
                "notes",
                Order.TYPE,
                Order.Changed.class,
                (event, ctx) -> ctx.system().actor(type(), "log").send(new Order.Note(line(event))))
            .fromNow();
    List<ActorType<?>> all = List.of(Order.TYPE, lines.actors(), notes.actors());
    types = all;
    change("a", "first");
    lines.awaitCurrent(system(), PATIENCE);
    awaitNotes("log", "a5 first");
    crash();
    types = List.of(Order.TYPE);
    change("a", "between");
    crash();
    time.advance(Duration.ofSeconds(1));
    types = all;
    lines.awaitCurrent(system(), PATIENCE);
    assertEquals(List.of("a5 first", "a6 between"), seen());
    awaitNotes("log", "a5 first", "a6 between");
  }

  @Test
  @Tag("DA-8")
  @Tag("long")
  void deletionInTheCommitOfTheLastEventsKeepsTheirNumber() {
    var actor = new ActorId("order", "a");
    try (Store store = stores.get()) {
      long epoch = store.load(List.of(actor), time.now(), 100).getFirst().epoch();
      var change =
          new Change(
              actor,
              epoch,
              1,
              new Change.StateChange.Kept(),
              Optional.empty(),
              Optional.empty(),
              List.of(),
              List.of(),
              List.of(),
              List.of(),
              List.of(),
              List.of());
      assertEquals(
          List.of(new Store.Outcome.Stored()),
          store.commit(
              List.of(change),
              List.of(
                  new Remarks(
                      List.of(),
                      List.of(),
                      Map.of(),
                      Optional.empty(),
                      Map.of(),
                      Optional.of(new EventChange(5, List.of())),
                      List.of())),
              List.of(Attachments.none())));
    }
    change("a", "open");
    assertEquals(List.of("a6 open"), events("a"));
  }
}
