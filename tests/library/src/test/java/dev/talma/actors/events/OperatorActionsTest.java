package dev.talma.actors.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Restart;
import dev.talma.Supervision;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.observation.DeadLetter;
import dev.talma.observation.SystemEvent;
import dev.talma.observer.ObserverPage;
import dev.talma.otp.ChildSpec;
import dev.talma.otp.Shutdown;
import dev.talma.otp.Strategy;
import dev.talma.otp.Supervisor;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Compares the observer's dialogs and notices of Interrupt, Stop and Kill with the real dead letters.
@Tag("gate")
class OperatorActionsTest {
  private static final Duration SOON = Duration.ofSeconds(20);
  private static final int WAITING = 5;
  private static final Pattern COUNTED = Pattern.compile("(?m)^(/\\S+) .*Dead letters: (\\d+)\\.");

  private enum Action {
    INTERRUPT,
    STOP,
    /// The first waiting message crashes the stopping actor.
    STOP_AND_CRASH,
    KILL
  }

  private enum Kind {
    NONE(Supervision.stop(), false),
    RESUME(Supervision.resume(), true),
    RESTART(Restart.always().backoff(Backoff.fixed(Duration.ofMillis(1))), true),
    AT_LIMIT(Restart.upTo(1).backoff(Backoff.fixed(Duration.ofMillis(1))), false),
    BY_CAUSE_STOPS(Supervision.byCause(_ -> Supervision.stop()), false),
    BY_CAUSE_RESUMES(Supervision.byCause(_ -> Supervision.resume()), true);

    @SuppressWarnings("ImmutableEnumChecker") // each supervision is immutable
    final Supervision supervision;

    final boolean survivesCrash;

    Kind(Supervision supervision, boolean survivesCrash) {
      this.supervision = supervision;
      this.survivesCrash = survivesCrash;
    }
  }

  private enum Place {
    SPAWNED,
    NAMED,
    DURABLE
  }

  /// The calls in which actors hang, by the message that leads into them.
  private final Map<String, CountDownLatch> sockets = new ConcurrentHashMap<>();

  private final Map<String, Integer> entered = new ConcurrentHashMap<>();
  private final CompletableFuture<Void> bank = new CompletableFuture<>();
  private final AtomicInteger payments = new AtomicInteger();
  private final Map<String, Integer> letters = new ConcurrentHashMap<>();
  private final Map<String, ActorType<String>> types = new HashMap<>();
  private final Actor<String> worker = Actor.handler(() -> (job, _) -> work(job));
  private final List<Runnable> closers = new ArrayList<>();

  /// Where the actors run. The page may belong to another node.
  private ActorSystem system;

  private ObserverPage page;

  OperatorActionsTest() {
    for (Kind kind : Kind.values()) {
      for (Place place : List.of(Place.NAMED, Place.DURABLE)) {
        Actor<String> counter =
            Actor.stateful(
                () -> 0,
                (count, job, _) -> {
                  work(job);
                  return count + 1;
                });
        ActorType<String> type =
            ActorType.of(
                    name(place, kind), String.class, () -> counter.supervised(kind.supervision))
                .withState(Integer.class);
        types.put(type.name(), place == Place.DURABLE ? type.durable() : type);
      }
    }
  }

  private static String name(Enum<?> first, Enum<?> second) {
    return first + "-" + second;
  }

  private CountDownLatch socket(String job) {
    return sockets.computeIfAbsent(job, _ -> new CountDownLatch(1));
  }

  private void work(String job) throws InterruptedException {
    entered.merge(job, 1, Integer::sum);
    if (job.startsWith("hang")) {
      socket(job).await();
    } else if (job.equals("pay")) {
      bank.join();
      payments.incrementAndGet();
    } else if (job.equals("boom")) {
      throw new IllegalStateException("boom");
    }
  }

  private void start() {
    var store = new MemoryStore();
    ActorSystem lab = ActorSystem.create("lab", s -> s.withStore(store));
    closers.add(lab::close);
    watch(lab, lab);
  }

