package dev.talma.durable.sql;

import static dev.talma.durable.sql.Shop.ACCOUNT;
import static dev.talma.durable.sql.Shop.LOOP;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Backoff;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.Retries;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.store.MemoryStore;
import dev.talma.store.Stores;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestSystem;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

@Tag("gate")
class SendTest extends OnPostgres {
  private static final String INVOICE =
      """
      {"type": "final", "due": "2027-01-31T08:00:00+00:00", "lines": {"tea": 1.50},
       "means": [{"type": "Card", "type_": "debit"}, {"type": "Cash"}],
       "folder": {"name": "a", "inner": [{"name": "b", "inner": []}]}}\
      """;

  private static String deposit(String type, String name, int cents) {
    return "select talma_send('%s', '%s', 'Deposit', '{\"cents\": %d}')"
        .formatted(type, name, cents);
  }

  @Test
  @Tag("SQ-1")
  void sendTakesEffectOnlyWithItsCommit() throws SQLException {
    start(ACCOUNT, LOOP);
    var caller = caller();
    for (var type : List.of(ACCOUNT, LOOP)) {
      try (Connection connection = caller.getConnection()) {
        connection.setAutoCommit(false);
        sql(connection, deposit(type.name(), "a\\da", 1));
        connection.rollback();
        sql(connection, deposit(type.name(), "a\\da", 2));
        sql(connection, deposit(type.name(), "a\\da", 3));
        connection.commit();
      }
      awaitHistory(system, type, "a\\da", "+2", "+3");
    }
  }

  /// The clock stands still, so no regular search runs, and no earlier message keeps the poll awake.
  @Test
  @Tag("SQ-1")
  void idleSystemNeedsNoSearchToFindAMessage() throws SQLException {
    try (var idle =
        TestSystem.create(
            "idle",
            test ->
                test.withVirtualTime()
                    .withSystem(s -> s.withStore(Stores.postgres(source)).withTypes(ACCOUNT)))) {
      awaitKnown(ACCOUNT);
      awaitHistory(idle, ACCOUNT, "ada");
      sql(deposit("account", "ada", 1));
      awaitHistory(idle, ACCOUNT, "ada", "+1");
    }
  }

  @Test
  @Tag("SQ-1")
  void systemThatWasDownTakesABacklogInOrder() throws SQLException {
    start(LOOP);
    system.close();
    sql(
        "select talma_send('loop', 'ada', 'Deposit', jsonb_build_object('cents', i)) from generate_series(1, 600) as i");
    start(LOOP);
    awaitHistory(
        system,
        LOOP,
        "ada",
        IntStream.rangeClosed(1, 600).mapToObj(i -> "+" + i).toArray(String[]::new));
  }

  @Test
  @Tag("SQ-2")
  void idMakesARepeatHarmless() throws SQLException {
    start(ACCOUNT);
    String send = "select talma_send('account', '%s', 'Deposit', '{\"cents\": 1}', id => 'pay 1')";
    assertEquals(List.of("t"), sql(send.formatted("ada")));
    assertEquals(List.of("f"), sql(send.formatted("ada")));
    assertEquals(List.of("t"), sql(send.formatted("bob")));
    awaitHistory(system, ACCOUNT, "ada", "+1");
    start(ACCOUNT);
    assertEquals(List.of("f"), sql(send.formatted("ada")));
    assertRefused(
        source,
        "select talma_send('account', 'ada', 'Switch', '\"THAW\"', 'pay 1')",
        "belongs to an earlier Deposit");
    assertEquals(2, system.actor(ACCOUNT, "ada").askOnce("pay 1", new Shop.Deposit(2)));
    sql(deposit("account", "ada", 3));
    awaitHistory(system, ACCOUNT, "ada", "+1", "+2", "+3");
  }

  @Test
  @Tag("SQ-3")
  void jsonIsWhatAPersonWrites() throws SQLException {
    start(ACCOUNT);
    sql("select talma_send('account', 'ada', 'Invoice', '" + INVOICE + "')");
    sql("select talma_send('account', 'ada', 'Switch', '\"THAW\"')");
    awaitHistory(
        system,
        ACCOUNT,
        "ada",
        "Invoice[type=final, due=2027-01-31T08:00:00Z, note=Optional.empty, lines={tea=1.50},"
            + " means=[Card[type=debit], Cash[]], folder=Folder[name=a, inner=[Folder[name=b, inner=[]]]], copies=1]",
        "THAW");
    sql("select talma_send(type, 'bob', message, example::jsonb) from talma_examples");
    Await.until(
        "the actor has each example",
        PATIENCE,
        () -> system.actor(ACCOUNT, "bob").ask(new Shop.History()).size() == 3);
  }

