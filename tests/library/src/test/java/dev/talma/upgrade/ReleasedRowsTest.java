package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.durable.Rows;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

/// A node of the last release without rows runs while the present code adds rows to its tables.
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES) // each wait has a limit of its own
class ReleasedRowsTest {
  private static final Rows<Integer> ENTRIES = Rows.of("entries", Integer.class);

  private static final ActorType<Wallet> WITH_ROWS =
      ActorType.of(
              "wallet", Wallet.class, () -> Actor.<Wallet>handler(() -> ReleasedRowsTest::deposit))
          .withState(Wallet.State.class)
          .durable()
          .withRows(ENTRIES);

  private static void deposit(Wallet message, Context<Wallet> ctx) {
    var deposit = (Wallet.Deposit) message;
    ctx.rows(ENTRIES).put(deposit.text(), deposit.amount());
    ctx.reply(deposit, ctx.rows(ENTRIES).after("", 10).size());
  }

  @Test
  @Tag("DA-27")
  void olderNodeRefusesOnlyTheActorsWithRows(@TempDir Path folder)
      throws IOException, SQLException {
    String released = ReleasedCode.classPath(ReleasedCode.RELEASE_3, folder);
    PGSimpleDataSource source = TestPostgres.newDatabase("");
    try (var old = new NodeProcess("old", released, source.getUrl())) {
      old.await("members", List.of("old"));
      old.expect("deposit plain first", 1);
      try (var system =
          ActorSystem.create(
              "new",
              s -> s.withStore(Stores.postgres(source)).withAskTimeout(Duration.ofMinutes(1)))) {
        ActorRef<Wallet> rich = system.actor(WITH_ROWS, "rich");
        assertEquals(1, rich.ask(new Wallet.Deposit("first", 1)));

        String refusal = old.ask("deposit rich second");
        assertTrue(refusal.contains("actor_has_rows_so_deploy_a_newer_node"), refusal);
        old.expect("deposit plain second", 2);
        old.expect("deposit other first", 1);
        assertEquals(2, rich.ask(new Wallet.Deposit("third", 1)));
      }
    }
  }
}
