package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.AskInterruptedException;
import dev.talma.AskTimeoutException;
import dev.talma.Context;
import dev.talma.NoProcessException;
import dev.talma.otp.RegistryTest.Cart;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSettings;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the locks of a registry.
class RegistryLockTest {
  private static final Duration SHORT = Duration.ofMillis(20);

  private final TestSystem system = TestSystem.create("locks", TestSettings::toleratingCrashes);
  private final UniqueRegistry<String, Cart> carts = Registry.unique(system, "carts");

  @AfterEach
  void close() {
    system.close();
  }

  /// A message that contains code. The actor runs the code.
  interface Code extends Consumer<Context<Code>> {}

  private ActorRef<Code> worker(String name) {
    return system.spawn(name, Actor.handler(() -> (code, ctx) -> code.accept(ctx)));
  }

  private final List<String> checkedOut = Collections.synchronizedList(new ArrayList<>());

  private void checkOut(String customer) {
    checkedOut.add(customer);
  }

  private void assertLocked(String key) {
    assertThrows(AskTimeoutException.class, () -> carts.lock(key, SHORT));
  }

  private void assertFree(String key) {
    carts.lock(key).close();
  }

  @Test
  @Tag("RG-17")
  void onlyOneCallerHasLockAtTheSameTime() {
    AtomicInteger inside = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    List<Integer> all =
        Task.parallelMap(
            system,
            IntStream.range(0, 200).boxed().toList(),
            8,
            n -> {
              try (var _ = carts.lock("anna")) {
                most.accumulateAndGet(inside.incrementAndGet(), Math::max);
                Thread.yield();
                inside.decrementAndGet();
              }
              return n;
            });
    assertEquals(200, all.size());
    assertEquals(1, most.get());
    system.settle();
    assertTrue(carts.isEmpty());
  }

  @Test
  @Tag("RG-17")
  void closeReleasesLockAndOtherKeysAreFree() {
    try (var _ = carts.lock("anna")) {
      checkOut("anna"); // no other caller has the lock on "anna" now
    }
    assertEquals(List.of("anna"), checkedOut);
    RegistryLock lock = carts.lock("anna");
    CompletableFuture<Void> others =
        CompletableFuture.runAsync(() -> {
          assertLocked("anna");
          assertFree("berta");
        });
    others.join();
    lock.close();
    lock.close(); // has no effect
    assertFree("anna");
  }

  @Test
  @Tag("RG-17")
  void endOfActorReleasesItsLocks() {
    ActorRef<Code> owner = worker("owner");
    CompletableFuture<RegistryLock> locked = new CompletableFuture<>();
    owner.send(_ -> locked.complete(carts.lock("anna")));
    RegistryLock lock = locked.join();
    assertLocked("anna"); // the actor has handled its message, and keeps the lock
    owner.kill();
    assertFree("anna");
    lock.close();
  }

  @Test
  @Tag("RG-17")
  void waitingCallerThatEndsOrGivesUpGetsNoLock() {
    RegistryLock first = carts.lock("anna");
    ActorRef<Code> killed = worker("killed");
    Gate gate = system.gate("asks");
    killed.send(_ -> {
      try {
        gate.pass();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
      var _ = carts.lock("anna");
    });
    gate.awaitArrival();
    gate.open();
    killed.kill();
    CompletableFuture.runAsync(() -> assertLocked("anna")).join();
    first.close();
    assertFree("anna");
  }

  @Test
  @Tag("RG-17")
  void callerThatAlreadyHasLockIsRefused() {
    try (var _ = carts.lock("anna")) {
      assertThrows(IllegalStateException.class, () -> carts.lock("anna"));
      CompletableFuture.runAsync(() -> assertLocked("anna")).join();
    }
    ActorRef<Code> owner = worker("owner");
    CompletableFuture<RegistryLock> locked = new CompletableFuture<>();
    CompletableFuture<Throwable> refused = new CompletableFuture<>();
    owner.send(_ -> locked.complete(carts.lock("berta")));
    owner.send(_ ->
        refused.complete(assertThrows(IllegalStateException.class, () -> carts.lock("berta"))));
    assertTrue(refused.join().getMessage().contains("berta"), refused.join().getMessage());
    locked.join().close();
  }

  @Test
  @Tag("RG-17")
  void interruptEndsWait() {
    RegistryLock lock = carts.lock("anna");
    CompletableFuture<Throwable> failure = new CompletableFuture<>();
    Thread waiting =
        Thread.ofPlatform()
            .start(() ->
                failure.complete(
                    assertThrows(AskInterruptedException.class, () -> carts.lock("anna"))));
    waiting.interrupt();
    assertEquals(AskInterruptedException.class, failure.join().getClass());
    lock.close();
    assertFree("anna");
  }

  @Test
  @Tag("RG-17")
  void locksOutliveCrashOfRegistry() {
    ActorRef<Code> owner = worker("owner");
    CompletableFuture<RegistryLock> locked = new CompletableFuture<>();
    owner.send(_ -> locked.complete(carts.lock("anna")));
    RegistryLock lock = locked.join();
    RegistryEndTest.crash(system, carts.ref());
    Await.until("the registry has restarted", () -> Sys.getState(carts.ref()) != null);
    assertLocked("anna");
    owner.kill();
    assertFree("anna");
    lock.close();
  }

  @Test
  @Tag("RG-17")
  void endedRegistryHasNoLocks() {
    carts.stop();
    assertThrows(NoProcessException.class, () -> carts.lock("anna"));
    UniqueRegistry<String, Cart> neverStarted = Registry.unique("never started");
    assertThrows(IllegalStateException.class, () -> neverStarted.lock("anna"));
  }
}
