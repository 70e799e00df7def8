package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Request;
import dev.talma.TargetStoppedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// Tests that the next actor of a name gets the messages that an ended actor has not handled.
@Tag("gate")
class MessagesForSuccessorTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  /// After this number of messages, an actor ends by itself.
  private static final int MOST = 3;

  sealed interface Work {
    /// The reply is the number of messages that the actor has handled before.
    record Next() implements Work, Request<Work, Integer> {}

    /// Adds the number to the list of the collector.
    record Add(int number, ActorRef<Integer> collector) implements Work {}

    record Crash() implements Work, Request<Work, Integer> {}
  }

  static final ActorType<Work> LOOP =
      ActorType.of(
          "loop",
          Work.class,
          () ->
              (mailbox, ctx) -> {
                int handled = 0;
                for (Work work : mailbox) {
                  handle(work, handled++, ctx);
                  if (handled == MOST) {
                    return;
                  }
                }
              });

  static final ActorType<Work> EVENTS =
      ActorType.of(
          "events",
          Work.class,
          () ->
              Actor.handler(() -> {
                int[] handled = {0};
                return (work, ctx) -> {
                  handle(work, handled[0]++, ctx);
                  if (handled[0] == MOST) {
                    ctx.stop();
                  }
                };
              }));

  /// These actors end all the time, because their idle timeout is very short.
  static final ActorType<Work> IDLE =
      ActorType.of(
              "idle", Work.class, () -> Actor.handler(() -> (work, ctx) -> handle(work, 0, ctx)))
          .withIdleTimeout(Duration.ofNanos(100_000));

  static final List<ActorType<Work>> TYPES = List.of(LOOP, EVENTS, IDLE);

  private static void handle(Work work, int before, Context<Work> ctx) {
    switch (work) {
      case Work.Next it -> ctx.reply(it, before);
      case Work.Add(int number, var collector) -> collector.send(number);
      case Work.Crash _ -> throw new IllegalStateException("on demand");
    }
  }

  private static DevelopmentCluster cluster;
  private static int names;

  @BeforeAll
  static void begin() {
    cluster = DevelopmentCluster.start(2, LOOP, EVENTS, IDLE);
  }

  @AfterAll
  static void end() {
    cluster.close();
  }

  /// {@return references of both nodes to new actors}
  private static List<ActorRef<Work>> references(ActorType<Work> type) {
    return IntStream.range(0, 8)
        .mapToObj(i -> cluster.node(i % 2).actor(type, "a" + names++))
        .toList();
  }

  @ParameterizedTest
  @FieldSource("TYPES")
  @Tag("C-52")
  void eachWaitingRequestGetsReply(ActorType<Work> type) {
    for (ActorRef<Work> actor : references(type)) {
      List<CompletableFuture<Integer>> replies = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        replies.add(actor.askAsync(new Work.Next(), LONG));
      }
      replies.forEach(CompletableFuture::join);
    }
  }

  @ParameterizedTest
  @FieldSource("TYPES")
  @Tag("C-52")
  void messagesOfSenderStayInOrder(ActorType<Work> type) throws Exception {
    int count = 500;
    for (ActorRef<Work> actor : references(type)) {
      CompletableFuture<List<Integer>> all = new CompletableFuture<>();
      ActorRef<Integer> collector = cluster.node(0).spawn(collector(count, all));
      for (int i = 0; i < count; i++) {
        actor.send(new Work.Add(i, collector));
      }
      assertEquals(IntStream.range(0, count).boxed().toList(), all.get(30, TimeUnit.SECONDS));
    }
  }

  private static Actor<Integer> collector(int count, CompletableFuture<List<Integer>> all) {
    return (mailbox, _) -> {
      List<Integer> numbers = new ArrayList<>();
      for (int number : mailbox) {
        numbers.add(number);
        if (numbers.size() == count) {
          all.complete(numbers);
        }
      }
    };
  }

  /// One thread uses each name, so it knows whether the actor has just crashed, ended or become
  /// idle. None of these events may affect its next request.
  @ParameterizedTest
  @FieldSource("TYPES")
  @Tag("C-52")
  @Tag("long")
  void requestAfterEndReachesNextActor(ActorType<Work> type) {
    List<ActorRef<Work>> actors = references(type);
    for (int i = 0; i < 60; i++) {
      for (ActorRef<Work> actor : actors) {
        int before = actor.ask(new Work.Next(), LONG);
        assertEquals(0, before);
        switch (i % 3) {
          case 0 ->
              assertThrows(TargetStoppedException.class, () -> actor.ask(new Work.Crash(), LONG));
          case 1 -> actor.stop(ExitReason.shutdown("enough"));
          default -> {
            int _ = actor.ask(new Work.Next(), LONG);
            int _ = actor.ask(new Work.Next(), LONG);
          }
        }
      }
    }
  }
}
