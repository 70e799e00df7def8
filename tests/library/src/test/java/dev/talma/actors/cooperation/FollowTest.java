package dev.talma.actors.cooperation;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Cancellable;
import dev.talma.Context;
import dev.talma.Overflow;
import dev.talma.Selection;
import dev.talma.Stash;
import dev.talma.actors.cooperation.Feeds.Crash;
import dev.talma.actors.cooperation.Feeds.Do;
import dev.talma.actors.cooperation.Feeds.Emit;
import dev.talma.actors.cooperation.Feeds.Ended;
import dev.talma.actors.cooperation.Feeds.Ping;
import dev.talma.actors.cooperation.Feeds.Reader;
import dev.talma.actors.cooperation.Feeds.Seen;
import dev.talma.actors.cooperation.Feeds.Source;
import dev.talma.actors.cooperation.Feeds.Watch;
import dev.talma.actors.streams.Distance;
import dev.talma.actors.streams.Ends;
import dev.talma.streams.ActorStream;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestActors;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests an actor that follows a stream, on one machine and on virtual time.
@ParameterizedClass
@EnumSource(Variant.class)
class FollowTest {
  private final Variant variant;
  private final Feeds feeds;
  private final Ends ends;
  private final ActorSystem system;
  private final ActorType<Reader> readers;
  private final ActorType<Reader> moving;
  private final ActorRef<Source> source;
  private final ActorStream<Integer> stream;
  private final CompletableFuture<Cancellable> subscription = new CompletableFuture<>();

  FollowTest(Variant variant) {
    this.variant = variant;
    feeds = new Feeds(variant);
    readers = feeds.reader.withIdleTimeout(ofSeconds(2));
    moving = TestActors.moving(variant.type("moving", Reader.class, feeds::follow, feeds::read));
    ends = distance().open(true, List.of(feeds.source), List.of(readers, moving));
    ends.tolerateCrashes();
    system = ends.readers();
    source = system.actor(feeds.source, "a");
    stream = ActorStream.of(system, feeds.source, "a", Watch::new);
  }

  Distance distance() {
    return Distance.LOCAL;
  }

  @AfterEach
  void close() {
    ends.close();
  }

  private ActorRef<Reader> start(ActorType<Reader> type) {
    ActorRef<Reader> reader = system.actor(type, "a");
    reader.ask(new Ping());
    ends.advance(ofSeconds(5));
    return reader;
  }

  private ActorRef<Reader> spawn(Consumer<Context<Reader>> start) {
    ActorRef<Reader> reader = system.spawn(variant.actor(start, feeds::read));
    ends.settle();
    return reader;
  }

  private int emit(int from, int count) {
    int subscribers = source.ask(new Emit(from, count));
    ends.settle();
    return subscribers;
  }

  private void assertSeen(ActorRef<Reader> reader, Object... expected) {
    ends.settle();
    assertEquals(List.of(expected), feeds.seenBy(reader));
  }

  private void assertFollowsThroughCrashes(ActorRef<Reader> reader) {
    feeds.seenBy(reader).clear();
    emit(1, 2);
    source.send(Do.CRASH);
    ends.advance(ofSeconds(2));
    emit(3, 1);
    reader.send(new Crash());
    ends.advance(ofSeconds(2));
    assertEquals(1, emit(4, 1));
    source.send(Do.COMPLETE);
    assertSeen(reader, 1, 2, 0, 3, 0, 4, "end");
  }

  @Test
  @Tag("ST-20")
  void actorGetsEventsThroughCrashesAndIsIdleOnlyAfterTheEnd() {
    assertFollowsThroughCrashes(start(readers));
    ends.advance(ofSeconds(5));
    assertEquals(List.of(), system.runningNames(readers, "", 9));
  }

  @Test
  @Tag("ST-20")
  void subscriptionOfTheInitializationCodeIsNoLossAtAMove() {
    assertFollowsThroughCrashes(start(moving));
  }

  @Test
  @Tag("ST-20")
  void shutdownGivesNoLastMessage() {
    ActorRef<Reader> reader = start(readers);
    source.ask(new Emit(1, 500));
    system.close();
    assertTrue(feeds.seenBy(reader).stream().allMatch(Integer.class::isInstance));
  }

  @Test
  @Tag("ST-20")
  void endOfTheActorLeavesNoSubscriber() {
    ActorRef<Reader> reader = spawn(ctx -> stream.subscribe(ctx, Seen::new, Ended::new));
    assertEquals(1, emit(1, 0));
    reader.stop();
    ends.settle();
    assertEquals(0, emit(1, 1));
    assertSeen(reader, 0);
  }

  @Test
  @Tag("ST-20")
  void actorThatStopsAllItsChildrenIsToldThatTheStreamHasEnded() {
    ActorRef<Reader> reader =
        spawn(ctx -> {
          stream.subscribe(ctx, Seen::new, Ended::new);
          ctx.children().forEach(ActorRef::kill);
        });
    // If the kill meets the child while it subscribes, the cause is an ActorStoppingException.
    List<Object> seen = feeds.seenBy(reader);
    Await.until(
        "the failure",
        () -> seen.contains("IllegalStateException") || seen.contains("ActorStoppingException"));
  }

