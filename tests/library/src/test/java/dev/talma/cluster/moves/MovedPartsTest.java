package dev.talma.cluster.moves;

import static dev.talma.cluster.moves.Deploys.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.Selection;
import dev.talma.cluster.Cluster;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What a move does with an actor's timers, asks and receives, and with its neighbours.
@Tag("long")
class MovedPartsTest {
  sealed interface Message {}

  record Begin() implements Message, Request<Message, Integer> {}

  record Note(String text) implements Message {}

  record Count() implements Message, Request<Message, Integer> {}

  record Welcome() {}

  private interface Step {
    void run(Context<Message> ctx) throws Exception;
  }

  private final List<String> notes = new CopyOnWriteArrayList<>();
  private final Gate gate = Gate.closed("work", PATIENCE);
  private final LoggedErrors log = new LoggedErrors(Level.WARN);
  private Deploys cluster;

  @AfterEach
  void close() {
    gate.open();
    if (cluster != null) {
      cluster.close();
    }
    log.close();
  }

  /// {@return a type whose state counts its messages, except those that ask for that count}
  private ActorType<Message> type(String name, Consumer<Context<Message>> start, Step begin) {
    return ActorType.of(
            name,
            Message.class,
            () ->
                Actor.<Message, Integer>stateful(
                    Message.class,
                    ctx -> {
                      start.accept(ctx);
                      return 0;
                    },
                    (count, message, ctx) -> {
                      switch (message) {
                        case Begin request -> {
                          begin.run(ctx);
                          ctx.reply(request, count);
                        }
                        case Note(String text) -> notes.add(text);
                        case Count request -> ctx.reply(request, count);
                      }
                      return message instanceof Count ? count : count + 1;
                    }))
        .withState(Integer.class)
        .withRole("worker");
  }

  private ActorRef<Message> begin(ActorType<Message> type) {
    ActorRef<Message> actor = cluster.caller().actor(type, "1");
    int _ = actor.ask(new Begin());
    return actor;
  }

