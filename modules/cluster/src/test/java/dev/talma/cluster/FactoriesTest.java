package dev.talma.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests factories of actor types that throw exceptions or block. Such a factory may affect only
/// the actors that it creates.
class FactoriesTest {
  private static final Duration LONG = Duration.ofSeconds(50);

  sealed interface Work {
    record Now() implements Work, Request<Work, String> {}

    record Later() implements Work, Request<Work, String> {}
  }

  private final BlockingQueue<ReplyTo<String>> deferred = new LinkedBlockingQueue<>();
  private final ActorType<Work> good = ActorType.of("good", Work.class, this::good);

  private Actor<Work> good() {
    return Actor.handler(() ->
        (msg, ctx) -> {
          switch (msg) {
            case Work.Now it -> ctx.reply(it, "now");
            case Work.Later it -> deferred.add(ctx.deferReply(it));
          }
        });
  }

  /// {@return the reference to an actor that lives on the second node}
  private static ActorRef<Work> far(DevelopmentCluster cluster, ActorType<Work> type) {
    Cluster there = cluster.node(1);
    for (int i = 0; ; i++) {
      if (there.owner(type, "n" + i).orElseThrow().id().equals(there.id())) {
        return cluster.actor(type, "n" + i);
      }
    }
  }

  @Test
  @Tag("C-12")
  void exceptionInFactoryAffectsOnlyItsOwnActor() throws Exception {
    ActorType<Work> broken =
        ActorType.of(
            "broken",
            Work.class,
            () -> {
              throw new NoClassDefFoundError("some/Driver");
            });
    try (var cluster = DevelopmentCluster.start(2, good, broken)) {
      CompletableFuture<String> open = far(cluster, good).askAsync(new Work.Later(), LONG);
      ReplyTo<String> later = deferred.poll(20, TimeUnit.SECONDS);
      CompletableFuture<String> ask = far(cluster, broken).askAsync(new Work.Now(), LONG);
      var failed = assertThrows(ExecutionException.class, () -> ask.get(20, TimeUnit.SECONDS));
      assertInstanceOf(RequestFailedException.class, failed.getCause());
      assertTrue(String.valueOf(failed.getCause().getCause()).contains("some/Driver"));
      later.reply("later");
      assertEquals("later", open.get(20, TimeUnit.SECONDS));
    }
  }

  @Test
  @Tag("C-12")
  void factoryThatBlocksDelaysOnlyItsOwnActor() throws Exception {
    CountDownLatch entered = new CountDownLatch(1);
    CountDownLatch go = new CountDownLatch(1);
    ActorType<Work> slow =
        ActorType.of(
            "slow",
            Work.class,
            () -> {
              entered.countDown();
              awaitNow(go);
              return good();
            });
    try (var cluster = DevelopmentCluster.start(2, good, slow)) {
      CompletableFuture<String> waits = far(cluster, slow).askAsync(new Work.Now(), LONG);
      assertTrue(entered.await(20, TimeUnit.SECONDS));
      assertEquals("now", far(cluster, good).ask(new Work.Now(), LONG));
      assertFalse(waits.isDone());
      go.countDown();
      assertEquals("now", waits.get(20, TimeUnit.SECONDS));
    } finally {
      go.countDown();
    }
  }

  private static void awaitNow(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
