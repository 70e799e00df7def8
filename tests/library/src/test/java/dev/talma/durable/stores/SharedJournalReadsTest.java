package dev.talma.durable.stores;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.durable.CountingSockets;
import dev.talma.durable.Store;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// Actors that read their journals together share their round trips to PostgreSQL.
@Tag("gate")
class SharedJournalReadsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(40);
  private static final int ACTORS = 60;

  /// Appends the entries. Without entries, reads the journal.
  record Use(List<String> entries) implements Request<Use, List<String>> {}

  private final AtomicInteger readers = new AtomicInteger();
  private final ActorType<Use> logs =
      ActorType.of("log", Use.class, this::log).withState(String.class).durable().withJournal();

  private PGSimpleDataSource source;
  private List<List<String>> trips;
  private ActorSystem system;

  private Actor<Use> log() {
    return (mailbox, ctx) -> {
      var _ = ctx.saved(String.class);
      for (Use use : mailbox) {
        use.entries.forEach(text -> ctx.journal().append("line", "\"" + text + "\""));
        ctx.save("");
        if (use.entries.isEmpty()) {
          readers.incrementAndGet();
          var page = ctx.journal().read(0, 1_000);
          ctx.reply(use, page.stream().map(it -> it.json().replace("\"", "")).toList());
        } else {
          ctx.reply(use, List.of());
        }
      }
    };
  }

  @BeforeEach
  void watchSockets() throws SQLException {
    source = TestPostgres.newSchema();
    trips = CountingSockets.watch(source);
  }

  @AfterEach
  void close() {
    system.close();
  }

  private static String name(int actor) {
    return "log\\" + actor; // the store escapes a backslash
  }

  /// The first journal has a huge entry, the second one many bytes, and the third one many entries.
  private static List<String> entries(int actor) {
    return switch (actor) {
      case 0 -> List.of("x".repeat(900_000));
      case 1 -> IntStream.range(0, 100).mapToObj(i -> i + "y".repeat(1_000)).toList();
      case 2 -> IntStream.range(0, 300).mapToObj(i -> "line " + i).toList();
      default -> IntStream.range(0, 1 + actor % 12).mapToObj(i -> actor + "." + i).toList();
    };
  }

  private void start(Store store) {
    system = ActorSystem.create("logs", s -> s.withStore(store).withTypes(logs));
    IntStream.range(0, ACTORS)
        .mapToObj(i -> system.actor(logs, name(i)).askAsync(new Use(entries(i)), PATIENCE))
        .toList()
        .forEach(CompletableFuture::join);
    trips.clear();
  }

  /// A lock holds back the first reads until all actors wait.
  private List<CompletableFuture<List<String>>> readTogether() throws SQLException {
    try (Connection lock = source.getConnection();
        var statement = lock.createStatement()) {
      lock.setAutoCommit(false);
      statement.execute("lock table talma_entry");
      var reads =
          IntStream.range(0, ACTORS)
              .mapToObj(i -> system.actor(logs, name(i)).askAsync(new Use(List.of()), PATIENCE))
              .toList();
      Await.until("all actors read", () -> readers.get() >= ACTORS);
      return reads;
    }
  }

  private long tripsThrough(String frame) {
    return trips.stream().filter(it -> it.contains(frame)).count();
  }

  @Test
  @Tag("DU-48")
  void shortJournalsShareTheirReadsAndLargeOnesAreReadAlone() throws SQLException {
    start(Stores.postgres(source));
    var reads = readTogether();
    for (int i = 0; i < ACTORS; i++) {
      assertEquals(entries(i), reads.get(i).join());
    }
    assertEquals(3, tripsThrough("JournalRows.page"));
    long shared = tripsThrough("JournalRows.shortPages");
    assertTrue(shared > 0 && shared < ACTORS / 3, shared + " round trips");
  }

  @Test
  @Tag("DU-48")
  void unreadableJournalFailsOnlyItsActor() throws SQLException {
    start(Stores.postgres(source));
    try (Connection connection = source.getConnection();
        var statement = connection.createStatement()) {
      statement.execute("alter table talma_entry alter tag drop not null");
      statement.execute("update talma_entry set tag = null where body::text = '\"7.1\"'");
    }
    var reads = readTogether();
    assertThrows(CompletionException.class, reads.get(7)::join);
    for (int i = 8; i < ACTORS; i++) {
      assertEquals(entries(i), reads.get(i).join());
    }
  }

  @Test
  @Tag("DU-48")
  void readsThatWaitForALockHoldUpNoCommitWhileAThreadIsFree() throws SQLException {
    start(Stores.postgres(source));
    var plain =
        ActorType.of(
                "plain",
                Use.class,
                () ->
                    Actor.<Use, Integer>stateful(
                        () -> 0,
                        (count, use, ctx) -> {
                          ctx.reply(use, use.entries);
                          return count + 1;
                        }))
            .withState(Integer.class)
            .durable();
    var change = new Use(List.of("stored"));
    assertEquals(change.entries, system.actor(plain, "ada").ask(change, PATIENCE));
    List<CompletableFuture<List<String>>> reads;
    try (Connection lock = source.getConnection();
        var statement = lock.createStatement()) {
      lock.setAutoCommit(false);
      statement.execute("lock table talma_entry");
      reads =
          IntStream.range(3, 6)
              .mapToObj(i -> system.actor(logs, name(i)).askAsync(new Use(List.of()), PATIENCE))
              .toList();
      Await.until("all three actors read", () -> readers.get() == 3);
      for (int i = 0; i < 5; i++) {
        assertEquals(change.entries, system.actor(plain, "ada").ask(change, PATIENCE));
      }
    }
    assertEquals(entries(3), reads.getFirst().join());
  }

  @Test
  @Tag("DU-48")
  void wrapperSeesEachRead() throws SQLException {
    Store store = Stores.postgres(source);
    var seen = new AtomicInteger();
    InvocationHandler counting =
        (_, method, arguments) -> {
          seen.addAndGet(method.getName().equals("entries") ? 1 : 0);
          return method.invoke(store, arguments);
        };
    start(
        (Store)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Store.class}, counting));
    for (int i = 0; i < ACTORS; i++) {
      assertEquals(entries(i), system.actor(logs, name(i)).ask(new Use(List.of()), PATIENCE));
    }
    assertEquals(ACTORS, seen.get());
  }
}