  @Test
  @Tag("SQ-3")
  void mistakeFailsTheCallAndNamesWhatIsKnown() throws SQLException {
    start(ACCOUNT);
    Map.ofEntries(
            Map.entry("'acount', 'ada', 'Deposit'", "knows no type \"acount\". It knows: account"),
            Map.entry("'account', 'ada', 'Withdraw'", "It takes: Deposit, Invoice, Switch"),
            Map.entry("'account', 'ada', null", "It takes: Deposit"),
            Map.entry("'account', 'ada', 'Deposit'", "Deposit needs the field \"cents\""),
            Map.entry("'account', 'ada', 'Deposit', null", "the JSON is null"),
            Map.entry("'account', 'ada', 'Deposit', '[]'", "must be an object"),
            Map.entry("'account', 'ada', 'Deposit', '{\"cent\": 1}'", "Its fields are: cents"),
            Map.entry("'account', 'ada', 'Deposit', '{\"cents\": \"1,000\"}'", "a whole number"),
            Map.entry("'account', 'ada', 'Deposit', '{\"cents\": 1.5}'", "a whole number"),
            Map.entry(
                "'account', 'ada', 'Deposit', '{\"cents\": 1, \"Cents\": 2}'", "two spellings"),
            Map.entry("'account', 'ada', 'Deposit', '{\"cents\": 1e19}'", "a whole number"),
            Map.entry("'account', 'ada', 'Deposit', '{\"cents\": null}'", "a whole number"),
            Map.entry("'account', 'ada', 'Switch', '\"MELT\"'", "one of [\"FREEZE\", \"THAW\"]"),
            Map.entry("'account', '', 'Switch', '\"THAW\"'", "a name has 1 to 255"),
            Map.entry("'account', null, 'Switch', '\"THAW\"'", "this one is null"),
            Map.entry("'account', repeat('😀', 128), 'Switch', '\"THAW\"'", "this one has 256"),
            Map.entry("'account', 'ada', 'Switch', '\"THAW\"', ''", "an id has 1 to 255"),
            Map.entry(invoice("Cash", "Cheque"), "is one of Card, Cash"),
            Map.entry(invoice("\"name\": \"b\"", "\"nam\": 1"), "folder.inner[0] has no field"),
            Map.entry(invoice("1.50", "true"), "Invoice.lines[tea] is true, but must be a number"))
        .forEach((call, part) -> assertRefused(source, "select talma_send(" + call + ")", part));
    sql(deposit("account", "ada", 1));
    awaitHistory(system, ACCOUNT, "ada", "+1");
    assertEquals(0, system.parkedWork().count());
  }

  private static String invoice(String right, String wrong) {
    return "'account', 'ada', 'Invoice', '" + INVOICE.replace(right, wrong) + "'";
  }

  @Test
  @Tag("SQ-4")
  void messageThatOnlyJavaRefusesIsParkedWithoutARetry() throws SQLException {
    Duration day = Duration.ofDays(1);
    start(LOOP.withRetries(new Retries(2, Backoff.between(day, day))));
    sql(deposit("loop", "ada", -1) + "; " + deposit("loop", "ada", 2));
    awaitHistory(system, LOOP, "ada", "+2");
    String error = system.parkedWork().list(10).getFirst().error();
    assertTrue(error.contains("a deposit is positive"), error);
  }

  @Test
  @Tag("SQ-5")
  void roleNeedsTheGrantAndReachesNoTable() throws SQLException {
    start(ACCOUNT);
    var caller = caller();
    assertRefused(caller, "select * from talma_state", "permission denied");
    assertRefused(caller, "select talma_post('account', 'ada', '{}')", "permission denied");
    sql(caller, "create temp table talma_inbox (a int); " + deposit("account", "ada", 1));
    awaitHistory(system, ACCOUNT, "ada", "+1");
    sql("revoke execute on function talma_send from " + caller.getUser());
    assertRefused(caller, deposit("account", "ada", 1), "permission denied for function");
  }

  @Test
  void startClosesFunctionsThatARestoreHasOpened() throws SQLException {
    sql(Stores.postgresSql());
    var stranger = stranger();
    var caller = caller();
    sql("grant execute on function talma_send, talma_start, talma_deliver to public");
    start(ACCOUNT);
    assertClosedTo(stranger);
    sql(caller, deposit("account", "ada", 1));
    awaitHistory(system, ACCOUNT, "ada", "+1");
  }

  @Test
  void defaultPrivilegesDoNotOpenNewFunctions() throws SQLException {
    var stranger = stranger();
    grantByDefault(stranger);
    start(ACCOUNT);
    assertClosedTo(stranger);
  }

