package dev.talma.durable.stores;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.ActorSystem;
import dev.talma.durable.Account;
import dev.talma.durable.Account.Balance;
import dev.talma.durable.Account.Deposit;
import dev.talma.durable.ActorId;
import dev.talma.durable.BlockedActorsException;
import dev.talma.durable.Change;
import dev.talma.durable.Spy;
import dev.talma.durable.Store;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.support.LoggedErrors;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

/// Tests that the trouble of one actor in the store concerns no other actor.
@Tag("gate")
class OneBadActorTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final ActorId BAD = new ActorId("stateful", "bad");

  @TempDir Path folder;

  private static ActorSystem start(Store store) {
    return ActorSystem.create("bank", s -> s.withStore(store).withAskTimeout(PATIENCE));
  }

  private static CompletableFuture<Integer> deposit(ActorSystem system, String name) {
    return system.actor(Account.STATEFUL, name).askAsync(new Deposit(1));
  }

  private static List<CompletableFuture<Integer>> depositOthers(ActorSystem system) {
    return IntStream.range(0, 40).mapToObj(i -> deposit(system, "other" + i)).toList();
  }

  private static void assertAll(int balance, List<CompletableFuture<Integer>> replies) {
    replies.forEach(reply -> assertEquals(balance, reply.join()));
  }

  private static void awaitLine(LoggedErrors log, String part) {
    Await.until(
        "the log says: " + part,
        PATIENCE,
        () -> log.messages().stream().anyMatch(line -> line.contains(part)));
  }

  private static boolean concernsBad(Object[] arguments) {
    return arguments != null
        && arguments[0] instanceof List<?> list
        && list.stream().anyMatch(each -> BAD.equals(each instanceof Change c ? c.actor() : each));
  }

  @Test
  @Tag("DU-35")
  void lockedRowInPostgresLetsOnlyItsActorWait() throws SQLException {
    PGSimpleDataSource source = TestPostgres.newSchema();
    try (LoggedErrors log = new LoggedErrors(Level.INFO);
        ActorSystem system = start(Stores.postgres(source));
        Connection admin = source.getConnection();
        Statement statement = admin.createStatement()) {
      assertEquals(1, deposit(system, "bad").join());
      admin.setAutoCommit(false);
      statement.execute("update talma_state set body = body where name = 'bad'");
      CompletableFuture<Integer> blocked = deposit(system, "bad");
      assertAll(1, depositOthers(system));
      awaitLine(log, "cannot serve stateful:bad now");
      assertAll(2, depositOthers(system));
      assertFalse(blocked.isDone());
      admin.rollback();
      assertEquals(2, blocked.join());
      awaitLine(log, "serves stateful:bad again");
    }
  }

  @Test
  @Tag("DU-35")
  void badRowInSqliteFailsOnlyItsActor() throws SQLException {
    Path file = folder.resolve("bank.db");
    Store store = Stores.sqlite(file);
    try (Connection admin = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = admin.createStatement()) {
      statement.execute(
          "insert into talma_timer values ('stateful', 'bad', 'k', datetime('now'), null, '1')");
    }
    CountDownLatch together = new CountDownLatch(1);
    Store late =
        Spy.on(
            store,
            (method, _, call) -> {
              if (method.equals("load") || method.equals("due")) {
                together.await();
              }
              return call.run();
            });
    try (LoggedErrors log = new LoggedErrors();
        ActorSystem system = start(late)) {
      List<CompletableFuture<Integer>> others = depositOthers(system);
      CompletableFuture<Integer> bad = deposit(system, "bad");
      together.countDown();
      assertAll(1, others);
      Throwable failure = assertThrows(CompletionException.class, bad::join);
      assertTrue(failure.getMessage().contains("talma_timer"), failure.getMessage());
      awaitLine(log, "failed for stateful:bad");
    }
  }

  @Test
  @Tag("DU-35")
  void groupIsHalvedIfStoreDoesNotNameBlockedActor() {
    MemoryStore memory = new MemoryStore();
    AtomicBoolean isBlocked = new AtomicBoolean(true);
    Store store =
        Spy.on(
            memory,
            (method, arguments, call) -> {
              if (method.equals("load") && concernsBad(arguments) && isBlocked.get()) {
                throw new BlockedActorsException("a lock", new SQLException(), Set.of());
              }
              return call.run();
            });
    try (ActorSystem system = start(store)) {
      memory.hold();
      List<CompletableFuture<Integer>> others = depositOthers(system);
      CompletableFuture<Integer> blocked = deposit(system, "bad");
      memory.release();
      assertAll(1, others);
      assertFalse(blocked.isDone());
      isBlocked.set(false);
      assertEquals(1, blocked.join());
    }
  }

  @Test
  @Tag("DU-35")
  void closeDoesNotWaitForBlockedActor() {
    MemoryStore memory = new MemoryStore();
    Semaphore attempts = new Semaphore(0);
    AtomicBoolean isClosed = new AtomicBoolean();
    Store store =
        Spy.on(
            memory,
            (method, arguments, call) -> {
              isClosed.compareAndSet(false, method.equals("close"));
              if (method.equals("commit") && concernsBad(arguments)) {
                attempts.release();
                throw new BlockedActorsException("a lock", new SQLException(), Set.of(BAD));
              }
              return call.run();
            });
    CompletableFuture<Integer> blocked;
    try (ActorSystem system =
        ActorSystem.create(
            "bank", s -> s.withStore(store).withShutdownTimeout(Duration.ofMillis(500)))) {
      blocked = deposit(system, "bad");
      attempts.acquireUninterruptibly();
    }
    Await.until("the store is closed", PATIENCE, isClosed::get);
    assertThrows(CompletionException.class, blocked::join);
    assertEquals(Optional.empty(), memory.state(BAD));
  }

  @Test
  @Tag("DU-35")
  void callThatHangsDelaysOnlyItsGroup() {
    Semaphore hanging = new Semaphore(0);
    Store store =
        Spy.on(
            new MemoryStore(),
            (method, arguments, call) -> {
              if (method.equals("commit") && concernsBad(arguments)) {
                hanging.acquire();
              }
              return method.equals("lanes") ? 2 : call.run();
            });
    try (ActorSystem system = start(store)) {
      CompletableFuture<Integer> delayed = deposit(system, "bad");
      Await.until("the call hangs", PATIENCE, hanging::hasQueuedThreads);
      assertAll(1, depositOthers(system));
      hanging.release(100);
      assertEquals(1, delayed.join());
      assertEquals(1, system.actor(Account.STATEFUL, "bad").ask(new Balance()));
    }
  }
}
