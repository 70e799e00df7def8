package dev.talma.durable.classes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.otp.CallResult;
import dev.talma.otp.CastResult;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import dev.talma.store.MemoryStore;
import dev.talma.streams.TopicType;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// A message to or from a durable actor is copied at each call that can hand it over.
class CopiesAtTheCallTest {
  private static final TopicType<Batch> NEWS = TopicType.of("news", Batch.class);
  private static final Duration SECOND = Duration.ofSeconds(1);

  record Batch(List<String> items) implements Request<Batch, Integer> {}

  record Job(List<String> items, Runnable callback) {}

  record Page<T>(T content) {}

  enum Receiver {
    SPAWNED,
    NAMED,
    DURABLE
  }

  enum Call {
    SEND,
    TRY_SEND,
    SEND_WITH_REPLY_TO,
    ASK,
    ASK_ASYNC,
    CONTEXT_ASK,
    FORWARD,
    CAST
  }

  private final Queue<Batch> received = new ConcurrentLinkedQueue<>();
  private volatile Consumer<Context<Batch>> script = _ -> {};

  private final class Ledger extends GenServer<Batch, Integer> {
    @Override
    protected InitResult<Integer> init() {
      return ok(0);
    }

    @Override
    protected CallResult<Integer> handleCall(Request<Batch, ?> request, Integer count) {
      var batch = (Batch) request;
      received.add(batch);
      return reply(batch, count, count + 1);
    }

    @Override
    protected CastResult<Integer> handleCast(Batch batch, Integer count) {
      received.add(batch);
      return noReply(count + 1);
    }

    @Override
    protected CastResult<Integer> handleInfo(Batch batch, Integer count) {
      return handleCast(batch, count);
    }
  }

  private final ActorType<Batch> named = ledgers("named");
  private final ActorType<Batch> durable = ledgers("durable").durable();
  private final ActorType<Batch> plainSenders = senders("plain-sender");
  private final ActorType<Batch> durableSenders = senders("durable-sender").durable();
  private final TestSystem system =
      TestSystem.create(
          "bank",
          t ->
              t.withVirtualTime()
                  .withSystem(s ->
                      s.withStore(new MemoryStore())
                          .withTypes(named, durable, durableSenders, NEWS.actors())));

  private ActorType<Batch> ledgers(String name) {
    return ActorType.of(name, Batch.class, () -> GenServer.actor(Ledger::new))
        .withState(Integer.class);
  }

  /// An empty batch runs the script. The actor keeps any other batch, and changes its list.
  private ActorType<Batch> senders(String name) {
    return ActorType.statefulFrom(
        name,
        Batch.class,
        Integer.class,
        0,
        (count, batch, ctx) -> {
          if (batch.items.isEmpty()) {
            script.accept(ctx);
          } else {
            received.add(new Batch(List.copyOf(batch.items)));
            batch.items.add("changed by the receiver");
          }
          return count;
        });
  }

  @AfterEach
  void close() {
    system.close();
  }

  private void runIn(ActorType<Batch> senders, Consumer<Context<Batch>> code) {
    script = code;
    var _ = system.actor(senders, "1").askAsync(new Batch(List.of()));
    system.advanceThrough(Duration.ZERO);
  }

  private static Batch batch() {
    return new Batch(new ArrayList<>(List.of("tea")));
  }

  @ParameterizedTest
  @EnumSource(names = {"SPAWNED", "DURABLE"})
  @Tag("DU-65")
  void onlyReceiversInMemoryShareACopyAndOnlyWithinOneHandler(Receiver receiver) {
    List<ActorRef<Batch>> all =
        Stream.of("1", "2")
            .map(name ->
                receiver == Receiver.SPAWNED
                    ? system.spawn(GenServer.actor(Ledger::new))
                    : system.actor(durable, name))
            .toList();
    Batch batch = batch();
    Consumer<Context<Batch>> broadcast =
        _ ->
            all.forEach(to -> {
              var _ = to.askAsync(batch);
            });
    runIn(durableSenders, broadcast);
    runIn(durableSenders, broadcast);

    assertEquals(Collections.nCopies(4, batch), List.copyOf(received));
    Set<Object> lists = Collections.newSetFromMap(new IdentityHashMap<>());
    received.forEach(it -> lists.add(it.items));
    assertFalse(lists.contains(batch.items));
    assertEquals(receiver == Receiver.SPAWNED ? 2 : 4, lists.size());
  }