  /// {@return a role that may use the tables, but does not own the functions}
  private PGSimpleDataSource programThatOwnsNothing() throws SQLException {
    sql(Stores.postgresSql());
    var program = stranger();
    sql(
        """
        grant all on all tables in schema %1$s to %2$s;
        grant all on all sequences in schema %1$s to %2$s\
        """
            .formatted(source.getCurrentSchema(), program.getUser()));
    return program;
  }

  private static ActorSystem startAs(PGSimpleDataSource role, ActorType<?> type) {
    return ActorSystem.create(
        "shop", s -> s.withStore(Stores.postgres(role)).withTypes(type).withAskTimeout(PATIENCE));
  }

  @Test
  @Tag("SQ-5")
  void startFailsUntilTheOwnerClosesFunctionsThatAreOpenToAll() throws SQLException {
    var program = programThatOwnsNothing();
    startAs(program, ACCOUNT).close();
    sql("grant execute on function talma_send to public");
    sql(deposit("account", "ada", 1));

    List<Runnable> starts =
        List.of(
            () -> startAs(program, ACCOUNT).close(),
            () ->
                DevelopmentCluster.start(
                        1,
                        c ->
                            c.withTypes(ACCOUNT)
                                .withSystem(s -> s.withStore(Stores.postgres(program))))
                    .close());
    String revoke = "revoke all on function talma_send, talma_start, talma_deliver from public";
    for (Runnable start : starts) {
      String message = assertThrows(IllegalStateException.class, start::run).getMessage();
      assertTrue(message.contains(revoke), message);
    }
    assertEquals(List.of("ada"), sql("select name from talma_inbox"));

    sql(revoke);
    try (var shop = startAs(program, ACCOUNT)) {
      awaitHistory(shop, ACCOUNT, "ada", "+1");
    }
  }

  @Test
  void programWithoutSqlCallsStartsAlthoughTheFunctionsAreOpen() throws SQLException {
    var program = programThatOwnsNothing();
    sql("grant execute on function talma_send to public");
    try (var shop = startAs(program, ACCOUNT.withSqlMessages())) {
      assertEquals(1, shop.actor(ACCOUNT, "ada").ask(new Shop.Deposit(1)));
    }
  }

  @Test
  void startWarnsOfANamedRoleThatHasItsRightByDefault() throws SQLException {
    var program = programThatOwnsNothing();
    grantByDefault(program);
    sql("grant execute on function talma_send to " + program.getUser());
    try (var log = new LoggedErrors(Level.WARN);
        var _ = startAs(program, ACCOUNT)) {
      awaitKnown(ACCOUNT);
      String warning = "of the type account are open to " + program.getUser();
      Await.until(
          warning, PATIENCE, () -> log.messages().stream().anyMatch(it -> it.contains(warning)));
    }
  }

  /// {@return a new role that may only use the schema}
  private PGSimpleDataSource stranger() throws SQLException {
    String schema = source.getCurrentSchema();
    sql(
        "create role stranger_%1$s login; grant usage on schema %1$s to stranger_%1$s"
            .formatted(schema));
    return as("stranger_" + schema);
  }

  private void grantByDefault(PGSimpleDataSource role) throws SQLException {
    sql(
        "alter default privileges in schema %s grant all on functions to %s"
            .formatted(source.getCurrentSchema(), role.getUser()));
  }

  private static void assertClosedTo(PGSimpleDataSource role) {
    for (String call :
        List.of(
            deposit("account", "ada", 1_000),
            "select talma_start('checkout', 'a')",
            "select talma_deliver('checkout', 'a', '1', 'Approved')")) {
      assertRefused(role, call, "permission denied for function");
    }
  }

  record Sample(
      double size, float weight, Map<Integer, String> names, Set<String> tags, List<byte[]> data) {}

  @Test
  void valueArrivesAsGivenOrIsRefused() throws SQLException {
    var arrived = new CopyOnWriteArrayList<Sample>();
    start(
        ActorType.of("lab", Sample.class, () -> (mailbox, _) -> mailbox.forEach(arrived::add))
            .withState(Integer.class)
            .durable()
            .withSqlMessages(Sample.class));
    String send =
        """
        select talma_send('lab', 'a', 'Sample', '{"size": 1, "weight": 1, "names": {}, "tags": ["a", "a"], "data": []}'::jsonb || %s)\
        """;
    assertRefused(source, send.formatted("'{\"size\": 1e400}'"), "a double can hold");
    assertRefused(source, send.formatted("'{\"weight\": -1e400}'"), "a float can hold");
    assertRefused(
        source,
        send.formatted("'{\"names\": {\"1\": \"a\", \"01\": \"b\"}}'"),
        "only 1 of 2 keys differ");
    assertRefused(
        source,
        send.formatted("'{\"names\": [[1, \"a\"], [1, \"b\"]]}'"),
        "only 1 of 2 keys differ");
    sql(
        send.formatted(
            "jsonb_build_object('data', array[encode(repeat('x', 200)::bytea, 'base64')])"));
    Await.until("a sample arrives", PATIENCE, () -> !arrived.isEmpty());
    assertEquals("x".repeat(200), new String(arrived.getFirst().data().getFirst(), UTF_8));
    assertEquals(0, system.parkedWork().count());
  }