  private DevelopmentCluster startCluster() {
    var store = new MemoryStore();
    ActorType<?>[] all = types.values().toArray(ActorType<?>[]::new);
    var cluster =
        DevelopmentCluster.start(2, c -> c.withTypes(all).withSystem(s -> s.withStore(store)));
    closers.add(cluster::close);
    watch(cluster.node(0), cluster.node(1));
    return cluster;
  }

  private void watch(ActorSystem ofPage, ActorSystem ofActors) {
    system = ofActors;
    page = ObserverPage.of(ofPage);
    var _ =
        system.onEvent(
            SystemEvent.DeadLettered.class,
            it -> letters.merge(it.letter().target().path(), 1, Integer::sum));
  }

  @AfterEach
  void close() {
    sockets.values().forEach(CountDownLatch::countDown);
    bank.complete(null);
    closers.forEach(Runnable::run);
  }

  // --- the page

  private String ask(String question) {
    var call =
        new ObserverPage.Call(
            "POST",
            "/ask?node=" + system.name(),
            _ -> Optional.empty(),
            question.replace('\'', '"'));
    return page.serve(call, new ObserverPage.Visitor("", "127.0.0.1", true, Map.of())).body();
  }

  /// {@return an empty string if the field is null}
  private static String field(String json, String name) {
    Matcher value = Pattern.compile("\"" + name + "\":(?:null|\"([^\"]*)\")").matcher(json);
    assertTrue(value.find(), name + " is not in " + json);
    return value.group(1) == null ? "" : value.group(1).replace("\\n", "\n");
  }

  private String details(String path, String name) {
    String reply = ask("{'type':'Details','path':'" + path + "'}");
    return field(reply.substring(reply.indexOf("\"effects\":")), name);
  }

  private String stop(String path, boolean kill) {
    return ask("{'type':'Stop','path':'%s','kill':%b}".formatted(path, kill));
  }

  private String interrupt(String path) {
    return ask(
        "{'type':'Interrupt','path':'%s','delivery':'%s'}"
            .formatted(path, details(path, "delivery")));
  }

  private String again(String reply) {
    String id = field(reply, "underWay");
    return id.isEmpty() ? reply : ask("{'type':'Outcome','id':'" + id + "'}");
  }

  private String finalNotice(String reply) {
    return field(
        Await.value(
            "the action is over", SOON, () -> again(reply), it -> field(it, "underWay").isEmpty()),
        "effect");
  }

  /// Stops a hung actor, and lets its message return only then.
  private String stopAndFree(String path, String job) {
    var reply = CompletableFuture.supplyAsync(() -> stop(path, false), Thread::startVirtualThread);
    awaitState(path, "STOPPING");
    socket(job).countDown();
    return reply.join();
  }

  private void awaitState(String path, String state) {
    Await.until(
        path + " is " + state,
        SOON,
        () -> ask("{'type':'Details','path':'" + path + "'}").contains("\"state\":\"" + state));
  }

  // --- the checks

  private long allLetters() {
    return Stream.of(DeadLetter.Reason.values()).mapToLong(system.counters()::deadLetters).sum();
  }

  private void awaitEvents() {
    Await.until(
        "the listener has each dead letter",
        SOON,
        () -> letters.values().stream().mapToLong(it -> it).sum() == allLetters());
  }

  /// Checks that the notice and the system's events both have exactly these dead letters.
  private void assertLetters(Map<String, Integer> expected, String notice) {
    Map<String, Integer> said = new HashMap<>();
    COUNTED
        .matcher(notice)
        .results()
        .forEach(it -> said.put(it.group(1), Integer.valueOf(it.group(2))));
    assertEquals(expected, said, notice);
    awaitEvents();
    Map<String, Integer> real = new HashMap<>(letters);
    before.forEach((path, count) -> real.merge(path, -count, Integer::sum));
    real.values().removeIf(it -> it == 0);
    said.values().removeIf(it -> it == 0);
    assertEquals(real, said, notice);
  }

