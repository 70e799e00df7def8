package dev.talma.durable.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.NodeLostException;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterUnavailableException;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.jdbc.Instances;
import dev.talma.spi.TimeSource;
import dev.talma.store.Stores;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkerRestartTest {
  private static final Duration LONG = Duration.ofHours(1);
  private static final WorkflowType<String, String> ORDER =
      WorkflowType.resilient(
              "order", String.class, String.class, (_, flow) -> flow.receive(String.class))
          .withMessages(String.class)
          .withRole("worker");

  @TempDir Path folder;

  private DevelopmentCluster web(TimeSource time) {
    return DevelopmentCluster.start(
        1,
        c ->
            c.withTypes(ORDER.actors())
                .withSystem(s ->
                    s.withStore(Stores.sharedSqliteWithoutFlush(folder.resolve("shop.db")))
                        .withAskTimeout(LONG)
                        .withTimeSource(time)));
  }

  private static <T> Future<T> waiting(Callable<T> call) {
    var task = new FutureTask<>(call);
    Thread thread = Thread.ofPlatform().daemon().start(task);
    Await.until("a wait", () -> task.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
    return task;
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(booleans = {false, true})
  void callsWaitForTheNextWorker(boolean crashes) throws Exception {
    try (var cluster = web(TimeSource.system())) {
      Cluster web = cluster.node(0);
      Cluster worker = cluster.add(c -> c.withRoles("worker"));
      var order = ORDER.on(web, "1").start("tea");
      Future<String> result = waiting(() -> order.result(LONG));
      if (crashes) {
        cluster.crash(worker);
      } else {
        cluster.leave(worker);
      }
      cluster.awaitMembers();

      List<Future<?>> calls =
          List.of(
              waiting(order::status),
              waiting(() -> ORDER.on(web, "2").start("milk")),
              waiting(Executors.callable(() -> order.deliver("1", "paid"))));
      cluster.add(c -> c.withRoles("worker"));

      for (Future<?> call : calls) {
        call.get();
      }
      assertEquals("paid", result.get());
    }
  }

  record Ping() implements Request<Ping, Done> {}

  /// Calls to workflows and `askOnce` repeat a request after this failure.
  @Test
  void requestCountsAsNotSentIfTheWorkerClosesDuringTheStartOfItsActor() {
    var isStarting = new CompletableFuture<Done>();
    var isClosing = new CompletableFuture<Done>();
    ActorType<Ping> slow =
        ActorType.of(
                "slow",
                Ping.class,
                () -> {
                  isStarting.complete(Done.DONE);
                  Done _ = isClosing.join();
                  return Actor.<Ping>handler(() -> (ping, ctx) -> ctx.reply(ping));
                })
            .withRole("worker");
    try (var cluster = DevelopmentCluster.start(1, c -> c.withTypes(slow))) {
      Cluster worker = cluster.add(c -> c.withRoles("worker"));
      CompletableFuture<Done> reply = cluster.node(0).actor(slow, "1").askAsync(new Ping(), LONG);
      var isWaiting = new CompletableFuture<Done>();
      Actor<Ping> delaysTheClose =
          (mailbox, ctx) -> {
            isWaiting.complete(Done.DONE);
            for (Ping ping : mailbox) {
              ctx.reply(ping);
            }
            isClosing.complete(Done.DONE);
            Await.until("the asker has its outcome", reply::isDone);
          };
      var _ = worker.spawn(delaysTheClose.stopTimeout(LONG));
      Await.until("both actors wait", () -> isStarting.isDone() && isWaiting.isDone());

      cluster.leave(worker);

      var failure = assertInstanceOf(NodeLostException.class, reply.exceptionNow());
      assertTrue(failure.getMessage().contains("was not sent"), failure::getMessage);
    }
  }

  @Test
  void callWaitsOnlyForARoleThatANodeHadInTheLastFiveMinutes() {
    var time = new VirtualTime();
    try (var cluster = web(time)) {
      var order = ORDER.on(cluster.node(0), "1");
      assertThrows(ClusterUnavailableException.class, order::status);

      cluster.leave(cluster.add(c -> c.withRoles("worker")));
      cluster.awaitMembers();
      var noWorker =
          assertThrows(
              ClusterUnavailableException.class, () -> order.result(Duration.ofMillis(100)));

      time.advance(Duration.ofMinutes(5).minusSeconds(1));
      assertTrue(Instances.awaitsTakeover(cluster.node(0), "order", noWorker));

      time.advance(Duration.ofSeconds(1));
      assertThrows(ClusterUnavailableException.class, order::status);
    }
  }
}