  @Test
  void queryBuildsTheJson() throws SQLException {
    start(ACCOUNT);
    sql(
        """
        select talma_send('account', 'ada', 'Deposit', jsonb_build_object('cents', 100));
        select talma_send('account', 'ada', 'Deposit', to_jsonb(p)) from (select 200 as cents) as p;
        """);
    awaitHistory(system, ACCOUNT, "ada", "+100", "+200");
  }

  @Test
  @Tag("SQ-5")
  void scriptOfTheOwnerCanRunAgainAndKeepsGrants() throws SQLException {
    sql(Stores.postgresSql());
    var caller = caller();
    start(ACCOUNT);
    system.close();
    sql(Stores.postgresSql());
    sql(caller, deposit("account", "ada", 1));
    start(ACCOUNT);
    awaitHistory(system, ACCOUNT, "ada", "+1");
  }

  @Test
  @Tag("SQ-6")
  void deployTakesAMessageBack() {
    start(ACCOUNT);
    start(ACCOUNT.withSqlMessages());
    assertRefused(source, deposit("account", "ada", 1), "It knows: none");
  }

  @Test
  @Tag("SQ-1")
  void messagesCountOnceThroughAMoveACrashAndAnOutage() throws SQLException {
    String toAll =
        "select talma_send(t, 'n' || i, 'Deposit', '{\"cents\": %d}') from generate_series(1, 20) as i, unnest(array['account', 'loop']) as t";
    try (var cluster =
        DevelopmentCluster.start(
            2,
            node ->
                node.withSystem(s -> s.withStore(Stores.postgres(source)).withAskTimeout(PATIENCE))
                    .withTypes(ACCOUNT, LOOP))) {
      awaitKnown(ACCOUNT, LOOP);
      sql(toAll.formatted(1));
      Cluster last = cluster.add();
      sql(toAll.formatted(2));
      cluster.crash(cluster.node(0));
      sql(toAll.formatted(3));
      sql(
          "select pg_terminate_backend(pid) from pg_stat_activity where application_name = current_setting('application_name') and pid <> pg_backend_pid()");
      sql(toAll.formatted(4));
      cluster.leave(cluster.node(0));
      for (int i = 1; i <= 20; i++) {
        awaitHistory(last, ACCOUNT, "n" + i, "+1", "+2", "+3", "+4");
        awaitHistory(last, LOOP, "n" + i, "+1", "+2", "+3", "+4");
      }
    }
  }

  @Test
  void rejectionOfAMessageThatIsNotStoredIsACrash() {
    var refusal = new IllegalStateException("not now");
    var picky =
        ActorType.of(
                "picky",
                Shop.Account.class,
                () ->
                    (mailbox, ctx) ->
                        mailbox.forEach(_ -> BehaviourContext.of(ctx).reject(refusal, false)))
            .withState(Shop.Ledger.class)
            .durable();
    start(picky);
    var ada = system.actor(picky, "ada");
    assertEquals(
        refusal, assertThrows(AskException.class, () -> ada.ask(new Shop.History())).getCause());
  }

  @Test
  @Tag("SQ-6")
  void otherStoresIgnoreTheSetting() {
    try (var plain =
        ActorSystem.create("plain", s -> s.withStore(new MemoryStore()).withTypes(ACCOUNT))) {
      assertEquals(1, plain.actor(ACCOUNT, "ada").ask(new Shop.Deposit(1)));
    }
  }

  @Test
  @Tag("SQ-6")
  void typeRefusesAClassThatItCannotTake() {
    assertThrows(IllegalArgumentException.class, () -> ACCOUNT.withSqlMessages(String.class));
    assertThrows(IllegalArgumentException.class, () -> Shop.CHECKOUT.withSqlMessages(String.class));
    var plain = ActorType.of("plain", Shop.Account.class, ACCOUNT.factory());
    assertThrows(IllegalStateException.class, () -> plain.withSqlMessages(Shop.Deposit.class));
  }
}
