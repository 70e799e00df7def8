package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.AskInterruptedException;
import dev.talma.Cancellable;
import dev.talma.Done;
import dev.talma.Overflow;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.actors.streams.Distance;
import dev.talma.actors.streams.Ends;
import dev.talma.observation.Counters;
import dev.talma.store.MemoryStore;
import dev.talma.streams.TopicType;
import dev.talma.support.FirstSetupIsQuick;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests a topic whose actor runs beside its subscribers, or on another node.
@ParameterizedClass
@EnumSource(Distance.class)
@FirstSetupIsQuick
class TopicsTest {
  static final Duration PATIENCE = DataTestBase.PATIENCE;
  static final TopicType<Price> PRICES = TopicType.of("prices", Price.class);

  @Parameter Distance distance;

  record Price(int cents) {}

  record Seen(String topic, Price price) {}

  /// Publishes a price. An odd price crashes the durable publisher afterwards.
  record Quote(int cents) implements Request<Quote, Done> {}

  /// {@return the prices that a new loop actor gets, whose subscriptions are confirmed}
  static List<Seen> subscribe(ActorSystem system, String... topics) {
    List<Seen> seen = Collections.synchronizedList(new ArrayList<>());
    var confirmed = new CompletableFuture<Done>();
    system.<Seen>spawn((mailbox, ctx) -> {
      for (String topic : topics) {
        Cancellable _ =
            PRICES.on(ctx.system(), topic).subscribe(ctx, price -> new Seen(topic, price));
      }
      confirmed.complete(Done.DONE);
      mailbox.forEach(seen::add);
    });
    confirmed.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    return seen;
  }

  static void awaitPrices(List<Integer> expected, List<Seen> seen) {
    Await.untilPasses(
        PATIENCE,
        () ->
            assertEquals(
                expected, List.copyOf(seen).stream().map(each -> each.price.cents).toList()));
  }

  @Test
  @Tag("DA-13")
  void actorsAndStreamsGetLaterMessagesOfTheirTopics() throws InterruptedException {
    try (Ends ends = distance.open(true, List.of(PRICES.actors()), List.of())) {
      ActorSystem system = ends.readers();
      PRICES.on(system, "gold").publish(new Price(0));
      List<Seen> both = subscribe(system, "gold", "tin");
      var streamed = new LinkedBlockingQueue<Price>();
      Thread reader =
          Thread.startVirtualThread(() ->
              assertThrows(
                  AskInterruptedException.class,
                  () -> PRICES.on(system, "gold").stream(new Price(-1)).forEach(streamed::add)));
      assertEquals(new Price(-1), streamed.take());
      ends.advance(Duration.ofDays(1));
      PRICES.on(system, "gold").publish(new Price(1));
      assertEquals(new Price(1), streamed.take());
      PRICES.on(system, "tin").publish(new Price(2));
      Await.untilPasses(
          PATIENCE,
          () ->
              assertEquals(
                  Set.of(new Seen("gold", new Price(1)), new Seen("tin", new Price(2))),
                  Set.copyOf(List.copyOf(both))));
      reader.interrupt();
      reader.join();
    }
  }

  @Test
  @Tag("DA-13")
  void subscriptionEndsWithItsRunAndLeavesNoActor() {
    try (Ends ends = distance.open(true, List.of(PRICES.actors()), List.of())) {
      ActorSystem system = ends.readers();
      ends.tolerateCrashes();
      long live = ends.count(Counters::live);
      List<Price> seen = new CopyOnWriteArrayList<>();
      ActorRef<Price> actor =
          system.spawn(
              Actor.<Price, Cancellable>stateful(
                      Price.class,
                      ctx -> PRICES.on(ctx.system(), "gold").subscribe(ctx, price -> price),
                      (subscription, price, _) -> {
                        seen.add(price);
                        assertNotEquals(0, price.cents);
                        return subscription;
                      })
                  .supervised(_ -> Restart.always()));
      ends.settle();
      PRICES.on(system, "gold").publish(new Price(0));
      ends.advance(Duration.ofMinutes(1));
      PRICES.on(system, "gold").publish(new Price(1));
      ends.settle();
      assertEquals(List.of(new Price(0), new Price(1)), seen);
      actor.stop();
      ends.advance(Duration.ofMinutes(5));
      assertEquals(live, ends.count(Counters::live), () -> system.snapshot().toString());
    }
  }

  @Test
  @Tag("DA-13")
  void messageOfDurablePublisherLeavesOnlyAfterItsCommit() {
    ActorType<Quote> dealer =
        ActorType.<Quote>of(
                "dealer",
                Quote.class,
                () ->
                    Actor.<Quote, Integer>stateful(
                        () -> 0,
                        (_, quote, ctx) -> {
                          PRICES.on(ctx.system(), "gold").publish(new Price(quote.cents));
                          if (quote.cents % 2 == 1) {
                            throw new IllegalStateException("odd");
                          }
                          ctx.reply(quote);
                          return quote.cents;
                        }))
            .withState(Integer.class)
            .durable();
    try (Ends ends = distance.open(PRICES.actors(), dealer)) {
      ActorSystem system = ends.readers();
      MemoryStore store = ends.store();
      List<Seen> seen = subscribe(system, "gold");
      assertThrows(AskException.class, () -> system.actor(dealer, "1").ask(new Quote(1)));
      ends.expectCrash(system.actor(dealer, "1"), IllegalStateException.class);
      system.actor(dealer, "1").ask(new Quote(2));
      awaitPrices(List.of(2), seen);
      store.hold();
      var reply = system.actor(dealer, "1").askAsync(new Quote(4));
      Await.until("the commit waits", PATIENCE, () -> store.waiting() > 0);
      PRICES.on(system, "gold").publish(new Price(3));
      awaitPrices(List.of(2, 3), seen);
      store.release();
      reply.join();
      awaitPrices(List.of(2, 3, 4), seen);
    }
  }

  @Test
  @Tag("DA-13")
  @Tag("long")
  void subscriberThatStaysBehindLosesItsOldestMessagesAndDelaysNoOther() {
    try (Ends ends = distance.open(PRICES.actors())) {
      ActorSystem system = ends.readers();
      List<Seen> quick = subscribe(system, "gold");
      List<Integer> slow = Collections.synchronizedList(new ArrayList<>());
      var confirmed = new CompletableFuture<Done>();
      var release = new CompletableFuture<Done>();
      Actor<Price> stuck =
          (mailbox, ctx) -> {
            Cancellable _ = PRICES.on(ctx.system(), "gold").subscribe(ctx, price -> price);
            confirmed.complete(Done.DONE);
            release.join();
            mailbox.forEach(price -> slow.add(price.cents));
          };
      system.spawn(stuck.bounded(10, Overflow.BLOCK));
      confirmed.join();
      List<Integer> all = IntStream.range(0, 3_000).boxed().toList();
      all.forEach(cents -> PRICES.on(system, "gold").publish(new Price(cents)));
      awaitPrices(all, quick);
      Await.untilPasses(
          PATIENCE, () -> assertEquals(1_990, ends.count(Counters::deadLettersTotal)));
      release.complete(Done.DONE);
      var kept = all.stream().filter(cents -> cents < 10 || cents >= 2_000).toList();
      Await.untilPasses(PATIENCE, () -> assertEquals(kept, List.copyOf(slow)));
    }
  }
}
