package dev.talma.durable.classes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestSystem;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A durable actor sends work to a named actor in memory whose messages no store can keep.
class UnstorableProtocolTest {
  record Work(Runnable task) implements Request<Work, Done> {}

  record Pay() implements Request<Pay, Done> {}

  private static final ActorType<Work> WORKERS =
      ActorType.of(
          "worker",
          Work.class,
          () ->
              (mailbox, ctx) -> {
                for (Work work : mailbox) {
                  work.task().run();
                  ctx.reply(work);
                }
              });

  private final AtomicInteger runs = new AtomicInteger();
  private final Work work = new Work(runs::incrementAndGet);

  @AutoClose
  private final TestSystem system =
      TestSystem.create("test", test -> test.withSystem(it -> it.withStore(new MemoryStore())));

  private void pay(BiConsumer<ActorRef<Work>, Context<Pay>> code) {
    Actor.Step<Pay, Integer> step =
        (balance, pay, ctx) -> {
          code.accept(ctx.system().actor(WORKERS, "w"), ctx);
          ctx.reply(pay);
          return balance - 1;
        };
    var type = ActorType.statefulFrom("purse", Pay.class, Integer.class, 100, step).durable();
    system.actor(type, "ada").ask(new Pay());
  }

  @Test
  @Tag("DU-25")
  void sendIsRejected() {
    var failure = assertThrows(AskException.class, () -> pay((worker, _) -> worker.send(work)));
    assertTrue(failure.toString().contains("a crash would lose this one"), failure::toString);
    assertEquals(0, runs.get());
    var _ = system.crashes().expect(IllegalArgumentException.class);
  }

  @Test
  @Tag("DU-25")
  void askIsSent() {
    pay((worker, _) -> worker.ask(work));
    assertEquals(1, runs.get());
  }

  @Test
  @Tag("DU-25")
  void childPassesTheMessageOn() {
    pay((worker, ctx) -> ctx.<Work>spawn((mailbox, _) -> worker.send(mailbox.take())).send(work));
    Await.until("the work has run", () -> runs.get() == 1);
  }
}
