package dev.talma.durable.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cron.Cron;
import dev.talma.durable.ActorId;
import dev.talma.durable.ReusedIdException;
import dev.talma.durable.Store;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests requests that have a known id, and other values than the first request.
class ReusedIdsTest {
  sealed interface Wallet {}

  /// Changes nothing for 0 cents, and fails for a negative amount.
  record Deposit(long cents, Instant at) implements Wallet, Request<Wallet, Long> {
    Deposit(long cents) {
      this(cents, Instant.now());
    }
  }

  /// Replies with the balance plus `extra`.
  record Quote(long extra) implements Wallet, Request<Wallet, Long> {}

  /// Asks the wallet `bob` for the deposit, and changes nothing itself.
  record Pass(long cents) implements Wallet, Request<Wallet, Long> {}

  /// Deposits a new amount at `bob` in each attempt, and crashes in the first one.
  record Convert(long euros) implements Wallet, Request<Wallet, Long> {}

  private final AtomicInteger attempts = new AtomicInteger();
  private final List<Object> outcomes = new CopyOnWriteArrayList<>();
  private final MemoryStore store = new MemoryStore();
  private final ActorType<Wallet> wallets =
      ActorType.statefulFrom("wallet", Wallet.class, Long.class, 0L, this::handle).durable();

  private Long handle(Long balance, Wallet message, Context<Wallet> ctx) {
    ActorRef<Wallet> bob = ctx.system().actor(wallets, "bob");
    switch (message) {
      case Deposit it when it.cents < 0 -> ctx.fail(it, new IllegalStateException("declined"));
      case Deposit it when it.cents == 0 -> ctx.reply(it, balance);
      case Deposit it -> {
        ctx.reply(it, balance + it.cents);
        return balance + it.cents;
      }
      case Quote it -> ctx.reply(it, balance + it.extra);
      case Pass it -> ctx.reply(it, bob.askOnce("of " + it.cents, new Deposit(it.cents)));
      case Convert it -> {
        ctx.reply(it, bob.askOnce("1", new Deposit(it.euros * 100 + attempts.incrementAndGet())));
        if (attempts.get() == 1) {
          throw new IllegalStateException("planned");
        }
      }
    }
    return balance;
  }

  private static TestSystem system(Store store, ActorType<?>... types) {
    return TestSystem.create(
        "shop",
        test ->
            test.withVirtualTime()
                .toleratingCrashes()
                .withSystem(s -> s.withStore(store).withTypes(types)));
  }

  private static ReusedIdException reused(Executable ask) {
    return assertInstanceOf(
        ReusedIdException.class, assertThrows(RequestFailedException.class, ask).getCause());
  }

  private static void checkOutcomesOfFirstRequests(ActorRef<Wallet> wallet) {
    assertEquals(100, wallet.askOnce("1", new Deposit(100)));
    assertEquals(100, wallet.askOnce("1", new Deposit(100, Instant.EPOCH)));
    ReusedIdException other = reused(() -> wallet.askOnce("1", new Deposit(98765)));
    assertEquals(Optional.of(100L), other.firstReply());
    assertTrue(other.getMessage().matches(".*wallet.*other values.*firstReply.*"));
    assertFalse(other.getMessage().contains("98765"));
    assertEquals(Optional.empty(), reused(() -> wallet.askOnce("1", new Quote(1))).firstReply());

    assertThrows(RequestFailedException.class, () -> wallet.askOnce("2", new Deposit(-1)));
    ReusedIdException failed = reused(() -> wallet.askOnce("2", new Deposit(5)));
    assertEquals(Optional.empty(), failed.firstReply());
    assertEquals(
        "declined", assertInstanceOf(IllegalStateException.class, failed.getCause()).getMessage());
    assertEquals(100, wallet.ask(new Quote(0)));
  }

  @Test
  @Tag("DU-58")
  void otherValuesFailWithTheFirstOutcome() {
    try (var system = system(store, wallets)) {
      checkOutcomesOfFirstRequests(system.actor(wallets, "ada"));
    }
  }

  @Test
  @Tag("DU-58")
  void askerOnAnotherNodeGetsTheFirstOutcome() {
    try (var cluster =
        DevelopmentCluster.start(
            2,
            node ->
                node.withTypes(wallets)
                    .withSystem(s -> s.withStore(store).withAskTimeout(Duration.ofMinutes(1))))) {
      for (int node = 0; node < 2; node++) { // one of them is not the owner
        ActorRef<Wallet> ada = cluster.node(node).actor(wallets, "ada");
        checkOutcomesOfFirstRequests(ada);
      }
    }
  }

  @Test
  @Tag("DU-58")
  void erasureDeletesTheHashAndTheFirstReply() {
    try (var system = system(store, wallets)) {
      ActorRef<Wallet> ada = system.actor(wallets, "ada");
      ada.askOnce("1", new Deposit(100));
      var id = List.of(new Store.RequestId(new ActorId("wallet", "ada"), "ask/1"));
      assertTrue(store.notes(id).getFirst().orElseThrow().request().isPresent());

      system.erase(wallets, "ada");

      assertEquals(Optional.empty(), store.notes(id).getFirst().orElseThrow().request());
      assertEquals(Optional.empty(), reused(() -> ada.askOnce("1", new Deposit(5))).firstReply());
    }
  }

