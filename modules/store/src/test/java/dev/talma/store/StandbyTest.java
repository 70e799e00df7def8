package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreException;
import dev.talma.durable.StoredReply;
import dev.talma.postgres.PostgresServer;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// A commit becomes visible although the synchronous standby does not have it.
@Tag("long")
@Tag("DU-36")
class StandbyTest extends StoreFixture {
  private static final String WAITING = " from pg_stat_activity where wait_event = 'SyncRep'";

  private final PostgresServer primary = TestPostgres.start();
  private final PGSimpleDataSource source = sourceOf(primary);

  private static PGSimpleDataSource sourceOf(PostgresServer server) {
    var source = new PGSimpleDataSource();
    source.setUrl(server.url());
    source.setOptions("-c client_min_messages=error");
    return source;
  }

  @Override
  Store open() {
    return Stores.postgres(source);
  }

  @AfterEach
  void stopServer() {
    primary.close();
  }

  /// A restart, because each process of a running server learns of the setting at its own time. The
  /// first commit that waits shows that the server has taken it up.
  private void requireStandby() throws Exception {
    Sql.run(source, "create table probe (n int)");
    Sql.run(source, "alter system set synchronous_standby_names = '*'");
    store.close();
    primary.restartAfterKill();
    store = open();
    Await.until(
        "commits wait", () -> waits(inBackground(() -> sql("insert into probe values (1)"))));
    endWait("terminate");
  }

  private List<String> sql(String text) {
    try {
      return Sql.run(source, text);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static <T> CompletableFuture<T> inBackground(Supplier<T> call) {
    return CompletableFuture.supplyAsync(call, Thread::startVirtualThread);
  }

  /// {@return true if a call waits for the standby; false if it has ended}
  private boolean waits(CompletableFuture<?> call) {
    Await.until(
        "the call ends or waits", () -> call.isDone() || !sql("select pid" + WAITING).isEmpty());
    return !call.isDone();
  }

  private void endWait(String how) {
    String process = sql("select pid" + WAITING).getFirst();
    String start = sql("select query_start" + WAITING).getFirst();
    assertEquals(List.of("t"), sql("select pg_%s_backend(%s)".formatted(how, process)));
    Await.until("the wait has ended", () -> !sql("select query_start" + WAITING).contains(start));
  }

  private void assertNeverAnswered(String what, Supplier<?> call) {
    CompletableFuture<?> answer = inBackground(call);
    assertTrue(waits(answer), what + " has not waited for the standby");
    endWait("terminate");
    assertTrue(
        assertThrows(CompletionException.class, answer::join).getCause() instanceof StoreException);
  }

  @Test
  void neitherRepeatNorReadShowsCommitThatNoStandbyHas() throws Exception {
    Loaded loaded = load(ANN);
    Draft deposit = Draft.after(ANN, loaded, 1).state("100").reply(new StoredReply("id", "1", NOW));
    requireStandby();
    assertNeverAnswered("the commit", () -> commit(deposit));
    assertEquals(List.of("100"), sql("select body from talma_state"));

    assertNeverAnswered("the repeat", () -> commit(deposit));
    assertNeverAnswered("the id", () -> store.replies(List.of(new Store.RequestId(ANN, "id"))));
    assertNeverAnswered("the read", () -> store.read(ANN));
    assertNeverAnswered("the list", () -> store.indexes().names("account", "", 10, NOW));
    assertNeverAnswered("the events", () -> store.events().of(ANN, 0, 10));
    try (StoreAdmin tool = Stores.admin(source)) {
      assertNeverAnswered("the tool", () -> tool.read(ANN));
    }
    assertEquals(List.of(), store.due("account", NOW, 10), "a poll does not wait");

    PGSimpleDataSource looking = sourceOf(primary);
    looking.setOptions("-c default_transaction_read_only=on");
    try (StoreAdmin tool = Stores.admin(looking)) {
      assertTrue(tool.hasData(ANN), "a tool that cannot write cannot wait");
    }
  }

  @Test
  void projectionShowsNoPositionThatTheStandbyOfItsTablesLacks() throws Exception {
    ActorType<String> type =
        ActorType.of(
                "order",
                String.class,
                () -> Actor.<String>handler(() -> (text, ctx) -> ctx.emit(text)))
            .withState(String.class)
            .durable()
            .withEvents(String.class);
    Sql.run(source, "create table talma_projection (name text primary key, applied bigint)");
    Sql.run(source, "insert into talma_projection values ('order:sales', 0)");
    Projection sales = Projection.sql("sales", type, String.class, source, (_, _) -> {});
    requireStandby();

    // the system does not run the projection, so only this call can wait
    try (var system =
        ActorSystem.create("shop", s -> s.withStore(new MemoryStore()).withTypes(type))) {
      assertNeverAnswered("the position", () -> sales.skip(system, 1));
    }
  }

  @Test
  void cancelledWaitConfirmsNothing() throws Exception {
    Draft deposit = Draft.after(ANN, load(ANN), 1).state("100");
    requireStandby();
    CompletableFuture<Store.Outcome> outcome = inBackground(() -> commit(deposit));
    for (int i = 0; i < 2; i++) {
      assertTrue(waits(outcome), "the commit is confirmed without a standby");
      endWait("cancel");
    }
    String message = assertThrows(CompletionException.class, outcome::join).getMessage();
    assertTrue(message.contains("No synchronous standby has confirmed"), message);
  }

  @Test
  void promotedStandbyHasEachConfirmedRepeat() throws Exception {
    Draft deposit = Draft.after(ANN, load(ANN), 1).state("100");
    try (PostgresServer standby = primary.standby(true)) {
      PGSimpleDataSource second = sourceOf(standby);
      String way = Sql.run(second, "show primary_conninfo").getFirst();
      Sql.run(second, "alter system set primary_conninfo = ''");
      standby.restartAfterKill();
      requireStandby();
      assertNeverAnswered("the commit", () -> commit(deposit));
      CompletableFuture<Store.Outcome> repeat = inBackground(() -> commit(deposit));
      assertTrue(waits(repeat), "the repeat is confirmed without a standby");
      assertFalse(Sql.run(second, "select body from talma_state").contains("100"));

      Sql.run(second, "alter system set primary_conninfo = $$" + way + "$$");
      standby.restartAfterKill();
      assertEquals(STORED, repeat.join());
      primary.close();
      standby.promote();
      try (Store after = Stores.postgres(second)) {
        assertEquals(Optional.of("100"), after.read(ANN).flatMap(Loaded::state));
      }
    }
  }
}
