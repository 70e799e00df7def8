package dev.talma.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cron.Cron;
import dev.talma.durable.Index;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.store.Rehearsal;
import dev.talma.store.RehearsalReport;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.sqlite.SQLiteDataSource;

@ParameterizedClass
@ValueSource(strings = {"sqlite", "postgres"})
@Tag("gate")
class RehearsalTest {
  record Amount(int cents) {}

  sealed interface Account {}

  record Pay(int cents) implements Account, Request<Account, Amount> {}

  record Interest() implements Account {}

  private static final ActorType<Account> ACCOUNT =
      ActorType.of(
              "account",
              Account.class,
              () ->
                  Actor.<Account, Amount>stateful(
                      () -> new Amount(0),
                      (state, message, ctx) -> {
                        if (message instanceof Pay pay) {
                          ctx.remindOn(
                              "interest", Cron.of("0 0 1 6 *", ZoneOffset.UTC), new Interest());
                          ctx.emit(state);
                          ctx.reply(pay, state);
                        }
                        return new Amount(5);
                      }))
          .withState(Amount.class)
          .durable()
          .withEvents(Amount.class);

  private static final String TIME = "'2026-01-01T00:00:00.000000Z'";
  private static final WorkflowType<Integer, Integer> CHECKOUT = checkout(_ -> {});

  @Parameter String database;
  private DataSource source;
  private Supplier<Store> store;

  private static WorkflowType<Integer, Integer> checkout(Consumer<Workflow> first) {
    return WorkflowType.resilient(
            "checkout",
            Integer.class,
            Integer.class,
            (cents, flow) -> {
              first.accept(flow);
              flow.ask("pay", ACCOUNT, "ada", new Pay(cents));
              return flow.receive(Pay.class).cents();
            })
        .withMessages(Pay.class, Amount.class);
  }

  private TestSystem start(ActorType<?>... more) {
    return TestSystem.create(
        "shop",
        test ->
            test.withVirtualTime()
                .withSystem(s ->
                    s.withStore(store.get())
                        .withTypes(ACCOUNT, CHECKOUT.actors())
                        .withTypes(more)));
  }

  @BeforeEach
  void fill(@TempDir Path folder) throws SQLException {
    Path file = folder.resolve("shop.db");
    source = database.equals("sqlite") ? ReleasedDatabase.sqlite(file) : TestPostgres.newSchema();
    store = () -> database.equals("sqlite") ? Stores.sqlite(file) : Stores.postgres(source);
    try (var system = start()) {
      var order = CHECKOUT.on(system, "o-1").start(5);
      order.deliver("unread", new Amount(7));
      TestWorkflows.settle(system, order);
    }
  }

  /// {@return a rehearsal; on PostgreSQL, with a new role that may only read}
  static Rehearsal readOnly(DataSource source, ActorType<?>... types) throws SQLException {
    if (!(source instanceof PGSimpleDataSource owner)) {
      return Rehearsal.of(
          Path.of(((SQLiteDataSource) source).getUrl().replaceAll("jdbc:sqlite:|\\?.*", "")),
          types);
    }
    String role = "r" + UUID.randomUUID().toString().replace("-", "");
    execute(
        owner,
        "create role %1$s login; alter role %1$s set default_transaction_read_only = on; grant usage on schema %2$s to %1$s; grant select on all tables in schema %2$s to %1$s"
            .formatted(role, Objects.requireNonNullElse(owner.getCurrentSchema(), "public")));
    var reader = new PGSimpleDataSource();
    reader.setUrl(owner.getUrl());
    reader.setUser(role);
    return Rehearsal.of(reader, types);
  }