  @Test
  @Tag("DU-58")
  void requestThatWasStoredWholeIsComparedWithoutTheOption() {
    ActorType<Wallet> strict = wallets.withRequestComparison();
    try (var system = system(store, strict)) {
      system.actor(strict, "ada").askOnce("1", new Deposit(100, Instant.EPOCH));
      reused(() -> system.actor(strict, "ada").askOnce("1", new Deposit(100)));
    }
    try (var system = system(store, wallets)) {
      assertEquals(100, system.actor(wallets, "ada").askOnce("1", new Deposit(100)));
      reused(() -> system.actor(wallets, "ada").askOnce("1", new Deposit(5)));
    }
  }

  /// Runs a job that fails after its first `failures` attempts. Adds the reply or the class of the
  /// rejection in each attempt to [#outcomes]. {@return the balance of `ada`}
  private long runJob(Store store, int failures, BiFunction<ActorRef<Wallet>, Integer, Long> ask) {
    var job =
        Cron.of("0 3 * * *", ZoneOffset.UTC)
            .job(
                "job",
                (_, ctx) -> {
                  try {
                    outcomes.add(ask.apply(ctx.system().actor(wallets, "ada"), outcomes.size()));
                  } catch (RequestFailedException e) {
                    outcomes.add(e.getCause().getClass());
                  }
                  if (outcomes.size() <= failures) {
                    throw new IOException("planned");
                  }
                });
    try (var system = system(store, wallets, job)) {
      system.advanceThrough(Duration.ofDays(1));
      return system.actor(wallets, "ada").ask(new Quote(0));
    }
  }

  @Test
  @Tag("DU-59")
  void retriedJobGetsItsFirstReply() {
    assertEquals(100, runJob(store, 1, (ada, n) -> ada.askOnce("rate", new Deposit(100 + n))));
    assertEquals(List.of(100L, 100L), outcomes);
  }

  @Test
  @Tag("DU-59")
  void jobThatUsesOneIdTwiceFailsInEachAttempt() {
    runJob(
        store, 1, (ada, _) -> ada.askOnce("1", new Deposit(1)) + ada.askOnce("1", new Deposit(2)));
    assertEquals(List.of(ReusedIdException.class, ReusedIdException.class), outcomes);
  }

  @Test
  @Tag("DU-59")
  void retriedStepGetsItsFirstReplyAndAnotherCallerDoesNot() {
    WorkflowType<String, Long> orders =
        WorkflowType.resilient(
            "order",
            String.class,
            Long.class,
            (_, flow) -> {
              ActorRef<Wallet> ada = flow.system().actor(wallets, "ada");
              long first =
                  flow.step(
                      "book",
                      Long.class,
                      key -> {
                        outcomes.add(key);
                        long reply = ada.askOnce(key, new Deposit(attempts.incrementAndGet()));
                        if (attempts.get() == 1) {
                          throw new IOException("planned");
                        }
                        return reply;
                      });
              String key = (String) outcomes.getFirst();
              flow.run("other", _ -> reused(() -> ada.askOnce(key, new Deposit(7))));
              return first;
            });
    try (var system = system(store, wallets, orders.actors())) {
      assertEquals(1, TestWorkflows.finish(system, orders.on(system, "1").start("")));
      String key = (String) outcomes.getFirst();
      reused(() -> system.actor(wallets, "ada").askOnce(key, new Deposit(7)));
    }
  }

  @Test
  @Tag("DU-59")
  void requestThatIsHandledAgainGetsItsFirstReplyOnlyWithItsOwnValues() {
    try (var system = system(store, wallets)) {
      ActorRef<Wallet> ada = system.actor(wallets, "ada");
      assertThrows(RuntimeException.class, () -> ada.askOnce("1", new Convert(1)));
      assertThrows(RuntimeException.class, () -> ada.askOnce("1", new Convert(2)));
      assertEquals(101, ada.askOnce("1", new Convert(1)));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"memory", "SQLite", "PostgreSQL"})
  @Tag("gate")
  @Tag("DU-60")
  void plainAskIsHandledAnewUntilItHasHadAnEffect(String kind, @TempDir Path folder)
      throws SQLException {
    Store database =
        switch (kind) {
          case "SQLite" -> Stores.sqlite(folder.resolve("shop.db"));
          case "PostgreSQL" -> Stores.postgres(TestPostgres.newDatabase(""));
          default -> store;
        };
    List<Request<Wallet, Long>> requests =
        List.of(new Quote(1), new Quote(2), new Deposit(5), new Deposit(5), new Deposit(6));

    assertEquals(5, runJob(database, 4, (ada, n) -> ada.ask(requests.get(n))));
    assertEquals(List.of(1L, 2L, 5L, 5L, ReusedIdException.class), outcomes);
  }

  @Test
  @Tag("DU-60")
  void plainAskThatHasAskedAnotherActorIsNotHandledAnew() {
    runJob(store, 1, (ada, n) -> ada.ask(new Pass(10 + n)));
    assertEquals(List.of(10L, ReusedIdException.class), outcomes);
  }
}
