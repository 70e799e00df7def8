package dev.talma.durable.stores;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.NodeLostException;
import dev.talma.durable.Account;
import dev.talma.durable.ActorId;
import dev.talma.durable.Store;
import dev.talma.store.Stores;
import dev.talma.testkit.Await;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a database that goes back to a backup while the program runs.
class RestoredBackupTest {
  private static final List<String> TABLES = List.of("talma_state", "talma_message", "talma_reply");

  @TempDir Path folder;

  private Connection connect() throws SQLException {
    return DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("bank.db"));
  }

  private void forEachTable(String... statements) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      for (String table : TABLES) {
        for (String each : statements) {
          statement.execute(each.replace("TABLE", table));
        }
      }
      connection.commit();
    }
  }

  @Test
  @Tag("DU-26")
  void readsShowTheBackupAndNewPaymentsArrive() throws Exception {
    Store store = Stores.sharedSqlite(folder.resolve("bank.db"));
    try (var system =
        ActorSystem.create(
            "bank",
            s ->
                s.withStore(store)
                    .withTypes(Account.STATEFUL)
                    .withAskTimeout(Duration.ofSeconds(30)))) {
      ActorRef<Account> a = system.actor(Account.STATEFUL, "a");
      ActorRef<Account> b = system.actor(Account.STATEFUL, "b");
      Runnable awaitDelivery =
          () ->
              Await.until(
                  "the message is confirmed",
                  () -> store.read(new ActorId("stateful", "a")).orElseThrow().outbox().isEmpty());
      a.askOnce("first", new Account.Transfer(1, b));
      awaitDelivery.run();
      forEachTable("create table old_TABLE as select * from TABLE");
      a.askOnce("undone", new Account.Transfer(10, b));
      awaitDelivery.run();
      forEachTable("delete from TABLE", "insert into TABLE select * from old_TABLE");

      assertThrows(NodeLostException.class, () -> b.ask(new Account.Balance()));
      assertEquals(1, b.askOnce("read", new Account.Balance()));
      assertEquals(-101, a.askOnce("new", new Account.Transfer(100, b)));
      awaitDelivery.run();
      assertEquals(101, b.ask(new Account.Balance()));
    }
  }
}
