package dev.talma.micrometer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import dev.talma.streams.TopicType;
import dev.talma.testkit.Await;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestSystem;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the gauges of streams.
class StreamMetricsTest {
  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

  @Test
  @Tag("ST-17")
  void gaugesCountOpenStreamsAndSlowReaders() {
    try (var system =
        TestSystem.create(
            "home",
            test ->
                test.withVirtualTime()
                    .withSystem(it -> it.withMetrics(new TalmaMetrics(meters))))) {
      var news = TopicType.of("news", String.class).on(system, "all");
      Probe<String> fast = system.probe(news.stream("first"));
      var slow = new CompletableFuture<Flow.Subscription>();
      news.stream("first").latestOnly().subscribe(new WithoutDemand(slow));
      system
          .probe(TopicType.of("sports", String.class).on(system, "all").stream("first"))
          .expect("first");
      fast.expect("first");
      system.advance(Duration.ofMillis(999));
      assertEquals(List.of(2, 0), gauges("news"));
      news.publish("second");
      system.advance(Duration.ofMillis(1));
      assertEquals(List.of(2, 1), gauges("news"));
      assertEquals(List.of(1, 0), gauges("sports"));
      slow.join().request(1);
      system.await("the reader has caught up", () -> gauges("news").equals(List.of(2, 0)));
      fast.stop();
      slow.join().cancel();
      system.await("no stream is open", () -> gauges("news").equals(List.of(0, 0)));
    }
  }

  record Watch(ActorRef<String> to) implements Subscribe<Watch, String> {}

  @Test
  @Tag("ST-17")
  void nodeOfTheReaderCountsAStreamFromAnotherNode() {
    var news =
        ActorType.of(
            "news",
            Watch.class,
            () ->
                Actor.handler(
                    () -> (watch, ctx) -> Subscribers.of(ctx, Watch.class).add(watch, "first")));
    try (var cluster = DevelopmentCluster.start(1, news)) {
      var front =
          cluster.add(c -> c.withClient().withSystem(s -> s.withMetrics(new TalmaMetrics(meters))));
      var slow = new CompletableFuture<Flow.Subscription>();
      ActorStream.of(front, news, "all", Watch::new).subscribe(new WithoutDemand(slow));
      Await.untilPasses(() -> assertEquals(List.of(1, 1), gauges("news")));
      slow.join().request(1);
      Await.untilPasses(() -> assertEquals(List.of(1, 0), gauges("news")));
      slow.join().cancel();
      Await.untilPasses(() -> assertEquals(List.of(0, 0), gauges("news")));
      cluster.leave(front);
    }
  }

  private List<Integer> gauges(String type) {
    return Stream.of("open", "slow")
        .map(it -> (int) meters.get("talma.streams." + it).tag("type", type).gauge().value())
        .toList();
  }

  private record WithoutDemand(CompletableFuture<Flow.Subscription> subscription)
      implements Flow.Subscriber<String> {
    @Override
    public void onSubscribe(Flow.Subscription made) {
      subscription.complete(made);
    }

    @Override
    public void onNext(String event) {}

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onComplete() {}
  }
}