  @Test
  @Tag("C-64")
  void timerOfTheStartCodeWinsOverAMovedOne() {
    var type =
        type(
            "timed",
            ctx -> ctx.timers().start("key", new Note("start code"), Duration.ofHours(2)),
            ctx -> ctx.timers().start("key", new Note("handler"), Duration.ofHours(1)));
    cluster = new Deploys(1, List.of(type));
    var actor = begin(type);
    cluster.roll();
    assertEquals(1, actor.ask(new Count()));
    cluster.time.advance(Duration.ofHours(3));
    assertEquals(2, actor.ask(new Count()));
    assertEquals(List.of("start code"), notes);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("C-64")
  void actorWithATimerStartsOnItsNewNodeWithoutAMessage(boolean isDurable) {
    var starts = new AtomicInteger();
    var plain =
        ActorType.of(
                "heartbeat",
                Message.class,
                () ->
                    Actor.of(
                        Message.class,
                        (mailbox, ctx) -> {
                          ctx.scheduleEvery(new Note("beat"), Duration.ofSeconds(1));
                          starts.incrementAndGet();
                          mailbox.forEach(_ -> {});
                        }))
            .withConstantInitialState();
    var type = (isDurable ? plain.withState(Integer.class).durable() : plain).withRole("worker");
    cluster = new Deploys(1, List.of(type));
    cluster.caller().actor(type, "1").send(new Note("start"));
    Await.until("the first start", PATIENCE, () -> starts.get() == 1);
    cluster.roll();
    Await.until("the start on the new node", PATIENCE, () -> starts.get() >= 2);
    assertEquals(List.of(), log.all("moves to another node"));
  }

  private ActorType<Message> bank() {
    return type("bank", _ -> {}, _ -> gate.pass()).withRole("caller");
  }

  private ActorType<Message> saga(ActorType<Message> bank) {
    return type(
        "saga",
        _ -> {},
        ctx ->
            ctx.ask(
                ctx.system().actor(bank, "1"),
                new Begin(),
                Duration.ofHours(1),
                _ -> new Note("paid"),
                failure -> new Note(failure.getClass().getSimpleName())));
  }

  @Test
  @Tag("C-17")
  void moveWaitsForAnOpenAsk() {
    var bank = bank();
    var saga = saga(bank);
    var other = type("other", _ -> {}, _ -> {});
    cluster = new Deploys(1, List.of(bank, saga, other));
    var actor = begin(saga);
    var neighbour = begin(other);
    gate.awaitArrival();
    Cluster old = cluster.oldest();
    Cluster next = cluster.join();
    var leaving = CompletableFuture.runAsync(() -> cluster.leave(old), Thread::startVirtualThread);
    Await.until(
        "the new node owns the saga",
        PATIENCE,
        () -> next.owner(saga, "1").filter(it -> it.id().equals(next.id())).isPresent());
    assertEquals(1, neighbour.ask(new Count()));
    assertFalse(leaving.isDone());
    gate.open();
    leaving.join();
    assertEquals(2, actor.ask(new Count()));
    assertEquals(List.of("paid"), notes);
  }

  /// The move need not wait, because the start code polls again on the new node.
  @Test
  @Tag("C-17")
  void moveDoesNotWaitForALongPollThatTheStartCodeHasBegun() {
    var bank = bank();
    Consumer<Context<Message>> poll =
        ctx ->
            ctx.ask(
                ctx.system().actor(bank, "1"),
                new Begin(),
                Duration.ofHours(1),
                _ -> new Note("news"),
                failure -> new Note(failure.getClass().getSimpleName()));
    var poller =
        ActorType.of(
                "poller",
                Message.class,
                () ->
                    Actor.of(
                        Message.class,
                        (mailbox, ctx) -> {
                          poll.accept(ctx);
                          for (Message message : mailbox) {
                            if (message instanceof Note(String text)) {
                              notes.add(text);
                              poll.accept(ctx);
                            } else if (message instanceof Count count) {
                              ctx.reply(count, notes.size());
                            }
                          }
                        }))
            .withConstantInitialState()
            .withRole("worker");
    cluster = new Deploys(1, List.of(bank, poller));
    ActorRef<Message> actor = cluster.caller().actor(poller, "1");
    assertEquals(0, actor.ask(new Count()));
    gate.letOnePass();
    Await.untilPasses(PATIENCE, () -> assertEquals(1, actor.ask(new Count())));
    cluster.roll();
    assertEquals(1, actor.ask(new Count()));
    assertEquals(List.of("news"), notes); // a wait would have ended with a timeout
  }

  @Test
  @Tag("C-17")
  void moveWaitsForAnotherAskThatTheOutcomeOfAPollCauses() {
    var bank = bank();
    Actor<Message> worker =
        (mailbox, ctx) -> {
          ActorRef<Message> other = ctx.system().actor(bank, "1");
          if (notes.isEmpty()) {
            ctx.ask(other, new Count(), _ -> new Note("job"), _ -> new Note("no job"));
          }
          for (Message message : mailbox) {
            if (message instanceof Note(String text)) {
              notes.add(text);
              if (text.equals("job")) {
                ctx.ask(other, new Begin(), _ -> new Note("paid"), _ -> new Note("not paid"));
              }
            }
          }
        };
    var type =
        ActorType.of("worker", Message.class, () -> worker)
            .withConstantInitialState()
            .withRole("worker");
    cluster = new Deploys(1, List.of(bank, type), c -> c.withLeaveTimeout(Duration.ofSeconds(5)));
    cluster.caller().actor(type, "1").send(new Count());
    gate.awaitArrival();
    cluster.roll();
    assertEquals(List.of("job", "not paid"), notes); // the move has waited until its limit
  }

  /// A repetition can carry the result of the last job.
  @Test
  @Tag("C-17")
  void pollThatBeginsDuringAMoveIsSent() {
    var polls = new AtomicInteger();
    var queue = type("queue", _ -> {}, _ -> polls.incrementAndGet()).withRole("caller");
    Actor<Message> worker =
        (mailbox, ctx) -> {
          ActorRef<Message> other = ctx.system().actor(queue, "1");
          if (polls.get() == 0) {
            ctx.ask(other, new Begin(), _ -> new Note("job"));
          }
          for (Message message : mailbox) {
            if (message instanceof Note) {
              gate.pass();
              ctx.ask(other, new Begin(), _ -> new Count());
            }
          }
        };
    var type =
        ActorType.of("worker", Message.class, () -> worker)
            .withConstantInitialState()
            .withRole("worker");
    var neighbour = type("neighbour", _ -> {}, _ -> {});
    cluster = new Deploys(1, List.of(queue, type, neighbour));
    cluster.caller().actor(type, "1").send(new Count());
    gate.awaitArrival();
    Cluster old = cluster.oldest();
    Cluster next = cluster.join();
    var leaving = CompletableFuture.runAsync(() -> cluster.leave(old), Thread::startVirtualThread);
    Await.until(
        "the new node owns the worker",
        PATIENCE,
        () -> next.owner(type, "1").filter(it -> it.id().equals(next.id())).isPresent());
    int _ = begin(neighbour).ask(new Count()); // the old node has begun its moves
    gate.open();
    leaving.join();
    Await.untilPasses(PATIENCE, () -> assertEquals(2, polls.get()));
  }

  /// Each answer of the poll causes a payment. If the poll went on, the move would never be without one.
  @Test
  @Tag("C-17")
  void pollEndsWhileAMoveWaitsForOtherAsks() {
    var bank = type("bank", _ -> {}, _ -> {}).withRole("caller");
    Actor<Message> worker =
        (mailbox, ctx) -> {
          ActorRef<Message> other = ctx.system().actor(bank, "1");
          ctx.ask(other, new Count(), _ -> new Note("job"), _ -> new Note("no job"));
          for (Message message : mailbox) {
            if (message.equals(new Note("job"))) {
              ctx.ask(other, new Count(), _ -> new Note("job"), _ -> new Note("no job"));
              ctx.ask(other, new Begin(), _ -> new Note("paid"), _ -> new Note("not paid"));
            } else if (message instanceof Note(String text) && !notes.contains(text)) {
              notes.add(text);
            }
          }
        };
    var type =
        ActorType.of("worker", Message.class, () -> worker)
            .withConstantInitialState()
            .withRole("worker");
    cluster = new Deploys(1, List.of(bank, type));
    cluster.caller().actor(type, "1").send(new Count());
    Await.until("the first payment", PATIENCE, () -> notes.contains("paid"));
    cluster.roll();
    assertEquals(List.of("paid"), notes);
  }

  @Test
  @Tag("C-17")
  void askThatOutlastsTheLeaveTimeoutFailsAndItsActorMoves() {
    var bank = bank();
    var saga = saga(bank);
    cluster = new Deploys(1, List.of(bank, saga), c -> c.withLeaveTimeout(Duration.ofSeconds(8)));
    var actor = begin(saga);
    cluster.roll();
    assertEquals(2, actor.ask(new Count()));
    assertEquals(List.of("AskTimeoutException"), notes);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("C-17")
  void moveEndsAReceiveWithoutATimeout(boolean isDurable) {
    Actor<Message> desk =
        (mailbox, ctx) -> {
          int orders = ctx.saved(Integer.class).orElse(0);
          for (Message message : mailbox) {
            if (message instanceof Begin order) {
              ctx.save(++orders);
              ctx.reply(order, orders);
              if (isDurable) {
                ctx.stored();
              }
              mailbox.receive(it -> it instanceof Note ? Selection.take(it) : Selection.skip());
            } else if (message instanceof Count count) {
              ctx.reply(count, orders);
            }
          }
        };
    var plain =
        ActorType.of("desk", Message.class, () -> desk).withState(Integer.class).withRole("worker");
    var type = isDurable ? plain.durable() : plain;
    cluster = new Deploys(1, List.of(type));
    var actor = begin(type);
    assertTrue(log.next("a receive without a timeout").contains("\"desk\""));
    cluster.roll();
    assertEquals(1, actor.ask(new Count()));
  }

  @Test
  @Tag("C-17")
  void moveLetsAReceiveWaitForTheActorsOwnWork() {
    Actor<Message> shop =
        (mailbox, ctx) -> {
          for (Message message : mailbox) {
            if (message instanceof Begin order) {
              ctx.async(
                  () -> {
                    gate.pass();
                    return true;
                  },
                  _ -> new Note("paid"));
              mailbox.receive(it -> it instanceof Note ? Selection.take(it) : Selection.skip());
              ctx.reply(order, 1);
            }
          }
        };
    var type =
        ActorType.of("shop", Message.class, () -> shop)
            .withConstantInitialState()
            .withRole("worker");
    var other = type("other", _ -> {}, _ -> {});
    cluster = new Deploys(1, List.of(type, other));
    var names = IntStream.range(0, 20).mapToObj(i -> "n" + i).toList();
    var orders =
        names.stream().map(it -> cluster.caller().actor(type, it).askAsync(new Begin())).toList();
    var neighbours = names.stream().map(it -> cluster.caller().actor(other, it)).toList();
    assertEquals(List.of(0), counts(neighbours));
    gate.awaitArrivals(names.size());
    Cluster _ = cluster.join();
    assertEquals(List.of(0), counts(neighbours));
    gate.open();
    assertEquals(List.of(1), orders.stream().map(CompletableFuture::join).distinct().toList());
    assertEquals(List.of(), log.all("moves to another node"));
  }

  @Test
  @Tag("C-17")
  void timerThatAReceiveHasSkippedDoesNotHoldTheMove() {
    var skips = new AtomicInteger();
    Actor<Message> desk =
        (mailbox, ctx) -> {
          for (Message message : mailbox) {
            if (message instanceof Begin order) {
              ctx.schedule(new Note("late"), Duration.ofSeconds(1));
              ctx.reply(order, 0);
              mailbox.receive(_ -> {
                skips.incrementAndGet();
                return Selection.skip();
              });
            } else if (message instanceof Count count) {
              ctx.reply(count, 1);
            }
          }
        };
    var type =
        ActorType.of("desk", Message.class, () -> desk)
            .withConstantInitialState()
            .withRole("worker");
    cluster = new Deploys(1, List.of(type));
    var all = IntStream.range(0, 20).mapToObj(i -> cluster.caller().actor(type, "d" + i)).toList();
    all.forEach(it -> it.ask(new Begin()));
    cluster.time.advance(Duration.ofSeconds(1));
    Await.until("each receive has skipped", PATIENCE, () -> skips.get() >= all.size());
    Cluster next = cluster.join();
    var moved =
        all.stream()
            .filter(it -> next.owner(type, it.name()).orElseThrow().id().equals(next.id()))
            .toList();
    assertEquals(List.of(1), counts(moved));
  }

  @Test
  @Tag("C-64")
  void timerOfTheStartCodeDoesNotMultiply() {
    var type =
        type(
            "fresh",
            ctx -> ctx.timers().start(UUID.randomUUID(), new Note("due"), Duration.ofHours(1)),
            _ -> {});
    cluster = new Deploys(1, List.of(type));
    var actor = begin(type);
    cluster.roll();
    assertEquals(1, actor.ask(new Count()));
    cluster.time.advance(Duration.ofHours(2));
    assertEquals(2, actor.ask(new Count()));
    assertEquals(List.of("due"), notes);
  }

  /// The asks would last an hour. One of a message has no function for its failure.
  @Test
  @Tag("C-17")
  void longAsksKeepTheirActorsOnTheOldNodeAfterAJoin() {
    var bank = bank();
    var poller =
        type(
            "poller",
            ctx -> ctx.ask(ctx.system().actor(bank, "1"), new Begin(), _ -> new Note("news")),
            ctx -> ctx.ask(ctx.system().actor(bank, "1"), new Begin(), _ -> new Note("news")));
    cluster =
        new Deploys(
            1,
            List.of(bank, poller),
            c ->
                c.withLeaveTimeout(Duration.ofSeconds(3))
                    .withSystem(s -> s.withAskTimeout(Duration.ofHours(1))));
    var all =
        IntStream.range(0, 20).mapToObj(i -> cluster.caller().actor(poller, "p" + i)).toList();
    all.forEach(it -> it.ask(new Begin()));
    Cluster _ = cluster.join();
    assertEquals(List.of(1), counts(all));
    assertTrue(log.next("stays on its old node").contains("poller"));
  }

  /// With 10,000 sessions, some share the shard of the job.
  @Test
  @Tag("C-38")
  void busyActorCostsALeavingNodeNoOtherState() {
    var sessions = type("session", _ -> {}, _ -> {});
    var jobs = type("job", _ -> {}, _ -> gate.pass());
    cluster =
        new Deploys(1, List.of(sessions, jobs), c -> c.withLeaveTimeout(Duration.ofSeconds(6)));
    var all =
        IntStream.range(0, 10_000)
            .mapToObj(i -> cluster.caller().actor(sessions, "s" + i))
            .toList();
    all.forEach(it -> it.send(new Begin()));
    assertEquals(List.of(1), counts(all));
    for (int i = 0; i < 10; i++) {
      cluster.caller().actor(jobs, "j" + i).send(new Begin());
    }
    gate.awaitArrivals(10);
    Cluster visitor = cluster.join();
    assertEquals(List.of(1), counts(all));
    cluster.leave(visitor);
    assertEquals(List.of(1), counts(all));
  }

  private static List<Integer> counts(List<ActorRef<Message>> actors) {
    return actors.stream().map(it -> it.askAsync(new Count())).toList().stream()
        .map(CompletableFuture::join)
        .distinct()
        .toList();
  }

  @Test
  void waitingCountsTheMessagesOfALocalNamedActor() {
    var type = type("busy", _ -> {}, _ -> gate.pass());
    cluster = new Deploys(1, List.of(type));
    var actor = cluster.oldest().actor(type, "1");
    actor.send(new Begin());
    gate.awaitArrival();
    IntStream.range(0, 7).forEach(_ -> actor.send(new Note("")));
    assertEquals(7, actor.waiting());
  }

  /// Lets an actor on a node send to a host, which greets its sender with an unregistered class.
  private CompletableFuture<Object> greet(boolean isDurable, boolean isRemote, boolean isDeclared) {
    var plain =
        type("host", _ -> {}, ctx -> ctx.sender(Welcome.class).orElseThrow().send(new Welcome()));
    var host = isDurable ? plain.durable() : plain;
    cluster = new Deploys(1, List.of(host));
    var greeted = new CompletableFuture<Object>();
    Actor<Welcome> guest =
        (mailbox, ctx) -> {
          int _ = ctx.system().actor(host, "1").ask(new Begin());
          greeted.complete(mailbox.take());
        };
    Actor<Welcome> declared = (mailbox, ctx) -> guest.run(mailbox, ctx); // code of another class
    var _ =
        (isRemote ? cluster.caller() : cluster.oldest())
            .spawn(isDeclared ? Actor.of(Welcome.class, declared) : guest);
    return greeted.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  @ParameterizedTest
  @CsvSource({"false,false", "false,true", "true,false", "true,true"})
  @Tag("C-65")
  void answerOfAnUnregisteredClassReachesASenderThatHasDeclaredIt(
      boolean isDurable, boolean isRemote) {
    assertEquals(new Welcome(), greet(isDurable, isRemote, true).join());
    assertEquals(List.of(), log.all("withMessages"));
  }

  @Test
  @Tag("C-65")
  void answerThatNoNodeCouldReadIsReportedForALocalSender() {
    assertEquals(new Welcome(), greet(false, false, false).join());
    assertTrue(log.next("withMessages").contains(Welcome.class.getName()));
  }

  @Test
  @Tag("C-65")
  void answerThatNoNodeCouldReadIsReportedForARemoteSender() {
    CompletableFuture<Object> greeted = greet(false, true, false);
    assertTrue(log.next("withMessages").contains("ctx.sender"));
    assertFalse(greeted.isDone());
  }

  @Test
  @Tag("C-65")
  void unsendableStateIsReportedAtItsFirstUse() {
    var mistyped = type("mistyped", _ -> {}, _ -> {}).withState(String.class);
    cluster = new Deploys(1, List.of(mistyped));
    begin(mistyped);
    assertTrue(log.next("loses its state").contains("withState"));
  }
}