  @Test
  @Tag("ST-20")
  void onlyTheActorMaySubscribe() {
    var context = new CompletableFuture<Context<Reader>>();
    var _ = spawn(context::complete);
    assertThrows(
        IllegalStateException.class, () -> stream.subscribe(context.join(), Seen::new, Ended::new));
    assertEquals(0, emit(1, 0));
  }

  @Test
  @Tag("ST-21")
  void burstOfABuffersSizeArrivesInOrder() {
    ActorRef<Reader> reader = spawn(ctx -> stream.subscribe(ctx, Seen::new, Ended::new));
    emit(1, 999);
    assertSeen(reader, IntStream.range(0, 1_000).boxed().toArray());
  }

  /// {@return a reader with a tiny mailbox, which was busy with the first event during 100 others}
  private ActorRef<Reader> overrun(
      ActorStream<Integer> events, Function<Integer, Reader> toMessage, Runnable whileBusy) {
    Gate busy = ends.gate("busy");
    ActorRef<Reader> reader =
        system.spawn(
            variant
                .<Reader>actor(
                    ctx -> subscription.complete(events.subscribe(ctx, toMessage, Ended::new)),
                    (message, ctx) -> {
                      feeds.read(message, ctx);
                      busy.pass();
                    })
                .bounded(1, Overflow.REJECT));
    busy.awaitArrival();
    emit(1, 100);
    whileBusy.run();
    busy.open();
    return reader;
  }

  private ActorRef<Reader> overrun(ActorStream<Integer> events) {
    return overrun(events, Seen::new, () -> {});
  }

  @Test
  @Tag("ST-21")
  void slowActorGetsOneBufferAndThenThePolicyOfTheStream() {
    assertSeen(overrun(stream.withBuffer(2)), 0, 1, 2, "SlowSubscriberException");
    assertSeen(overrun(stream.withBuffer(2).droppingOldest(n -> (int) -n)), 0, 1, 2, -96, 99, 100);
    assertSeen(overrun(stream.latestOnly()), 0, 1, 100);
  }

  @Test
  @Tag("ST-21")
  void cancelDropsTheEventsInTheMailbox() {
    assertSeen(overrun(stream, Seen::new, () -> subscription.join().cancel()), 0);
    assertEquals(0, emit(1, 0));
  }

  @Test
  @Tag("ST-22")
  void functionThatThrowsOrReturnsNullGivesOneLastMessage() {
    assertSeen(overrun(stream, n -> new Seen(2 / (2 - n)), () -> {}), 1, 2, "ArithmeticException");
    assertSeen(
        overrun(stream, n -> n == 1 ? null : new Seen(n), () -> {}), 0, "NullPointerException");
    assertSeen(
        overrun(stream.latestOnly().droppingOldest(this::noGap)),
        0,
        1,
        "UnsupportedOperationException");
    assertEquals(0, emit(1, 0));
  }

  private Integer noGap(long lost) {
    throw new UnsupportedOperationException("planned for " + lost);
  }

  @Test
  @Tag("ST-22")
  void functionForTheEndThatThrowsCrashesTheActor() {
    var _ =
        spawn(ctx ->
            stream.subscribe(
                ctx,
                Seen::new,
                _ -> {
                  throw new IllegalStateException("planned");
                }));
    source.send(Do.COMPLETE);
    ends.settle();
    assertEquals(1, system.counters().restarts());
  }

  @Test
  @Tag("ST-20")
  void selectiveReceiveAndStashKeepTheEvents() {
    ActorRef<Reader> reader =
        system.spawn((mailbox, ctx) -> {
          stream.subscribe(ctx, Seen::new, Ended::new);
          Reader two = new Seen(2);
          feeds.read(
              mailbox.receive(it -> it.equals(two) ? Selection.take(it) : Selection.skip()), ctx);
          var stash = Stash.of(ctx, 9);
          while (!(mailbox.take() instanceof Ended)) {
            stash.stash();
          }
          stash.stash();
          stash.unstashAll();
          for (Reader message : mailbox) {
            feeds.read(message, ctx);
          }
        });
    ends.settle();
    emit(1, 3);
    source.send(Do.COMPLETE);
    assertSeen(reader, 2, 0, 1, 3, "end");
  }

  @Test
  @Tag("ST-20")
  void nextRunGetsNoStashedMessageOfAnEndedStream() {
    var isFirstRun = new AtomicBoolean(true);
    var stash = new CompletableFuture<Stash<Reader>>();
    ActorRef<Reader> reader =
        system.spawn(
            variant.actor(
                ctx -> {
                  if (isFirstRun.get()) {
                    stash.complete(Stash.of(ctx, 9));
                    stream.subscribe(ctx, Seen::new, Ended::new);
                  }
                },
                (message, ctx) -> {
                  if (message instanceof Crash || !isFirstRun.get()) {
                    isFirstRun.set(false);
                    feeds.read(message, ctx);
                  } else {
                    stash.join().stash();
                  }
                }));
    ends.settle();
    source.send(Do.COMPLETE);
    ends.settle();
    reader.send(new Crash());
    assertSeen(reader);
    assertEquals(1, system.counters().restarts());
  }
}
