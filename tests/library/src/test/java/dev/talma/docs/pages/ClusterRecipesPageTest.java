package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Down;
import dev.talma.Request;
import dev.talma.Supervision;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.Member;
import dev.talma.otp.CallResult;
import dev.talma.otp.ChildSpec;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import dev.talma.otp.Strategy;
import dev.talma.otp.Supervisor;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the code of `docs/guides/cluster-recipes.md`.
@Tag("gate")
class ClusterRecipesPageTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  // --- rooms

  sealed interface Room {
    record Open() implements Room {}

    record Play() implements Room, Request<Room, String> {}

    record End() implements Room {}

    record Check() implements Room {}
  }

  static Actor<Room> room() {
    return Actor.<Room, Boolean>stateful(
        Room.class,
        ctx -> {
          ctx.timers().start("check", new Room.Check(), Duration.ofSeconds(1));
          return false; // not open
        },
        (wasOpen, message, ctx) -> {
          boolean isOpen =
              (wasOpen || message instanceof Room.Open) && !(message instanceof Room.End);
          if (!isOpen) {
            ctx.stopNow();
          } else if (message instanceof Room.Play play) {
            ctx.reply(play, "your turn");
          }
          return isOpen;
        });
  }

  static final ActorType<Room> ROOM =
      ActorType.of("room", Room.class, () -> room()).withState(Boolean.class);

  private static List<String> lobby(ActorSystem system) {
    List<String> page = system.runningNames(ROOM, "", 100);
    return page;
  }

  @Test
  void endedRoomStaysEndedAndOpenRoomSurvivesMoves() throws InterruptedException {
    try (var cluster = DevelopmentCluster.start(2, ROOM)) {
      List<String> names = IntStream.range(10, 30).mapToObj(i -> "r" + i).toList();
      for (String name : names) {
        cluster.actor(ROOM, name).send(new Room.Open());
        assertEquals("your turn", cluster.actor(ROOM, name).ask(new Room.Play(), LONG));
      }
      ActorRef<Room> ended = cluster.actor(ROOM, names.getFirst());
      ended.send(new Room.End());
      assertThrows(AskException.class, () -> ended.ask(new Room.Play()));
      ActorRef<Down> watcher =
          cluster
              .node(0)
              .spawn(
                  (Actor<Down>)
                      (mailbox, ctx) -> {
                        var _ = ctx.monitor(cluster.actor(ROOM, "never-opened"), down -> down);
                        Down _ = mailbox.take();
                      });
      assertTrue(watcher.awaitTermination(LONG));
      Cluster _ = cluster.add();
      cluster.leave(cluster.node(0));
      List<String> open = names.subList(1, names.size());
      assertEquals(open, lobby(cluster.node(0)));
      for (String name : open) {
        assertEquals("your turn", cluster.actor(ROOM, name).ask(new Room.Play(), LONG));
      }
    }
  }

  @Test
  void endedDurableRoomStaysEnded() {
    try (var system = ActorSystem.create("rooms", s -> s.withStore(new MemoryStore()))) {
      ActorRef<Room> room = system.actor(ROOM.durable(), "a");
      room.send(new Room.Open());
      assertEquals("your turn", room.ask(new Room.Play(), LONG));
      room.send(new Room.End());
      Await.until("the room has ended", LONG, () -> lobby(system).isEmpty());
      assertThrows(AskException.class, () -> room.ask(new Room.Play()));
    }
  }

  // --- workers

  record Square(int n) implements Request<Square, Integer> {}

  static Actor<Square> worker() {
    return Actor.handler(
            Square.class, () -> (job, ctx) -> ctx.reply(job, Math.multiplyExact(job.n(), job.n())))
        .supervised(Supervision.resume());
  }

  private static void startWorker(Cluster node) {
    node.offer("worker", Square.class, node.spawn("worker", worker()));
  }

  private static List<ActorRef<Square>> workers(Cluster node) {
    List<ActorRef<Square>> workers =
        node.members().stream()
            .filter(member -> member.status() == Member.Status.UP)
            .flatMap(member -> node.at(member, "worker", Square.class).stream())
            .toList();
    return workers;
  }

  private static List<ActorRef<Square>> awaitWorkers(DevelopmentCluster cluster) {
    Cluster node = cluster.node(0);
    Await.untilPasses(LONG, () -> assertEquals(cluster.nodes().size(), workers(node).size()));
    workers(node).forEach(worker -> assertEquals(9, worker.ask(new Square(3), LONG)));
    return workers(node);
  }

  @Test
  void workerOfEachNodeAnswersAfterJoinLeaveAndCrash() {
    try (var cluster = DevelopmentCluster.start(2, c -> c.withMessages(Square.class))) {
      for (Cluster node : cluster.nodes()) {
        startWorker(node);
      }
      assertEquals(2, awaitWorkers(cluster).size());
      startWorker(cluster.add());
      cluster.leave(cluster.node(0));
      for (ActorRef<Square> worker : awaitWorkers(cluster)) {
        assertThrows(AskException.class, () -> worker.ask(new Square(Integer.MAX_VALUE)));
      }
      assertEquals(2, awaitWorkers(cluster).size());
    }
  }

  @Test
  void workerOfALeavingNodeGetsNoNewJob() throws Exception {
    var isBusy = new CountDownLatch(1);
    var mayFinish = new CountDownLatch(1);
    Actor<Square> slow =
        Actor.handler(
            Square.class,
            () ->
                (_, _) -> {
                  isBusy.countDown();
                  mayFinish.await();
                });
    try (var cluster = DevelopmentCluster.start(2, c -> c.withMessages(Square.class))) {
      Cluster staying = cluster.node(0);
      Cluster leaving = cluster.node(1);
      leaving.offer("worker", Square.class, leaving.spawn("worker", slow.stopTimeout(LONG)));
      Await.until("the offer", LONG, () -> !workers(staying).isEmpty());
      try {
        workers(staying).getFirst().send(new Square(3));
        isBusy.await();
        leaving.terminate();
        Await.until(
            "the leave", LONG, () -> staying.members().getLast().status() == Member.Status.LEAVING);
        assertEquals(List.of(), workers(staying));
        assertTrue(staying.at(staying.members().getLast(), "worker", Square.class).isPresent());
      } finally {
        mayFinish.countDown();
      }
    }
  }

  // --- a server on each node

  record Next() implements Request<Next, String> {}

  record Round() implements Request<Round, Integer> {}

  static final class Questions extends GenServer<Next, String> {
    @Override
    protected InitResult<String> init() {
      return ok("Why?");
    }

    @Override
    protected CallResult<String> handleCall(Request<Next, ?> request, String question) {
      return request instanceof Next next ? reply(next, question, question) : unexpected(request);
    }
  }

  static ActorType<Round> quizzes(Future<ActorRef<Next>> questions) {
    return ActorType.stateful(
        "quiz",
        Round.class,
        Integer.class,
        () -> 0,
        (rounds, round, ctx) -> {
          ActorRef<Next> server = questions.get(3, TimeUnit.SECONDS);
          String _ = GenServer.call(server, new Next());
          ctx.reply(round, rounds + 1);
          return rounds + 1;
        });
  }

  private static void startServer(Cluster node, CompletableFuture<ActorRef<Next>> questions) {
    ChildSpec<Next> spec = ChildSpec.server("questions", Questions::new);
    var top = Supervisor.start(node, "top", Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(spec));
    questions.complete(Supervisor.child(node, top, spec));
  }

  @Test
  void movedActorWaitsForServerOfItsNewNode() {
    var questions = new CompletableFuture<ActorRef<Next>>();
    var late = new CompletableFuture<ActorRef<Next>>();
    ActorType<Round> quiz = quizzes(questions);
    try (var cluster =
        DevelopmentCluster.start(
            1, c -> c.withTypes(c.node().equals("node-1") ? quiz : quizzes(late)))) {
      Cluster first = cluster.node(0);
      startServer(first, questions);
      List<String> names = IntStream.range(0, 30).mapToObj(i -> "q" + i).toList();
      names.forEach(name -> assertEquals(1, first.actor(quiz, name).ask(new Round(), LONG)));
      Cluster second = cluster.add();
      var replies =
          names.stream().map(name -> first.actor(quiz, name).askAsync(new Round(), LONG)).toList();
      Await.until("a quiz waits for the server", LONG, () -> late.getNumberOfDependents() > 0);
      assertFalse(replies.stream().allMatch(CompletableFuture::isDone));
      startServer(second, late);
      replies.forEach(reply -> assertEquals(2, reply.join()));
      assertEquals(0, second.counters().crashes());
    }
  }

  /// Fails at its second call.
  static final class FailingQuestions extends GenServer<Next, Integer> {
    @Override
    protected InitResult<Integer> init() {
      return ok(0);
    }

    @Override
    protected CallResult<Integer> handleCall(Request<Next, ?> request, Integer calls) {
      if (calls == 1) {
        throw new IllegalStateException("one bad call");
      }
      return request instanceof Next next ? reply(next, "Why?", calls + 1) : unexpected(request);
    }
  }

  @Test
  void quizKeepsItsStateWhenServerFails() {
    try (var system = ActorSystem.create("quizzes")) {
      ChildSpec<Next> spec = ChildSpec.server("questions", FailingQuestions::new);
      var top =
          Supervisor.start(system, "top", Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(spec));
      var questions = CompletableFuture.completedFuture(Supervisor.child(system, top, spec));
      ActorRef<Round> quiz = system.actor(quizzes(questions), "q");
      assertEquals(1, quiz.ask(new Round(), LONG));
      assertThrows(AskException.class, () -> quiz.ask(new Round(), LONG));
      var round = new AtomicInteger();
      Await.until(
          "the server has restarted",
          LONG,
          () -> round.addAndGet(quiz.askAsync(new Round(), LONG).exceptionally(_ -> 0).join()) > 0);
      assertEquals(2, round.get());
    }
  }

  @Test
  void nodeWhoseServerNeverStartsHandsOverItsQuizzes() {
    var questions = new CompletableFuture<ActorRef<Next>>();
    var never = new CompletableFuture<ActorRef<Next>>();
    ActorType<Round> quiz = quizzes(questions);
    try (var cluster =
        DevelopmentCluster.start(
            1, c -> c.withTypes(c.node().equals("node-1") ? quiz : quizzes(never)))) {
      Cluster first = cluster.node(0);
      startServer(first, questions);
      List<String> names = IntStream.range(0, 30).mapToObj(i -> "q" + i).toList();
      for (String name : names) {
        assertEquals(1, first.actor(quiz, name).ask(new Round(), LONG));
        assertEquals(2, first.actor(quiz, name).ask(new Round(), LONG));
      }
      Cluster second = cluster.add();
      names.forEach(name -> first.actor(quiz, name).send(new Round()));
      Await.until("a quiz waits for the server", LONG, () -> never.getNumberOfDependents() > 0);
      cluster.leave(second);
      names.forEach(name -> assertTrue(first.actor(quiz, name).ask(new Round(), LONG) > 2, name));
    }
  }
}
