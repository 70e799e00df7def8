package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.Supervision;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a durable actor which restarts in order to resume keeps its backlog at a shutdown.
class ResumeAtCloseTest {
  private static final Duration LONG = Duration.ofMinutes(5);

  record Add(String number) implements Request<Add, Integer> {}

  private final Gate gate = Gate.closed("the first line");

  private void add(Add add, Context<Add> ctx) throws InterruptedException {
    gate.pass();
    int sum = ctx.saved(Integer.class).orElse(0) + Integer.parseInt(add.number());
    ctx.save(sum);
    ctx.reply(add, sum);
  }

  private void addOrResume(Add add, Context<Add> ctx) throws InterruptedException {
    try {
      add(add, ctx);
    } catch (NumberFormatException e) {
      ctx.resume(e);
    }
  }

  private Actor<Add> counter(String style) {
    return switch (style) {
      case "loop" ->
          (mailbox, ctx) -> {
            for (Add add : mailbox) {
              addOrResume(add, ctx);
            }
          };
      case "catching handler" -> Actor.<Add>handler(() -> this::addOrResume);
      default -> Actor.<Add>handler(() -> this::add).supervised(Supervision.resume());
    };
  }

  @ParameterizedTest
  @Tag("S-18")
  @ValueSource(strings = {"loop", "catching handler", "resuming handler"})
  void linesBehindABadOneAreStored(String style) {
    var type =
        ActorType.of("counter", Add.class, () -> counter(style)).withState(Integer.class).durable();
    var store = new MemoryStore();
    var first =
        ActorSystem.create(
            "import", s -> s.withStore(store).withStopTimeout(LONG).withShutdownTimeout(LONG));
    var counter = first.actor(type, "visits");
    for (int line = 1; line <= 20; line++) {
      counter.send(new Add(line == 10 ? "five" : "1"));
    }
    gate.awaitArrival();
    int backlog = counter.waiting();
    var closed = CompletableFuture.runAsync(first::close, Thread::startVirtualThread);
    Await.until("the stop behind the backlog", () -> counter.waiting() > backlog);
    gate.open();
    closed.join();

    try (var second = ActorSystem.create("import", s -> s.withStore(store))) {
      assertEquals(19, second.actor(type, "visits").ask(new Add("0")));
    }
  }

  @Test
  @Tag("E-6")
  @Tag("long")
  void durableLoopThatKeepsFailingLeavesOtherActorsTheirRestarts() {
    var failing =
        ActorType.of("mailer", Add.class, () -> counter("loop")).withState(Integer.class).durable();
    var system = ActorSystem.create("shop", s -> s.withStore(new MemoryStore()));
    var audited = new AtomicInteger();
    var mailerEnded = new CompletableFuture<Object>();
    ActorRef<String> audit =
        system.spawn(
            Actor.<String>handler(() ->
                    (line, _) -> {
                      var _ = mailerEnded.join(); // the mailer has used up its time
                      audited.addAndGet(Integer.parseInt(line));
                    })
                .supervised(Restart.always()));
    var mailer = system.actor(failing, "down"); // the younger actor stops first
    gate.open();
    assertEquals(1, mailer.ask(new Add("1")));
    var _ = mailer.onExit().thenAccept(mailerEnded::complete);
    for (int line = 1; line <= 30; line++) {
      mailer.send(new Add("the server is down"));
      audit.send(line == 10 ? "five" : "1");
    }
    system.close();
    assertEquals(29, audited.get());
  }
}
