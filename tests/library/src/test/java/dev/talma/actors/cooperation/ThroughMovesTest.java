package dev.talma.actors.cooperation;

import static dev.talma.actors.cooperation.Groups.query;
import static dev.talma.actors.cooperation.Variant.nameOn;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.TaskResult;
import dev.talma.actors.cooperation.Feeds.Emit;
import dev.talma.actors.cooperation.Feeds.Ping;
import dev.talma.actors.cooperation.Feeds.Reader;
import dev.talma.actors.cooperation.Feeds.Source;
import dev.talma.actors.cooperation.Groups.Group;
import dev.talma.actors.cooperation.Groups.Read;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests `askAll`, followers and timed work while a node leaves or crashes.
@ParameterizedClass
@EnumSource(Variant.class)
@Tag("long")
class ThroughMovesTest {
  /// A test that needs less than this time shows that the move has not waited for its limit.
  private static final Duration NEVER = ofHours(1);

  sealed interface Job {}

  record Begin(Duration timeout) implements Job, Request<Job, Done> {}

  record Finished(TaskResult<Done> result) implements Job {}

  private final Variant variant;
  private final Groups groups = new Groups();
  private final Gate gate = Gate.closed("work", NEVER);
  private final Queue<TaskResult<Done>> results = new ConcurrentLinkedQueue<>();
  private DevelopmentCluster cluster;
  private Cluster home;
  private Cluster other;

  ThroughMovesTest(Variant variant) {
    this.variant = variant;
  }

  private void start(Duration leaveTimeout, ActorType<?>... types) {
    var store = new MemoryStore();
    cluster =
        DevelopmentCluster.start(
            2,
            settings ->
                settings
                    .withTypes(types)
                    .withLeaveTimeout(leaveTimeout)
                    .withSystem(system -> system.withStore(store)));
    home = cluster.node(0);
    other = cluster.node(1);
  }

  @AfterEach
  void close() {
    gate.open();
    cluster.close();
  }

  private <M> ActorRef<M> actorOn(Cluster node, ActorType<M> type, String prefix) {
    return home.actor(type, nameOn(node, type, prefix));
  }

  /// {@return the end of the leave, which has begun to move the given actor}
  private CompletableFuture<Void> beginLeave(ActorType<?> type, ActorRef<?> actor) {
    var left = CompletableFuture.runAsync(() -> cluster.leave(other), Thread::startVirtualThread);
    Await.until(
        "the actor has to move",
        () -> home.owner(type, actor.name()).filter(it -> it.id().equals(home.id())).isPresent());
    return left;
  }

  /// {@return the answer of a group that waits for the second of two devices}
  private CompletableFuture<String> openQuery(ActorRef<Group> group, Cluster node, String device) {
    var answer =
        query(group, 30, nameOn(home, groups.device, "ok"), nameOn(node, groups.device, device));
    Await.until("both devices were asked", () -> groups.reads.get() == 2);
    return answer;
  }

  @Test
  @Tag("CA-6")
  void moveWaitsForAskAll() {
    ActorType<Group> type = groups.group(variant);
    start(NEVER, type, groups.device);
    ActorRef<Group> group = actorOn(other, type, "hall");
    var answer = openQuery(group, home, "slow");
    var left = beginLeave(type, group);
    assertFalse(answer.isDone());
    groups.release();
    assertEquals("[21, 22] []", answer.join());
    left.join();
  }

  @Test
  @Tag("CA-6")
  void moveThatCannotWaitGivesAPartialResult() {
    ActorType<Group> type = groups.group(variant);
    start(ofSeconds(3), type, groups.device);
    var answer = openQuery(actorOn(other, type, "hall"), home, "mute");
    cluster.leave(other);
    assertEquals("[21] [AskTimeoutException]", answer.join());
  }

  @Test
  @Tag("CA-6")
  void lostNodeFailsOnlyItsOwnKeys() {
    ActorType<Group> type = groups.group(variant);
    start(NEVER, type, groups.device);
    var answer = openQuery(actorOn(home, type, "hall"), other, "mute");
    cluster.crash(other);
    assertEquals("[21] [NodeLostException]", answer.join());
  }

  @Test
  @Tag("CA-6")
  void askAllThatTheInitializationCodeRepeatsDelaysNoMove() {
    var polls = new AtomicInteger();
    Consumer<Context<String>> poll =
        ctx ->
            ctx.askAll(
                List.of(nameOn(home, groups.device, "slow"), nameOn(home, groups.device, "ok")),
                name -> ctx.system().actor(groups.device, name),
                new Read(),
                NEVER,
                _ -> "polled");
    ActorType<String> type =
        variant.type(
            "poller",
            String.class,
            poll,
            (message, ctx) -> {
              if (message.equals("polled")) {
                polls.incrementAndGet();
                poll.accept(ctx);
              }
            });
    start(NEVER, type, groups.device);
    actorOn(other, type, "poller").send("start");
    Await.until("the first poll", () -> groups.reads.get() == 2);
    groups.release();
    Await.until("the second poll", () -> groups.reads.get() == 4);
    cluster.leave(other);
    Await.until("the poll after the move", () -> groups.reads.get() == 6);
    groups.release();
    Await.until("its result", () -> polls.get() == 2);
  }

