package dev.talma.cluster.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.internal.link.WarmUpActor;
import dev.talma.jdbc.WarmUp;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which nodes need a warm-up, and that a warm-up cannot prevent a start.
class WarmUpRulesTest {
  private static final ActorType<?> CART = WarmUpActor.type("cart");
  private static final ClusterSettings HOST = ClusterSettings.defaults().withTypes(CART);
  private static final SystemSettings SYSTEM = HOST.system();

  private static boolean isNeeded(ClusterSettings settings) {
    return !WarmUpCluster.neededBy(settings, true).isEmpty();
  }

  @Test
  void onlyANodeThatHostsATypeNeedsTheWarmUp() {
    var withRole = HOST.withTypes(CART.withRole("shop"));
    assertTrue(isNeeded(HOST));
    assertTrue(isNeeded(withRole.withRoles("shop")));
    assertFalse(isNeeded(withRole.withRoles("web")));
    assertFalse(isNeeded(ClusterSettings.defaults()));
    assertFalse(isNeeded(HOST.withClient()));
  }

  @Test
  void secondNodeOfAJvmWarmsUpOnlyOnRequest() {
    assertEquals(List.of(), WarmUpCluster.neededBy(HOST, false));
    assertEquals(1, WarmUpCluster.neededBy(HOST.withSystem(s -> s.withWarmUp(true)), false).size());
  }

  @Test
  void partRunsOnceAlsoAfterAnotherPartHasFailed() {
    var runs = new AtomicInteger();
    List<WarmUp.Part> parts =
        List.of(
            () -> {
              throw new NoClassDefFoundError("missing from a minimized jar");
            },
            runs::incrementAndGet);
    WarmUp.before(SYSTEM.withWarmUp(false), parts, () -> fail("needs no check"));
    WarmUp.before(SYSTEM, parts, () -> false);
    assertEquals(0, runs.get());
    WarmUp.before(SYSTEM, parts, () -> true);
    WarmUp.before(SYSTEM, parts, () -> fail("needs no second check"));
    assertEquals(1, runs.get());
  }

  @Test
  @Tag("long")
  void startContinuesWithoutAPartThatHangsAndThePartGivesUp() throws InterruptedException {
    var hasStarted = new CountDownLatch(1);
    var thread = new CompletableFuture<Thread>();
    var late =
        new FutureTask<>(() -> {
          thread.complete(Thread.currentThread());
          hasStarted.await();
          WarmUpCluster.neededBy(HOST, true).getFirst().run();
          return "finished";
        });
    WarmUp.before(SYSTEM, List.of(late::run), () -> true);
    hasStarted.countDown();
    thread.join().join();
    assertInstanceOf(IllegalStateException.class, late.exceptionNow());
  }
}
