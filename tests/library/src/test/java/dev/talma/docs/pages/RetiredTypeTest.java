package dev.talma.docs.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.Rows;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.store.Rehearsal;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

/// Retires the type "coupon" as `docs/manual/schema-evolution.md` teaches. Each coupon has a state, a row,
/// a reminder, an event and the id of a request, and credits a wallet.
@Tag("gate")
class RetiredTypeTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /// More than one page of the recipe.
  private static final int COUPONS = 210;

  private static final Rows<String> USES = Rows.of("uses", String.class);

  private static final List<String> TABLES =
      List.of("state", "row", "timer", "reply", "event", "schema", "mark");

  /// A credit of zero only ends the reminder. A negative one changes no state, and is parked.
  record Redeem(int credit) implements Request<Redeem, Done> {}

  record Credit(int cents) implements Request<Credit, Integer> {}

  private final CountDownLatch walletWorks = new CountDownLatch(1);

  private final ActorType<Credit> wallets =
      ActorType.statefulFrom("wallet", Credit.class, Integer.class, 0, this::credit)
          .durable()
          .withRows(USES);

  private final ActorType<Redeem> coupons =
      ActorType.statefulFrom("coupon", Redeem.class, Integer.class, 0, this::redeem)
          .durable()
          .withRows(USES)
          .withEvents(String.class);

  private DataSource database;

  static void eraseAll(ActorSystem system, ActorType<?> type) {
    StoreAdmin store = system.settings().store().flatMap(Store::admin).orElseThrow();
    var work = store.backlog(Set.of(type.name()), Instant.parse("9999-01-01T00:00:00Z"));
    if (!work.overdue().isEmpty() || !work.parked().isEmpty()) {
      throw new IllegalStateException("There are still reminders or parked messages: " + work);
    }
    var page = store.actors(type.name(), Optional.empty(), "", 200);
    while (!page.isEmpty()) {
      page.forEach(row -> system.erase(type, row.actor().name()));
      page = store.actors(type.name(), Optional.empty(), page.getLast().actor().name(), 200);
    }
  }

  private Integer credit(Integer cents, Credit credit, Context<Credit> ctx)
      throws InterruptedException {
    walletWorks.await();
    if (credit.cents < 0) {
      ctx.fail(credit, new IllegalArgumentException("a negative credit"));
      return cents;
    }
    if (credit.cents > 0) {
      ctx.rows(USES).put("credit " + cents, "coupon");
    }
    ctx.reply(credit, cents + credit.cents);
    return credit.cents == 0 ? cents : Integer.valueOf(cents + credit.cents);
  }

  private Integer redeem(Integer uses, Redeem redeem, Context<Redeem> ctx) {
    ctx.reply(redeem);
    if (redeem.credit == 0) {
      ctx.cancelReminder("again");
      return uses;
    }
    ctx.system().actor(wallets, "ada").send(new Credit(redeem.credit));
    if (redeem.credit < 0) {
      return uses;
    }
    ctx.rows(USES).put("first", "ada");
    ctx.emit("redeemed");
    ctx.remind("again", Duration.ofDays(30), redeem);
    return uses + 1;
  }

  private List<String> query(String sql) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (var connection = database.getConnection();
        var statement = connection.createStatement();
        var row = statement.executeQuery(sql)) {
      while (row.next()) {
        var text = new StringBuilder();
        for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
          text.append(row.getString(column)).append(' ');
        }
        rows.add(text.toString());
      }
    }
    return rows.stream().sorted().toList();
  }

  private List<String> rowsWhere(String condition) throws SQLException {
    List<String> rows = new ArrayList<>();
    for (String table : TABLES) {
      rows.addAll(query("select * from talma_" + table + " where " + condition));
    }
    return rows;
  }

  /// {@return the check and the deletion of the reference}
  private static List<String> taughtSql() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/classes.md"));
    return Pattern.compile("(?s)```sql\n(.*?)```")
        .matcher(page.substring(page.indexOf("### What a retired type leaves")))
        .results()
        .map(block -> block.group(1).strip())
        .toList();
  }

  private static ActorSystem start(Store store, ActorType<?>... types) {
    return ActorSystem.create(
        "shop", s -> s.withStore(store).withTypes(types).withAskTimeout(PATIENCE));
  }

  private void assertEraseIsRejected(ActorSystem system, String work) {
    var rejection = assertThrows(IllegalStateException.class, () -> eraseAll(system, coupons));
    assertTrue(rejection.getMessage().contains(work), rejection::getMessage);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sqlite", "postgres"})
  @Tag("CC-17")
  void typeIsRetiredWithoutALossAndLeavesNothing(String kind, @TempDir Path folder)
      throws IOException, SQLException {
    Path file = folder.resolve("shop.db");
    boolean isSqlite = kind.equals("sqlite");
    var sqlite = new SQLiteDataSource();
    sqlite.setUrl("jdbc:sqlite:" + file);
    database = isSqlite ? sqlite : TestPostgres.newSchema();
    Supplier<Store> store = () -> isSqlite ? Stores.sqlite(file) : Stores.postgres(database);
    Rehearsal rehearsal = isSqlite ? Rehearsal.of(file, wallets) : Rehearsal.of(database, wallets);
    String check = taughtSql().getFirst();

    try (ActorSystem system = start(store.get(), wallets, coupons)) {
      try {
        for (int number = 0; number < COUPONS; number++) {
          system.actor(coupons, "c" + number).askOnce("order-" + number, new Redeem(1));
        }
        assertEraseIsRejected(system, "overdue={coupon=" + COUPONS + "}");
        assertEquals(COUPONS, query("select name from talma_timer where type = 'coupon'").size());
        for (int number = 0; number < COUPONS; number++) {
          system.actor(coupons, "c" + number).ask(new Redeem(0));
        }
        assertThrows(IllegalStateException.class, () -> eraseAll(system, coupons));
        assertEquals(COUPONS, query(check).size());
      } finally {
        walletWorks.countDown();
      }
      Await.untilPasses(PATIENCE, () -> assertEquals(List.of(), query(check)));

      system.actor(coupons, "without a state").ask(new Redeem(-1));
      Await.untilPasses(PATIENCE, () -> assertEquals(1, system.parkedWork().list(2).size()));
      assertEraseIsRejected(system, "parked={wallet=1}");
      assertTrue(system.parkedWork().discard(system.parkedWork().list(1).getFirst().id()));

      eraseAll(system, coupons);
      assertEquals(List.of(), system.names(coupons, "", 1));
    }
    assertEquals(List.of(), rehearsal.withIgnored("coupon").run().findings());
    assertFalse(rowsWhere("type = 'coupon'").isEmpty());

    List<String> others = rowsWhere("type <> 'coupon'");
    try (var connection = database.getConnection();
        var statement = connection.createStatement()) {
      for (String deletion : taughtSql().get(1).lines().toList()) {
        statement.execute(deletion);
      }
    }
    assertEquals(List.of(), rowsWhere("type = 'coupon'"));
    assertEquals(others, rowsWhere("type <> 'coupon'"));
    assertEquals(List.of(), rehearsal.run().findings());
    try (ActorSystem system = start(store.get(), wallets)) {
      assertEquals(COUPONS, system.actor(wallets, "ada").ask(new Credit(0)));
    }
  }
}