  static Stream<Arguments> calls() {
    return Stream.of(Call.values())
        .flatMap(call ->
            Stream.of(Receiver.values())
                .flatMap(to -> Stream.of(true, false).map(it -> Arguments.of(call, to, it))));
  }

  @ParameterizedTest
  @MethodSource("calls")
  @Tag("DU-65")
  void messageIsCopiedIfEitherSideIsDurable(Call call, Receiver receiver, boolean isSenderDurable) {
    ActorRef<Batch> to =
        switch (receiver) {
          case SPAWNED -> system.spawn(GenServer.actor(Ledger::new));
          case NAMED -> system.actor(named, "1");
          case DURABLE -> system.actor(durable, "1");
        };
    ActorRef<Integer> replies = system.spawn(Actor.handler(() -> (_, _) -> {}));
    Batch batch = batch();
    runIn(
        isSenderDurable ? durableSenders : plainSenders,
        ctx -> {
          script = _ -> {};
          switch (call) {
            case SEND -> to.send(batch);
            case TRY_SEND -> assertEquals(true, to.trySend(batch));
            case SEND_WITH_REPLY_TO -> to.send(batch, replies);
            case ASK -> assertEquals(0, to.ask(batch));
            case ASK_ASYNC -> to.askAsync(batch);
            case CONTEXT_ASK -> ctx.ask(to, batch, _ -> new Batch(List.of()));
            case FORWARD -> ctx.forward(batch, to);
            case CAST -> GenServer.cast(to, batch);
          }
          batch.items.clear();
        });
    if (isSenderDurable || receiver == Receiver.DURABLE) {
      assertEquals(List.of(batch()), List.copyOf(received));
    } else {
      assertSame(batch, received.remove());
    }
  }

  @Test
  @Tag("DU-65")
  void eachPeriodOfATimerAndAReminderGetsItsOwnCopy() {
    runIn(
        durableSenders,
        ctx -> {
          Batch batch = batch();
          var _ = ctx.scheduleEvery(batch, SECOND);
          ctx.remindEvery("again", SECOND, batch);
          batch.items.clear();
        });
    system.advanceThrough(SECOND.multipliedBy(3));
    assertEquals(Stream.generate(() -> batch()).limit(6).toList(), List.copyOf(received));
  }

  @Test
  @Tag("DU-65")
  void eachDurableSubscriberOfATopicGetsItsOwnCopyOfAnEvent() {
    script = ctx -> NEWS.on(system, "all").subscribe(ctx, batch -> batch);
    Stream.of("ada", "bob")
        .forEach(name -> system.actor(durableSenders, name).send(new Batch(List.of())));
    system.settle();
    runIn(
        durableSenders,
        _ -> {
          Batch batch = batch();
          NEWS.on(system, "all").publish(batch);
          batch.items.clear();
        });
    assertEquals(List.of(batch(), batch()), List.copyOf(received));
  }

  @Test
  @Tag("DU-65")
  @SuppressWarnings("JdkObsolete") // a copy keeps that class
  void onlyAValueWithAnExactCopyIsCopied() {
    Queue<Object> seen = new ConcurrentLinkedQueue<>();
    Handler<Object> keeper = (message, _) -> seen.add(message);
    ActorRef<Object> child = system.spawn(Actor.handler(() -> keeper));
    List<Object> same =
        List.of(
            new Batch(List.of("tea")),
            new Job(List.of("tea"), () -> {}),
            new Page<>(new ConcurrentLinkedQueue<>()));
    List<Object> copied =
        List.of(
            batch().items,
            new Page<>(batch()),
            List.of(batch()),
            new Job(batch().items, () -> {}),
            new LinkedList<>(List.of("tea")));
    runIn(durableSenders, _ -> Stream.concat(same.stream(), copied.stream()).forEach(child::send));
    same.forEach(each -> assertSame(each, seen.remove()));
    for (Object each : copied) {
      assertEquals(each, seen.element());
      assertNotSame(each, seen.remove());
    }
  }
}