  /// {@return all tables and sequences, with all their values}
  static List<String> dump(DataSource source) throws SQLException {
    List<String> lines = new ArrayList<>();
    try (var connection = source.getConnection();
        var tables =
            connection
                .getMetaData()
                .getTables(null, connection.getSchema(), "%", new String[] {"TABLE", "SEQUENCE"})) {
      while (tables.next()) {
        lines.add(tables.getString(3));
        try (var query = connection.createStatement();
            var rows = query.executeQuery("select * from " + lines.getLast())) {
          while (rows.next()) {
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
              lines.add(rows.getString(i));
            }
          }
        }
      }
    }
    assertTrue(lines.contains("talma_state"));
    return lines;
  }

  private static void execute(DataSource source, String... statements) throws SQLException {
    try (var connection = source.getConnection();
        var statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql.replace("$now", TIME));
      }
    }
  }

  private static Set<String> found(RehearsalReport report) {
    return report.findings().stream()
        .map(it -> it.type() + " " + it.kind() + " " + it.count())
        .collect(Collectors.toSet());
  }

  /// The code of the manual.
  private static int rehearse(DataSource readOnly) {
    RehearsalReport report = Rehearsal.of(readOnly, ACCOUNT, CHECKOUT.actors()).run();
    IO.println(report);
    return report.exitCode();
  }

  @Test
  void sameCodePassesWhileTheServiceRuns() throws SQLException {
    try (var _ = start()) {
      var report = readOnly(source, ACCOUNT.withAlwaysRunning("x"), CHECKOUT.actors()).run();
      assertEquals(
          "Breaks: 0, warnings: 0. Checked types: 2, states: 2, open workflows: 1, reminders: 1, replies: 1, events: 1",
          report.summary(),
          report::toString);
      assertEquals(0, database.equals("postgres") ? rehearse(source) : report.exitCode());
    }
  }

  @Test
  void eachKindOfValueIsDecodedAndNothingIsWritten() throws SQLException {
    String gone = "'{\"type\":\"Gone\"}'";
    execute(
        source,
        "update talma_state set body = '[]' where type = 'account'",
        "update talma_reply set reply = '[]'",
        "update talma_event set body = '[]'",
        "update talma_entry set body = '[]' where tag like 'MESSAGE%'",
        "update talma_timer set message = " + gone,
        "insert into talma_message values ('account', 'ada', 1, 'account', 'bob', $now, "
            + gone
            + ")",
        "insert into talma_message values ('account', 'ada', 2, 'mailer', 'm', $now, '1')",
        "insert into talma_inbox (type, name, sent, message) values ('account', 'ada', $now, "
            + gone
            + ")",
        "insert into talma_failure values ('f', 'account', 'ada', 'account', 'bob', null, 3, $now, "
            + gone
            + ", 'PARKED', 1, 0, $now, '')");
    List<String> before = dump(source);

    var report = readOnly(source, ACCOUNT, CHECKOUT.actors()).run();

    assertEquals(
        Set.of(
            "account states 1",
            "account replies 1",
            "account events 1",
            "account reminders 1",
            "account messages 2",
            "account parked items 1",
            "mailer messages 1",
            "checkout open workflows 1"),
        found(report));
    assertTrue(report.toString().contains("Examples: bob, ada"), report::toString);
    assertEquals(1, report.exitCode());
    assertEquals(before, dump(source));
  }

  @Test
  void removedTypeIsABreakUnlessIgnoredAndRemovedRequestIsAWarning() throws SQLException {
    assertEquals(
        Set.of("checkout states 1", "checkout open workflows 1"),
        found(readOnly(source, ACCOUNT).run()));
    execute(source, "update talma_reply set kind = 'Gone'");
    var report = readOnly(source, ACCOUNT).withIgnored("checkout").run();
    assertEquals(Set.of("account replies 1"), found(report));
    assertEquals(0, report.exitCode());
  }

  @Test
  void functionGetsReferencesButReachesNoActor() throws SQLException {
    var refers = checkout(flow -> flow.system().actor(ACCOUNT, "bob"));
    assertEquals(Set.of(), found(readOnly(source, ACCOUNT, refers.actors()).run()));
    var asks = checkout(flow -> flow.system().actor(ACCOUNT, "bob").ask(new Pay(1)));
    String report = readOnly(source, ACCOUNT, asks.actors()).run().toString();
    assertTrue(report.contains("A rehearsal has no actors"), report);
  }

  private static <T> WorkflowType<String, String> readsLater(Class<T> type, T value) {
    return WorkflowType.resilient(
        "later",
        String.class,
        String.class,
        (_, flow) -> {
          var price = flow.any(List.of(flow.async("price", type, _ -> value)));
          flow.sleep("pause", Duration.ofDays(1));
          return price.get().toString();
        });
  }

  @Test
  void unreadResultOfAParallelStepIsDecoded() throws SQLException {
    var old = readsLater(String.class, "five");
    try (var system = start(old.actors())) {
      var flow = old.on(system, "l-1").start("");
      system.await("it sleeps", () -> flow.status().detail().contains("pause"));
    }
    assertEquals(Set.of(), found(readOnly(source, ACCOUNT, CHECKOUT.actors(), old.actors()).run()));
    var changed = readsLater(Amount.class, new Amount(5));
    var report = readOnly(source, ACCOUNT, CHECKOUT.actors(), changed.actors()).run();
    assertEquals(Set.of("later open workflows 1"), found(report));
  }

  @Test
  void pagesAndSamplesCountOneCauseOnce() throws SQLException {
    execute(
        source,
        "with recursive n(i) as (select 1 union all select i + 1 from n where i < 2999) insert into talma_state (type, name, epoch, revision, changed, body) select 'account', 'n' || i, 1, 1, $now, '{\"cents\":0}' from n");
    var indexed =
        ACCOUNT.withIndex(Index.of("share", Amount.class, it -> Set.of("" + 1 / it.cents())));
    Rehearsal rehearsal = readOnly(source, indexed, CHECKOUT.actors());
    List<RehearsalReport> progress = new ArrayList<>();

    assertEquals(Set.of("account states 2999"), found(rehearsal.run(progress::add)));
    assertEquals(100, progress.getFirst().checked().get("states"));
    assertEquals(301, rehearsal.withSample(0.1).run().checked().get("states"));
    assertThrows(IllegalArgumentException.class, () -> rehearsal.withSample(10));
  }

  @Test
  void wrongDatabaseIsNoSuccess(@TempDir Path folder) throws SQLException {
    Rehearsal wrong =
        database.equals("sqlite")
            ? Rehearsal.of(folder.resolve("typo.db"), ACCOUNT)
            : Rehearsal.of(TestPostgres.newSchema(), ACCOUNT);
    assertTrue(
        assertThrows(StoreException.class, wrong::run)
            .getMessage()
            .contains("nothing was rehearsed"));
    execute(source, "update talma_version set version = 99");
    assertThrows(IllegalStateException.class, readOnly(source, ACCOUNT)::run);
  }

  record Renamed(int pence) {}

  @Test
  void renamedFieldSuggestsKnownAsAndHidesNoOtherKindOfFinding() throws SQLException {
    execute(
        source,
        "update talma_event set body = '[]'",
        "insert into talma_row values ('account', 'ada', 'cards', '1', '1')");

    var report = readOnly(source, ACCOUNT.withState(Renamed.class)).withIgnored("checkout").run();

    assertEquals(Set.of("account types 3", "account events 1", "account rows 1"), found(report));
    assertTrue(report.toString().contains("@KnownAs(\"cents\")"), report::toString);
    assertFalse(report.toString().contains("delete the database"), report::toString);
  }
}
