package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import dev.talma.Overflow;
import dev.talma.Request;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.support.LoggedErrors;
import dev.talma.support.Rounds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Lets a node leave whose named actors have a state in memory, and children that are slow to end.
class GeneratedFamiliesTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(1);
  private static final int PARENTS = 8;

  /// What a child does after it has been asked to stop.
  enum Habit {
    IDLE,
    SLOW,
    BLOCKED,
    ASKS,
    JOINS,
    FILLS_MAILBOX,
    IGNORES_INTERRUPTS
  }

  sealed interface Message {}

  record Begin(int state) implements Message, Request<Message, Integer> {}

  record Get() implements Message, Request<Message, Integer> {}

  record Family(boolean isLoop, List<Habit> habits) {}

  private final Map<String, Family> families = new HashMap<>();
  private final Queue<ActorRef<?>> children = new ConcurrentLinkedQueue<>();
  private final CountDownLatch never = new CountDownLatch(1);
  private final CompletableFuture<Void> testEnded = new CompletableFuture<>();
  private final LoggedErrors log = new LoggedErrors(Level.WARN);

  @AfterEach
  void close() {
    testEnded.complete(null);
    log.close();
  }

  private Actor<String> child(Habit habit, ActorRef<Message> parent) {
    return (mailbox, _) -> {
      mailbox.forEach(_ -> {});
      switch (habit) {
        case IDLE -> {}
        case SLOW -> assertFalse(never.await(150, TimeUnit.MILLISECONDS));
        case BLOCKED -> never.await();
        case ASKS -> parent.ask(new Get(), PATIENCE);
        case JOINS -> parent.askAsync(new Get(), PATIENCE).join();
        case FILLS_MAILBOX -> {
          IntStream.range(0, 5).forEach(_ -> parent.send(new Get()));
          parent.ask(new Get(), PATIENCE);
        }
        case IGNORES_INTERRUPTS -> testEnded.join();
      }
    };
  }

  private Actor<Message> parent(String name) {
    Family family = families.get(name);
    Handler<Message> handler =
        new Handler<>() {
          @Override
          public void init(Context<Message> ctx) {
            var _ = ctx.saved(Integer.class);
          }

          @Override
          public void handle(Message message, Context<Message> ctx) {
            GeneratedFamiliesTest.this.handle(family, message, ctx);
          }
        };
    Actor<Message> loop =
        (mailbox, ctx) -> {
          handler.init(ctx);
          for (Message message : mailbox) {
            handle(family, message, ctx);
          }
        };
    return (family.isLoop() ? loop : Actor.handler(() -> handler)).bounded(2, Overflow.BLOCK);
  }

  private void handle(Family family, Message message, Context<Message> ctx) {
    switch (message) {
      case Begin begin -> {
        ctx.save(begin.state());
        family.habits().forEach(habit -> children.add(ctx.spawn(child(habit, ctx.self()))));
        ctx.reply(begin, begin.state());
      }
      case Get get -> ctx.reply(get, ctx.saved(Integer.class).orElse(0));
    }
  }

  /// Starts the parents on one node, lets that node leave, and checks their states and children.
  private void leaveWith(List<Family> all, Duration leaveTimeout) {
    var type = ActorType.of("parent", Message.class, this::parent).withState(Integer.class);
    try (var cluster =
        DevelopmentCluster.start(2, c -> c.withTypes(type).withLeaveTimeout(leaveTimeout))) {
      List<String> names =
          Stream.iterate(0, i -> i + 1)
              .map(i -> "p" + i)
              .filter(it -> cluster.node(0).owner(type, it).orElseThrow().name().equals("node-2"))
              .limit(all.size())
              .toList();
      IntStream.range(0, all.size()).forEach(i -> families.put(names.get(i), all.get(i)));
      for (int i = 0; i < all.size(); i++) {
        cluster.node(0).actor(type, names.get(i)).ask(new Begin(100 + i), PATIENCE);
      }

      cluster.leave(cluster.node(1));

      assertEquals(List.of(), children.stream().filter(ActorRef::isAlive).toList());
      for (int i = 0; i < all.size(); i++) {
        int state = cluster.node(0).actor(type, names.get(i)).ask(new Get(), PATIENCE);
        assertEquals(100 + i, state, all.get(i).toString());
      }
    }
  }

  static LongStream seeds() {
    long first = Long.getLong("talma.seed", 1);
    return LongStream.range(first, first + Rounds.size(2, 10));
  }

  @ParameterizedTest
  @Tag("C-67")
  @MethodSource("seeds")
  @Tag("long")
  @Tag("rounds")
  void stateIsWholeAndEachChildHasEnded(long seed) {
    var random = new Random(seed);
    List<Family> all = new ArrayList<>();
    for (int i = 0; i < PARENTS; i++) {
      // A family has few habits, or the worst one would hide all others.
      List<Habit> habits =
          random.ints(2, 0, Habit.values().length).mapToObj(it -> Habit.values()[it]).toList();
      int size = random.nextInt(random.nextBoolean() ? 4 : 61);
      all.add(new Family(i % 2 == 0, random.ints(size, 0, 2).mapToObj(habits::get).toList()));
    }
    leaveWith(all, LEAVE_TIMEOUT);
  }

  @Test
  @Tag("C-67")
  @Tag("gate")
  void quickChildCleansUpBehindABlockedOneAndTheLogNamesBoth() {
    leaveWith(List.of(new Family(true, List.of(Habit.IDLE, Habit.BLOCKED))), LEAVE_TIMEOUT);

    assertEquals(
        List.of(ExitReason.shutdown(), ExitReason.killed()),
        children.stream().map(it -> it.exitReason().orElseThrow()).toList());
    String warning = log.next("only wait for their children");
    assertTrue(warning.contains("stopsChildrenTogether()"), warning);
    children.forEach(child -> assertTrue(warning.contains(child.path()), warning));
    assertEquals(List.of(), log.all("have not finished their last message"));
  }

  @Test
  @Tag("C-67")
  @Tag("gate")
  @Tag("F-12")
  void childrenThatAskDoNotDelayTheMove() {
    List<Habit> habits = List.of(Habit.ASKS, Habit.SLOW, Habit.ASKS);
    leaveWith(List.of(new Family(true, habits), new Family(false, habits)), PATIENCE);

    assertEquals(List.of(), log.all("only wait for their children"));
    children.forEach(it -> assertFalse(it.exitReason().orElseThrow().equals(ExitReason.killed())));
  }
}
