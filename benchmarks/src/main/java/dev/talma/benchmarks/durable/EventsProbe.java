package dev.talma.benchmarks.durable;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.benchmarks.CompilerWait;
import dev.talma.durable.Event;
import dev.talma.store.Projection;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/// Measures changes with one event each on PostgreSQL, in turns with Pekko's event journal and with
/// plain changes.
///
/// In each round, prints changes per second: `sample pekko-tuned`, `sample plain`, `sample
/// events`, and `sample projected`, where a projection reads the events, too. Also prints `sample
/// behind`: the milliseconds that the projection needs after the last change.
public final class EventsProbe {
  private static final String ADD =
      """
      insert into totals select name, sum(amount) from unnest(?::text[], ?::bigint[]) as e(name, amount) group by name
      on conflict (name) do update set amount = totals.amount + excluded.amount\
      """;

  private static final CompilerWait WARM_UP =
      new CompilerWait(DurableProbe.WARMUPS, DurableProbe.MAX_WARM_UP.multipliedBy(4), 0.1);

  private interface Round {
    /// @param number negative during the warm-up
    void run(int number) throws InterruptedException;
  }

  record Deposit() implements Request<Deposit, Long> {}

  record Deposited(long amount) {}

  private EventsProbe() {}

  private static ActorType<Deposit> type(String name) {
    Actor<Deposit> code =
        Actor.stateful(
            () -> TalmaAccounts.Account.EMPTY,
            (account, deposit, ctx) -> {
              ctx.emit(new Deposited(1));
              ctx.reply(deposit, account.changes() + 1);
              return account.plusOne();
            });
    return ActorType.of(name, Deposit.class, () -> code)
        .withState(TalmaAccounts.Account.class)
        .durable()
        .withEvents(Deposited.class);
  }

  /// Runs the measurement.
  ///
  /// @param args the number of rounds
  public static void main(String... args) throws Exception {
    ActorType<Deposit> unread = type("unread");
    ActorType<Deposit> read = type("read");
    try (var database = new PostgresDatabase();
        var pool = database.newPool(2);
        var pekko = PekkoAccounts.ofEventsTuned(database.url());
        var plain = new TalmaAccounts(database.store())) {
      database.execute(
          "create table totals (name text primary key, amount bigint) with (fillfactor = 50)");
      Projection totals =
          Projection.sqlBatches("totals", read, Deposited.class, pool, EventsProbe::add);
      try (var system =
          ActorSystem.create(
              "events",
              s ->
                  s.withStore(database.store())
                      .withTypes(unread, read, totals.actors())
                      .withAskTimeout(Duration.ofMinutes(1)))) {
        Round round =
            i -> {
              DurableProbe.print(i, "pekko-tuned", rate(pekko));
              DurableProbe.print(i, "plain", rate(plain));
              DurableProbe.print(i, "events", rate(accounts(system, unread)));
              DurableProbe.print(i, "projected", rate(accounts(system, read)));
              long end = System.nanoTime();
              totals.awaitCurrent(system, Duration.ofMinutes(1));
              DurableProbe.print(i, "behind", (System.nanoTime() - end) / 1e6);
            };
        WARM_UP.run(() -> round.run(-1));
        for (int i = 0; i < Integer.parseInt(args[0]); i++) {
          round.run(i);
        }
        if (database.number("select sum(amount) from totals")
            != database.number("select count(*) from talma_event where type = 'read'")) {
          throw new IllegalStateException("the projection has not applied each event once");
        }
      }
    }
    System.out.flush();
    Runtime.getRuntime().halt(0); // a thread of a library may still run
  }

  private static double rate(Accounts accounts) throws InterruptedException {
    return Callers.run(accounts, DurableProbe.ROUND).perSecond();
  }

  private static Accounts accounts(ActorSystem system, ActorType<Deposit> type) {
    List<ActorRef<Deposit>> all =
        IntStream.range(0, Accounts.COUNT)
            .mapToObj(i -> system.actor(type, "account-" + i))
            .toList();
    return account -> all.get(account).ask(new Deposit());
  }

  private static void add(List<Event<Deposited>> events, Connection connection)
      throws SQLException {
    try (PreparedStatement add = connection.prepareStatement(ADD)) {
      add.setArray(
          1,
          connection.createArrayOf(
              "text", events.stream().map(Event::name).toArray(String[]::new)));
      add.setArray(
          2,
          connection.createArrayOf(
              "bigint", events.stream().map(each -> each.value().amount()).toArray()));
      add.executeUpdate();
    }
  }
}
