package dev.talma.durable.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.durable.ActorId;
import dev.talma.durable.AtDesk;
import dev.talma.durable.Loaded;
import dev.talma.durable.Spy;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests senders with more stored messages than they keep in memory.
@ParameterizedClass
@EnumSource
@Tag("long")
class BacklogTest extends AtDesk {
  private static final int MANY = 2_500;
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /// The state of a receiver is the number of its messages, which have to come in their order.
  private final Map<String, Integer> counts = new ConcurrentHashMap<>();

  private final AtomicInteger largestPage = new AtomicInteger();
  private final Semaphore gate = new Semaphore(0);
  private final AtomicBoolean isStuck = new AtomicBoolean(true);
  private ActorType<Counted> receiver;

  sealed interface Counted {
    record Next(int number) implements Counted {}

    record Count() implements Counted, Request<Counted, Integer> {}
  }

  @BeforeEach
  void addReceivers() {
    receiver =
        ActorType.<Counted>of("receiver", Counted.class, this::counter)
            .withState(Integer.class)
            .durable();
    desk.addType(receiver);
    desk.useStore(
        Spy.on(
            desk.store,
            (_, _, call) -> {
              Object result = call.run();
              if (result instanceof List<?> list) {
                largestPage.accumulateAndGet(messagesIn(list), Math::max);
              }
              return result;
            }));
  }

  private static int messagesIn(List<?> result) {
    return result.stream()
        .mapToInt(each ->
            switch (each) {
              case Loaded loaded -> loaded.outbox().size();
              case StoredMessage _ -> 1;
              default -> 0;
            })
        .sum();
  }

  private Actor<Counted> counter(String name) {
    return Actor.stateful(
        () -> 0,
        (count, message, ctx) -> {
          if (name.equals("stuck") && isStuck.get()) {
            gate.acquire();
          }
          if (message instanceof Counted.Count request) {
            ctx.reply(request, count);
            return count;
          }
          assertEquals(new Counted.Next(count), message);
          counts.put(name, count + 1);
          return count + 1;
        });
  }

  private void send(Context<?> ctx, String to, int count) {
    ActorRef<Counted> target = ctx.system().actor(receiver, to);
    IntStream.range(0, count).forEach(number -> target.send(new Counted.Next(number)));
  }

  private void free() {
    isStuck.set(false);
    gate.release();
  }

  @AfterEach
  void freeAtLast() {
    free();
  }

  private void awaitAll(String name, int count) {
    new ClockDriver(desk.time, PATIENCE, List::of)
        .jumpUntil(
            Duration.ofMillis(100),
            () -> {
              assertEquals(count, counts.get(name));
              assertEquals(0, desk.store.lastMessage(new ActorId("desk", "sender")));
            });
    assertEquals(0, desk.system().parkedWork().count());
    assertTrue(largestPage.get() <= 1_000, largestPage + " messages were read at once");
  }

  @Test
  @Tag("DU-39")
  void stuckReceiverHoldsBackNoOtherReceiver() {
    desk.run("sender", ctx -> send(ctx, "stuck", MANY));
    desk.run("sender", ctx -> send(ctx, "free", MANY));
    Await.until("the other has all", PATIENCE, () -> counts.getOrDefault("free", 0) == MANY);
    free();
    awaitAll("stuck", MANY);
  }

  @Test
  @Tag("DU-39")
  void askComesAfterAllEarlierMessages() {
    desk.run(
        "sender",
        ctx -> {
          send(ctx, "free", MANY);
          ctx.stored();
          var count = ctx.system().actor(receiver, "free").ask(new Counted.Count(), PATIENCE);
          assertEquals(MANY, count);
        });
    awaitAll("free", MANY);
  }

  @Test
  @Tag("DU-39")
  void senderThatHasEndedDeliversAll() {
    desk.run(
        "sender",
        ctx -> {
          send(ctx, "stuck", MANY);
          ctx.stopNow();
        });
    free();
    awaitAll("stuck", MANY);
  }

  @Test
  @Tag("DU-39")
  void nextActorOfSenderGoesOnWithMessagesOnTheirWay() {
    desk.run(
        "sender",
        ctx -> {
          send(ctx, "stuck", MANY);
          ctx.stopNow();
        });
    desk.run("sender", _ -> {});
    free();
    awaitAll("stuck", MANY);
  }

  @Test
  @Tag("DU-39")
  void backlogIsLoadedInPagesAfterRestart() {
    desk.run("sender", ctx -> send(ctx, "stuck", MANY));
    Await.until("the receiver hangs", gate::hasQueuedThreads);
    ActorSystem first = desk.system();
    Thread closing = Thread.ofPlatform().start(desk::close);
    Await.until(
        "the system has closed",
        PATIENCE,
        () -> {
          desk.time.advance(Duration.ofSeconds(1));
          return !closing.isAlive();
        });
    assertEquals(null, counts.get("stuck"));
    free();
    assertTrue(desk.system() != first);
    awaitAll("stuck", MANY);
  }

  @Test
  @Tag("DU-39")
  void backlogSurvivesOutageAndChangeOfOwner() {
    desk.run("sender", ctx -> send(ctx, "stuck", MANY));
    Await.until("the receiver hangs", PATIENCE, gate::hasQueuedThreads);
    desk.store.takeOver(new ActorId("desk", "sender"));
    desk.store.disconnect();
    free();
    Await.until("the receiver works", () -> counts.containsKey("stuck"));
    desk.store.reconnect();
    new ClockDriver(desk.time, PATIENCE, List::of)
        .jumpUntil(
            Duration.ofSeconds(1),
            () -> assertEquals(MANY, counts.get("stuck"), "a search has started the sender again"));
    awaitAll("stuck", MANY);
  }
}
