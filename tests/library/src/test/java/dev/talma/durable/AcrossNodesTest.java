package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.bank.FastClock;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests stored messages between two nodes. With 20 senders, both nodes have some of them.
@Tag("long")
class AcrossNodesTest {
  private static final int SENDERS = 20;

  sealed interface Purse {
    /// Sends 1 to the purse `total`, and ends the purse.
    record Empty() implements Purse {}

    record Add() implements Purse {}

    record Read() implements Purse, Request<Purse, Integer> {}
  }

  private final MemoryStore store = new MemoryStore();
  private volatile boolean isBroken;

  private final ActorType<Purse> type =
      ActorType.of(
              "purse", Purse.class, () -> Actor.<Purse, Integer>stateful(() -> 0, this::handle))
          .withState(Integer.class)
          .withRetries(new Retries(1, Backoff.standard()))
          .durable();

  private final DevelopmentCluster cluster =
      DevelopmentCluster.start(
          2,
          node ->
              node.withTypes(type)
                  .withSystem(s ->
                      s.withStore(store)
                          .withTimeSource(new FastClock())
                          .withAskTimeout(Duration.ofMinutes(5))));

  private int handle(int sum, Purse message, Context<Purse> ctx) {
    switch (message) {
      case Purse.Empty() -> {
        ctx.system().actor(type, "total").send(new Purse.Add());
        ctx.deleteState();
        ctx.stopNow();
      }
      case Purse.Add() -> {
        if (isBroken) {
          throw new IllegalStateException("the purse is broken");
        }
        return sum + 1;
      }
      case Purse.Read read -> ctx.reply(read, sum);
    }
    return sum;
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static ActorId sender(int number) {
    return new ActorId("purse", "p" + number);
  }

  private void emptyAll() {
    IntStream.range(0, SENDERS)
        .forEach(i -> cluster.actor(type, sender(i).name()).send(new Purse.Empty()));
  }

  private void awaitAllAdded() {
    ActorRef<Purse> total = cluster.actor(type, "total");
    Await.untilPasses(
        Duration.ofSeconds(60),
        () -> {
          assertEquals(SENDERS, total.ask(new Purse.Read()));
          for (int i = 0; i < SENDERS; i++) {
            assertEquals(List.of(), store.read(sender(i)).map(Loaded::outbox).orElse(List.of()));
          }
        });
    assertEquals(0, cluster.node(0).parkedWork().count());
  }

  @Test
  @Tag("DU-23")
  void handledMessagesAreConfirmed() {
    emptyAll();
    awaitAllAdded();
  }

  @Test
  @Tag("DU-23")
  void anyNodeRetriesParkedWorkAndStoresNoStateForIt() {
    isBroken = true;
    emptyAll();
    ParkedWork parked = cluster.node(0).parkedWork();
    Await.untilPasses(Duration.ofSeconds(60), () -> assertEquals(SENDERS, parked.count()));
    isBroken = false;
    parked.list(SENDERS).forEach(item -> assertTrue(parked.retry(item.id())));
    awaitAllAdded();
    for (int i = 0; i < SENDERS; i++) {
      assertEquals(Optional.empty(), store.state(sender(i)));
    }
  }
}
