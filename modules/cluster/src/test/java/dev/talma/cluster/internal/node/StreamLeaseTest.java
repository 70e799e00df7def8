package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import dev.talma.testkit.Await;
import dev.talma.testkit.Probe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the events that are on their way to a subscriber when the lease of the node ends.
class StreamLeaseTest {
  private record Watch(ActorRef<String> to) implements Subscribe<Watch, String> {}

  private static final ActorType<Watch> TYPE =
      ActorType.of(
          "feed",
          Watch.class,
          _ ->
              Actor.handler(
                  () -> (watch, ctx) -> Subscribers.of(ctx, Watch.class).add(watch, "one", "two")));

  private final OneNode node = new OneNode(TYPE);

  @AfterEach
  void close() {
    node.lease(true);
    node.close();
  }

  @Test
  @Tag("C-45")
  void eventsWaitUntilTheLeaseIsBack() {
    node.form();
    ActorSystem system = node.gateway().local();
    Probe<String> reader = Probe.in(system, "reader");
    var sender = new CompletableFuture<Thread>();
    // The lookup runs in the child that passes the events on, before its first event.
    ActorRef<String> endsLease =
        system.via(
            "reader",
            () -> {
              if (StackWalker.getInstance()
                      .walk(all -> all.anyMatch(it -> it.getClassName().endsWith(".Hub")))
                  && sender.complete(Thread.currentThread())) {
                node.lease(false);
              }
              return Optional.of(reader.ref());
            });
    var end = node.actor(TYPE, "news").askAsync(new Watch(endsLease), Duration.ofMinutes(1));
    Await.until(
        "the child waits for the lease",
        () -> sender.isDone() && LockSupport.getBlocker(sender.join()) instanceof ActorRef<?>);
    assertEquals(List.of(), reader.drain());
    node.lease(true);
    assertEquals(List.of("one", "two"), reader.receiveAll(2));
    assertFalse(end.isDone());
  }
}
