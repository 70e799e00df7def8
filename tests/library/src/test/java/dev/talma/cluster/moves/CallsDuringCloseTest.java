package dev.talma.cluster.moves;

import static dev.talma.cluster.moves.BusyPatterns.BEGIN;
import static dev.talma.cluster.moves.Deploys.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.SystemClosedException;
import dev.talma.SystemSettings;
import dev.talma.TalmaException;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.moves.BusyPatterns.Event;
import dev.talma.cluster.moves.BusyPatterns.Message;
import dev.talma.cluster.moves.BusyPatterns.Read;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Work that a system has accepted can still use named actors and workflows while the system closes.
@Tag("CL-2")
class CallsDuringCloseTest {
  private final BusyPatterns patterns = new BusyPatterns();
  private final Gate gate = Gate.closed("the work", PATIENCE);
  private final List<String> results = new CopyOnWriteArrayList<>();
  private final ActorType<Message> counters = patterns.type("counter", _ -> {}, (_, _) -> {});
  private final ActorType<Message> ledgers =
      patterns.type("ledger", _ -> {}, (_, _) -> {}).durable();
  private final WorkflowType<Integer, Integer> bills =
      WorkflowType.resilient("bill", Integer.class, Integer.class, (cents, _) -> cents)
          .withKeepTrying(Duration.ZERO);

  private void call(ActorSystem system) {
    for (var type : List.of(counters, ledgers)) {
      for (String name : List.of("old", "fresh")) {
        try {
          results.add(system.actor(type, name).ask(new Read(), PATIENCE));
        } catch (TalmaException _) {
          results.add("closed");
        }
      }
    }
    var _ = bills.on(system, "1").start(7);
    results.add("billed");
  }

  /// The actors `old` start after the worker, so the usual order stops them before it.
  private Thread beginClose(ActorSystem system, ActorType<Message> worker) {
    system.actor(worker, "1").send(BEGIN);
    gate.awaitArrival();
    for (var type : List.of(counters, ledgers)) {
      system.actor(type, "old").send(new Event("kept"));
      assertEquals("kept", system.actor(type, "old").ask(new Read(), PATIENCE));
    }
    return Thread.ofPlatform().start(system::close);
  }

  private ActorSystem start(ActorType<Message> worker, boolean isNode) {
    ActorType<?>[] types = {worker, counters, ledgers, bills.actors()};
    UnaryOperator<SystemSettings> settings =
        s ->
            s.withStore(new MemoryStore())
                .withStopTimeout(PATIENCE)
                .withShutdownTimeout(PATIENCE)
                .withAskTimeout(PATIENCE);
    return isNode
        ? DevelopmentCluster.start(
                1, c -> c.withRoles("worker").withTypes(types).withSystem(settings))
            .node(0)
        : ActorSystem.create("shop", s -> settings.apply(s).withTypes(types));
  }

  @Test
  void messageStartsActorsExceptThoseInMemoryThatHaveStopped() throws InterruptedException {
    var worker =
        patterns.type(
            "worker",
            _ -> {},
            (_, ctx) -> {
              gate.pass();
              call(ctx.system());
            });
    ActorSystem system = start(worker, false);
    Thread closing = beginClose(system, worker);
    Await.until("the later actors have stopped", () -> system.find("/counter:old").isEmpty());
    assertThrows(SystemClosedException.class, () -> system.actor(ledgers, "from outside"));
    gate.open();
    assertTrue(closing.join(PATIENCE));
    assertEquals(List.of("closed", "new", "kept", "new", "billed"), results);
  }

  @Test
  void chainOfSendsDoesNotKeepTheSystemOpen() {
    var pages = new AtomicInteger();
    List<ActorType<Message>> crawler = new ArrayList<>();
    crawler.add(
        patterns.type(
            "page",
            _ -> {},
            (_, ctx) -> {
              gate.pass();
              try {
                ctx.system()
                    .actor(crawler.getFirst(), "next " + pages.incrementAndGet())
                    .send(BEGIN);
              } catch (SystemClosedException _) {
                results.add("closed");
              }
            }));
    ActorSystem system = start(crawler.getFirst(), false);
    var _ = beginClose(system, crawler.getFirst());
    Await.until("the later actors have stopped", () -> system.find("/counter:old").isEmpty());
    gate.open();
    Await.until("the end", system::isTerminated);
    assertEquals(List.of("closed"), results);
    assertEquals(2, pages.get());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("long")
  void jobFinishesBeforeAnyActorStopsAndMayUseThreads(boolean isNode) throws InterruptedException {
    var job =
        patterns
            .type(
                "job",
                _ -> {},
                (event, ctx) -> {
                  if (event.equals("begin")) {
                    ctx.remind("run", Duration.ofMillis(1), new Event("due"));
                  } else {
                    gate.pass();
                    ActorSystem system = ctx.system();
                    Thread.startVirtualThread(() -> call(system)).join();
                  }
                })
            .durable();
    Thread closing = beginClose(start(job, isNode), job);
    Await.until(
        "the close waits",
        () -> String.valueOf(LockSupport.getBlocker(closing)).contains("ShutdownJobDrain"));
    gate.open();
    assertTrue(closing.join(PATIENCE));
    assertEquals(List.of("kept", "new", "kept", "new", "billed"), results);
  }

  /// The job takes all 10 s of its own wait. With one budget, the writer would be killed 2 s later.
  @Test
  @Tag("long")
  void longJobLeavesTheOtherActorsTheirTime() {
    var job =
        patterns
            .type(
                "job",
                _ -> {},
                (event, ctx) -> {
                  if (event.equals("begin")) {
                    ctx.remind("run", Duration.ofMillis(1), new Event("due"));
                  } else {
                    gate.pass();
                  }
                })
            .durable();
    Actor<String> writer =
        (mailbox, _) -> {
          mailbox.forEach(results::add);
          results.add(
              new CompletableFuture<String>()
                  .completeOnTimeout("flushed", 3, TimeUnit.SECONDS)
                  .get());
        };
    try (var system =
        ActorSystem.create(
            "shop", s -> s.withStore(new MemoryStore()).withTypes(job).withStopTimeout(PATIENCE))) {
      system.actor(job, "1").send(BEGIN);
      gate.awaitArrival();
      var _ = system.spawn(writer);
    }
    assertEquals(List.of("flushed"), results);
  }
}