  /// The dead letters from before the action.
  private Map<String, Integer> before = Map.of();

  private static void assertSays(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), part + " is not in:\n" + text);
    }
  }

  /// Lets an actor hang, with some messages behind it.
  ///
  /// @return the message in which it hangs
  private String hang(ActorRef<String> actor, String firstWaiting, int waiting) {
    String job = "hang " + actor.path();
    var _ = socket(job);
    actor.send(job);
    Await.until(job, SOON, () -> entered.containsKey(job));
    IntStream.range(0, waiting).forEach(i -> actor.send(i == 0 ? firstWaiting : "ok"));
    awaitEvents();
    before = Map.copyOf(letters);
    return job;
  }

  @SuppressWarnings("unchecked") // all actors of this test take strings
  private ActorRef<String> find(String path) {
    Await.until(path + " runs", SOON, () -> system.find(path).isPresent());
    return (ActorRef<String>) system.find(path).orElseThrow();
  }

  // --- each action with each supervision

  @ParameterizedTest
  @EnumSource
  @Tag("V-26")
  void dialogAndNoticeAgreeWithTheDeadLettersForEachSupervision(Place place) {
    start();
    tryAll(place);
  }

  @Test
  @Tag("V-26")
  void dialogAndNoticeAgreeWithTheDeadLettersOnAnotherNode() {
    var _ = startCluster();
    Stream.of(Place.values()).forEach(this::tryAll);
  }

  private void tryAll(Place place) {
    for (Kind kind : Kind.values()) {
      for (Action action : Action.values()) {
        tryOne(place, kind, action);
      }
    }
  }

  private ActorRef<String> create(Place place, Kind kind, Action action) {
    if (place == Place.SPAWNED) {
      return system.spawn(name(kind, action), worker.supervised(kind.supervision));
    }
    ActorType<String> type = types.get(name(place, kind));
    return IntStream.range(0, 1_000)
        .mapToObj(i -> action + "-" + i)
        .filter(it ->
            !(system instanceof Cluster node)
                || node.owner(type, it).orElseThrow().id().equals(node.id()))
        .findFirst()
        .map(it -> system.actor(type, it))
        .orElseThrow();
  }

  private void tryOne(Place place, Kind kind, Action action) {
    ActorRef<String> actor = create(place, kind, action);
    String path = actor.path();
    if (kind == Kind.AT_LIMIT) {
      actor.send("boom");
    }
    String job = hang(actor, action == Action.STOP_AND_CRASH ? "boom" : "ok", WAITING);
    String dialog =
        details(
            path,
            action == Action.KILL ? "kill" : action == Action.INTERRUPT ? "interrupt" : "stop");

    String notice =
        finalNotice(
            switch (action) {
              case INTERRUPT -> interrupt(path);
              case STOP, STOP_AND_CRASH -> stopAndFree(path, job);
              case KILL -> stop(path, true);
            });

    boolean keepsRest = kind.survivesCrash && (kind != Kind.RESTART || place != Place.SPAWNED);
    int lost =
        switch (action) {
          case INTERRUPT -> kind.survivesCrash ? 1 : 1 + WAITING;
          case STOP -> 0;
          case STOP_AND_CRASH -> keepsRest ? 1 : WAITING;
          case KILL -> 1 + WAITING;
        };
    assertLetters(Map.of(path, lost), notice);
    boolean lives = action == Action.INTERRUPT && kind.survivesCrash;
    assertSays(notice, path + (lives ? " has left that code, and has kept" : " has ended."));
    if (dialog.contains("would be lost")) {
      assertSays(dialog, "would be lost: " + (lost - 1) + ".");
    } else {
      assertSays(dialog, "Waiting messages: " + WAITING + ".", " are lost");
    }
    assertEquals(place == Place.DURABLE, notice.contains("Stored messages"), notice);
  }

  // --- one actor

  @Test
  @Tag("V-26")
  void stopOfAnActorThatWaitsForItsRestartLosesAllItsMessages() {
    start();
    Supervision slow = Restart.always().backoff(Backoff.fixed(Duration.ofHours(1)));
    ActorRef<String> db = system.spawn("db", worker.supervised(slow));
    db.send("boom");
    awaitState("/db", "RESTARTING");
    IntStream.range(0, 500).forEach(_ -> db.send("ok"));
    before = Map.of("/db", 1);

    assertSays(details("/db", "stop"), "waits for a restart", "would be lost: 500.");
    assertLetters(Map.of("/db", 500), finalNotice(stop("/db", false)));
  }

  @Test
  @Tag("V-26")
  void stopIsUnderWayUntilTheEndAndCountsTheMessagesThatCameAfterIt() {
    start();
    ActorRef<String> feed = system.spawn("feed", worker.supervised(Restart.always()));
    String job = hang(feed, "ok", 20);
    assertSays(details("/feed", "stop"), "Messages that arrive after the stop are lost");

    String reply = stop("/feed", false);
    IntStream.range(0, 7).forEach(_ -> feed.send("late"));

    assertSays(
        field(again(reply), "effect"), "under way", "has not ended yet", "Waiting messages: 27.");
    socket(job).countDown();
    assertLetters(Map.of("/feed", 7), finalNotice(reply));
    assertEquals(20, entered.get("ok"));
  }

  @Test
  @Tag("V-26")
  void killIsUnderWayWhileCodeThatIgnoresInterruptsRuns() {
    start();
    ActorRef<String> mailer = system.actor(types.get(name(Place.NAMED, Kind.NONE)), "j");
    List.of("pay", "ok", "ok").forEach(mailer::send);
    Await.until("the payment has begun", SOON, () -> entered.containsKey("pay"));
    assertSays(details(mailer.path(), "kill"), "cannot end code that ignores interrupts");

    String reply = stop(mailer.path(), true);

    Await.untilPasses(
        SOON,
        () ->
            assertSays(
                field(again(reply), "effect"),
                "under way",
                "still runs, at",
                "do not send its message again",
                "Dead letters so far: 2."));
    bank.complete(null);
    String notice = finalNotice(reply);
    assertSays(notice, "ran on after the kill", "may have done its work");
    assertLetters(Map.of(mailer.path(), 2), notice);
    assertEquals(1, payments.get());
  }

  @Test
  @Tag("V-26")
  void loopThatCatchesTheInterruptAndReturnsLosesItsMessages() {
    start();
    Actor<String> loop =
        (mailbox, _) -> {
          try {
            for (String job : mailbox) {
              work(job);
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        };
    var _ = hang(system.spawn("loop", loop.supervised(Restart.always())), "ok", WAITING);

    assertSays(details("/loop", "interrupt"), "lost if its loop catches the interrupt");
    assertLetters(Map.of("/loop", WAITING), finalNotice(interrupt("/loop")));
  }

  // --- other actors

  @ParameterizedTest
  @EnumSource
  @Tag("V-26")
  void killNamesAndCountsTheSiblingsThatTheSupervisorRestarts(Strategy strategy) {
    start();
    var atOnce = new Shutdown.Within(Duration.ofMillis(1));
    var spec = Supervisor.spec(strategy);
    for (String id : List.of("one", "two", "three")) {
      spec = spec.withChild(ChildSpec.actor(id, worker).withShutdown(atOnce));
    }
    var _ = Supervisor.start(system, "all", spec);
    var _ = hang(find("/all/one"), "ok", 10);
    var _ = hang(find("/all/two"), "ok", 20);
    var _ = hang(find("/all/three"), "ok", 30);

    String dialog = details("/all/two", "kill");
    String notice = finalNotice(stop("/all/two", true));

    Map<String, Integer> expected =
        switch (strategy) {
          case ONE_FOR_ONE -> Map.of("/all/two", 21);
          case REST_FOR_ONE -> Map.of("/all/two", 21, "/all/three", 31);
          case ONE_FOR_ALL -> Map.of("/all/one", 11, "/all/two", 21, "/all/three", 31);
        };
    assertLetters(expected, notice);
    assertEquals(
        expected.containsKey("/all/one"), dialog.contains("/all/one (10 waiting)"), dialog);
    assertEquals(
        expected.containsKey("/all/three"), dialog.contains("/all/three (30 waiting)"), dialog);
    assertSays(dialog, "Its owner /all watches it");
  }

  private Actor<String> parentOf(Map<String, Actor<String>> children) {
    return (mailbox, ctx) -> {
      children.forEach(ctx::spawn);
      for (String job : mailbox) {
        work(job);
      }
    };
  }

  @Test
  @Tag("V-26")
  void stopNamesAndCountsTheChildrenButNoBystander() {
    start();
    system.spawn("parent", parentOf(Map.of("kid", worker.stopTimeout(Duration.ofMillis(1)))));
    var _ = hang(system.spawn("bystander", worker), "ok", 3);
    var _ = hang(find("/parent/kid"), "ok", 169);

    String dialog = details("/parent", "stop");

    assertSays(dialog, "/parent/kid (169 waiting)");
    assertFalse(dialog.contains("bystander"), dialog);
    assertLetters(Map.of("/parent", 0, "/parent/kid", 170), finalNotice(stop("/parent", false)));
  }

  @Test
  @Tag("V-26")
  void interruptNamesAndCountsWhatAnEscalationEnds() {
    start();
    system.spawn(
        "parent",
        parentOf(
            Map.of(
                "kid", worker.supervised(Supervision.escalate()),
                "other", worker.stopTimeout(Duration.ofMillis(1)))));
    var _ = hang(find("/parent/other"), "ok", 8);
    var _ = hang(find("/parent/kid"), "ok", WAITING);

    assertSays(
        details("/parent/kid", "interrupt"), "/parent (0 waiting)", "/parent/other (8 waiting)");
    assertFalse(details("/parent/kid", "kill").contains("/parent/other"));
    assertLetters(
        Map.of("/parent/kid", 6, "/parent", 0, "/parent/other", 9),
        finalNotice(interrupt("/parent/kid")));
  }

  private Actor<String> linkedTo(ActorRef<?> other) {
    return (mailbox, ctx) -> {
      ctx.link(other);
      for (String job : mailbox) {
        work(job);
      }
    };
  }

  @Test
  @Tag("V-26")
  void killIsUnderWayUntilAChainOfLinkedActorsHasEnded() {
    start();
    ActorRef<String> first = system.spawn("first", worker);
    ActorRef<String> peer = system.spawn("peer", linkedTo(first));
    ActorRef<String> last = system.spawn("last", linkedTo(peer));
    socket(hang(last, "ok", 0)).countDown();
    String job = hang(peer, "ok", 4);
    assertSays(
        details("/first", "kill"), "through a link", "/peer (4 waiting)", "/last (0 waiting)");

    String reply = stop("/first", true);
    List.of("late", "late").forEach(peer::send);

    assertSays(field(reply, "effect"), "under way", "/peer has yet to react");
    socket(job).countDown();
    assertLetters(Map.of("/first", 0, "/peer", 2, "/last", 0), finalNotice(reply));
  }

  @Test
  @Tag("V-26")
  void linkedActorOfAnotherNodeIsNamedAsNotCounted() {
    Cluster other = startCluster().node(0);
    ActorRef<String> peer = other.spawn("peer", worker);
    socket(hang(system.spawn("first", linkedTo(peer)), "ok", 0)).countDown();
    awaitState("/first", "IDLE");

    assertSays(details("/first", "kill"), "of other nodes", "/peer");
    assertSays(finalNotice(stop("/first", true)), "not counted here", "/peer");
  }
}
