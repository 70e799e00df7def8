package dev.talma.cluster.engines;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.TaskResult;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.Timing;
import dev.talma.support.JavaProcess;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.io.BufferedReader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/// A JVM exits while its system is open, and the program has no hook that closes it.
@Tag("long")
@Timeout(120)
class JvmExitTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final int CARTS = 20;

  /// A cart that gets this number begins work, which adds 100 items after [#RELEASE].
  private static final int SLOW = 13;

  private static final CountDownLatch RELEASE = new CountDownLatch(1);
  private static final CompletableFuture<Boolean> SUCCEEDED = new CompletableFuture<>();

  record Add(int more) implements Request<Add, Integer> {}

  private static final ActorType<Add> CART =
      ActorType.stateful(
          "cart",
          Add.class,
          Integer.class,
          () -> 0,
          (sum, add, ctx) -> {
            if (add.more() == SLOW) {
              ctx.async(
                  () -> RELEASE.await(1, TimeUnit.DAYS),
                  result -> {
                    SUCCEEDED.complete(result instanceof TaskResult.Success);
                    return new Add(100);
                  });
            }
            ctx.reply(add, sum + add.more());
            return sum + add.more();
          });

  private static Cluster join(String name, String url, Duration leaveTimeout) {
    var database = new PGSimpleDataSource();
    database.setUrl(url);
    database.setUser("postgres");
    return Cluster.join(c ->
        c.withNode(name)
            .withBind("127.0.0.1", 0)
            .withTiming(Timing.wan())
            .withLeaveTimeout(leaveTimeout)
            .withPostgres(database)
            .withTypes(CART));
  }

  private static List<Integer> addToAll(Cluster node, int more) {
    return IntStream.range(0, CARTS)
        .mapToObj(cart -> node.actor(CART, "c" + cart).ask(new Add(more), LONG))
        .toList();
  }

  /// Its hook asks all carts when they have left this node, and does not close the node.
  static final class Node {
    public static void main(String[] args) throws InterruptedException {
      Cluster node = join("leaves", args[0], LONG);
      Runnable hook =
          () -> {
            Await.until(
                "the carts have left",
                LONG,
                () ->
                    node.snapshot().children().stream()
                        .noneMatch(it -> it.path().startsWith("/cart:")));
            IO.println("the hook has got " + addToAll(node, 0).stream().distinct().toList());
          };
      Runtime.getRuntime().addShutdownHook(new Thread(hook));
      IO.println(node.awaitMembers(2, LONG) ? "joined" : "alone");
      new CountDownLatch(1).await();
    }
  }

  /// Its hook releases the work of a cart only when Talma's hook has ended.
  static final class BusyNode {
    private static boolean runsExitHook() {
      return Thread.getAllStackTraces().keySet().stream()
          .anyMatch(it -> it.getName().equals("talma-exit"));
    }

    public static void main(String[] args) throws InterruptedException {
      Cluster node = join("leaves", args[0], Duration.ofSeconds(1));
      assertTrue(node.awaitMembers(2, LONG));
      ActorRef<Add> cart =
          IntStream.range(0, 1_000)
              .mapToObj(it -> "c" + it)
              .filter(
                  it -> node.owner(CART, it).filter(at -> at.id().equals(node.id())).isPresent())
              .map(it -> node.actor(CART, it))
              .findFirst()
              .orElseThrow();
      assertEquals(SLOW, cart.ask(new Add(SLOW), LONG));
      Runnable hook =
          () -> {
            Await.until("Talma's hook runs", LONG, BusyNode::runsExitHook);
            Await.until("Talma's hook has ended", LONG, () -> !runsExitHook());
            int before = cart.ask(new Add(0), LONG);
            RELEASE.countDown();
            IO.println(
                before + " items, then " + SUCCEEDED.join() + " and " + cart.ask(new Add(0), LONG));
          };
      Runtime.getRuntime().addShutdownHook(new Thread(hook));
      System.exit(0);
    }
  }

  @Test
  @Tag("CL-7")
  void exitHookCancelsNoWorkAndTheBusyActorKeepsAnswering() throws Exception {
    String url = TestPostgres.newDatabase("").getUrl();
    try (Cluster _ = join("stays", url, LONG)) {
      Process other = JavaProcess.start(BusyNode.class, ProcessBuilder.Redirect.DISCARD, url);
      try (BufferedReader out = other.inputReader()) {
        assertEquals("13 items, then true and 113", out.readLine());
      } finally {
        other.destroyForcibly();
      }
    }
  }

  /// Its messages can be handled only when the JVM has begun to exit.
  static final class Batch {
    public static void main(String[] args) {
      var exits = new CountDownLatch(1);
      Runtime.getRuntime().addShutdownHook(new Thread(exits::countDown));
      ActorSystem system = ActorSystem.create("batch");
      ActorRef<Integer> writer =
          system.spawn(
              Actor.handler(() ->
                  (row, _) -> {
                    exits.await();
                    IO.println("row " + row);
                  }));
      IntStream.range(0, 2_000).forEach(writer::send);
      if (args.length > 0) {
        system.spawn(Actor.<String>handler(() -> (_, _) -> System.exit(0))).send("exit");
        LockSupport.park();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("CL-7")
  void acceptedMessagesAreHandledAtTheEndOfMainOrAtAnExit(boolean actorExits) throws Exception {
    String[] args = actorExits ? new String[] {"exit"} : new String[0];
    Process batch = JavaProcess.start(Batch.class, ProcessBuilder.Redirect.DISCARD, args);
    try (BufferedReader out = batch.inputReader()) {
      assertEquals(2_000, out.lines().filter(line -> line.startsWith("row ")).count());
      assertEquals(0, batch.waitFor());
    } finally {
      batch.destroyForcibly();
    }
  }

  @Test
  @Tag("CL-7")
  void statesMoveAtASigtermAndAHookOfTheProgramCanStillAsk() throws Exception {
    int items = 7;
    PGSimpleDataSource source = TestPostgres.newDatabase("");
    String url = source.getUrl();
    Process other = JavaProcess.start(Node.class, ProcessBuilder.Redirect.DISCARD, url);
    try (Cluster stays = join("stays", url, LONG);
        BufferedReader out = other.inputReader()) {
      assertEquals("joined", out.readLine());
      assertTrue(stays.awaitMembers(2, LONG));
      List<Integer> filled = addToAll(stays, items);

      assertTrue(other.toHandle().destroy());
      assertEquals("the hook has got [" + items + "]", out.readLine());
      other.waitFor();

      assertEquals(filled, addToAll(stays, 0));
    } finally {
      other.destroyForcibly();
    }
  }
}