  private ActorType<Job> jobs(Consumer<Context<Job>> start) {
    return variant.type(
        "job",
        Job.class,
        start,
        (message, ctx) -> {
          switch (message) {
            case Begin begin -> {
              beginWork(ctx, begin.timeout());
              ctx.reply(begin);
            }
            case Finished(var result) -> results.add(result);
          }
        });
  }

  private void beginWork(Context<Job> ctx, Duration timeout) {
    var _ =
        ctx.<Done>async(
            () -> {
              gate.pass();
              return Done.DONE;
            },
            timeout,
            Finished::new);
  }

  @Test
  @Tag("J-4")
  void moveWaitsForTimedWork() {
    ActorType<Job> type = jobs(_ -> {});
    start(NEVER, type);
    ActorRef<Job> job = actorOn(other, type, "export");
    job.ask(new Begin(NEVER));
    var left = beginLeave(type, job);
    gate.open();
    left.join();
    assertEquals(List.of(new TaskResult.Success<>(Done.DONE)), List.copyOf(results));
  }

  @Test
  @Tag("J-4")
  void timeoutEndsTheWaitOfAMove() {
    ActorType<Job> type = jobs(_ -> {});
    start(NEVER, type);
    actorOn(other, type, "export").ask(new Begin(ofMillis(500)));
    cluster.leave(other);
    assertFalse(((TaskResult.Failure<Done>) results.remove()).isCutOff());
    assertTrue(results.isEmpty());
  }

  @Test
  @Tag("J-4")
  void moveThatCannotWaitCutsTimedWorkOff() {
    ActorType<Job> type = jobs(_ -> {});
    start(ofSeconds(3), type);
    actorOn(other, type, "export").ask(new Begin(NEVER));
    cluster.leave(other);
    assertTrue(((TaskResult.Failure<Done>) results.remove()).isCutOff());
    assertTrue(results.isEmpty());
  }

  @Test
  @Tag("J-4")
  void timedWorkThatTheInitializationCodeRepeatsDelaysNoMove() {
    ActorType<Job> type =
        variant.type(
            "poller",
            Job.class,
            ctx -> beginWork(ctx, NEVER),
            (message, ctx) -> {
              switch (message) {
                case Begin begin -> ctx.reply(begin);
                case Finished _ -> beginWork(ctx, NEVER);
              }
            });
    start(NEVER, type);
    actorOn(other, type, "poller").ask(new Begin(NEVER));
    gate.letOnePass();
    gate.awaitPassed(1);
    gate.awaitArrival();
    cluster.leave(other);
    gate.letOnePass();
    gate.awaitPassed(2);
  }

  @Test
  @Tag("ST-20")
  void actorFollowsThroughALeaveOfEitherNode() {
    assertFollows(() -> cluster.leave(other));
  }

  @Test
  @Tag("ST-20")
  void actorFollowsThroughACrashOfEitherNode() {
    assertFollows(() -> {
      cluster.crash(other);
      cluster.awaitMembers();
    });
  }

  private record Pair(ActorRef<Source> source, ActorRef<Reader> reader) {}

  private void assertFollows(Runnable endOfOther) {
    var feeds = new Feeds(variant);
    start(NEVER, feeds.source, feeds.reader);
    List<Pair> pairs = List.of(pair(feeds, other, home), pair(feeds, home, other));
    endOfOther.run();
    for (Pair pair : pairs) {
      pair.reader.ask(new Ping()); // after a crash, only a message starts the reader again
      Await.untilPasses(() -> assertEquals(List.of(0, 0), feeds.seenBy(pair.reader)));
      Await.until("one subscriber", () -> pair.source.ask(new Emit(0, 0)) == 1);
      pair.source.ask(new Emit(7, 2));
      Await.untilPasses(() -> assertEquals(List.of(0, 0, 7, 8), feeds.seenBy(pair.reader)));
    }
  }

  private Pair pair(Feeds feeds, Cluster ofSource, Cluster ofReader) {
    ActorRef<Source> source = actorOn(ofSource, feeds.source, "feed");
    ActorRef<Reader> reader = actorOn(ofReader, feeds.reader, source.name() + "/");
    reader.ask(new Ping());
    Await.until("the first event", () -> feeds.seenBy(reader).size() == 1);
    return new Pair(source, reader);
  }
}
